import { loadConfig } from './load-config';
import { parseFlags } from './load/flags';
import { takenOver } from './reload';
import { testMachine } from './testing';

const machine = testMachine('eth0 10.1.2.3/16');
const load = (hcl: string) => loadConfig(parseFlags(['-data-dir=/d', '-node=a', '-hcl', hcl]), machine);
const reloaded = (before: string, after: string) => takenOver(load(before), load(after), machine);

test('what is computed from reloadable keys follows them, also under older names', () => {
  const after = 'acl_token = "a" ca_file = "b" node_meta { c = "d" } dns_config { service_ttl { e = "1s" } }';
  const { warnings: _, ...fresh } = load(after);
  expect(reloaded('node_meta { f = "g" }', after)).toEqual({ ...fresh, warnings: expect.any(Array) });
});

test('a key that needs a restart does not act through a value that is computed from reloadable ones, too', () => {
  const after =
    'datacenter = "east" domain = "other" auto_encrypt { tls = true } telemetry { enable_host_metrics = true }';
  expect(reloaded('', after)).toEqual(load(''));
});

test('what the agent has learnt since its start stays', () => {
  const started = load('');
  const running = { ...started, nodeName: 'learnt', log: { ...started.log, file: 'own' } };
  expect(takenOver(running, load('log_level = "debug"'), machine)).toMatchObject({
    nodeName: 'learnt',
    log: { file: 'own', level: 'debug' },
  });
});

test('a definition that is valid only after a restart fails the reload', () => {
  const after = 'partition = "other" service { name = "web" partition = "other" }';
  expect(() => reloaded('', after)).toThrow(/partition.*until the agent restarts/);
});
