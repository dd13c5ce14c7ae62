import { testMachine } from '../testing';
import { loadConfig } from '../load-config';
import { parseFlags } from '../load/flags';

const GATE = 'api-gateway-upstream-routing';
const load = (hcl: string) => loadConfig(parseFlags(['-data-dir=/d', '-hcl', hcl]), testMachine('eth0 10.1.2.3/16'));

test.each([
  ['', {}],
  [`feature_gates { bootstrap = { "${GATE}" = "enabled" } }`, { [GATE]: { enabled: true, source: 'bootstrap' } }],
  [`feature_gates { bootstrap { "${GATE}" = false } }`, { [GATE]: { enabled: false, source: 'bootstrap' } }],
])('%s', (hcl, gates) => {
  expect(load(hcl)).toMatchObject({ featureGates: gates, warnings: [] });
});

test('a gate whose feature is missing here gives a warning when it is switched on', () => {
  const { featureGates, warnings } = load('feature_gates { bootstrap = { "consul-ai" = true, "other" = "disabled" } }');
  expect([featureGates, warnings]).toEqual([
    {},
    ['feature_gates.bootstrap: "consul-ai" has no effect: there is no such feature'],
  ]);
});

test('other values are refused', () => {
  expect(() => load(`feature_gates { bootstrap = { "${GATE}" = "maybe" } }`)).toThrow(
    `feature_gates.bootstrap.${GATE}: must be "enabled" or "disabled"`,
  );
});

test('a service can say what it is for AI assistants; the rest, which is for Consul Enterprise, has no effect', () => {
  const { services, warnings } = load('service { name = "web" ai { role = "mcp-server" description = "x" } }');
  expect(services.map(({ service }) => service.meta)).toEqual([{ 'ai-role': 'mcp-server' }]);
  expect(warnings).toEqual(['service "web": ai.description is ignored, this is a feature of Consul Enterprise']);
});
