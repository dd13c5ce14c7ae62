import { parseFlags } from '../load/flags';
import { loadConfig } from '../load-config';

const machine = { hostName: () => 'host-1', interfaces: () => [] };
const load = (hcl: string) => loadConfig(parseFlags(['-data-dir=/d', '-bind=10.0.0.1', '-hcl', hcl]), machine);

test.each([
  ['server = true external_checks { enabled = true }', []],
  ['server = true external_checks { denied_networks = ["10.0.0.0/8"] }', []],
  ['leased_checks { enabled = false }', ['leased_checks has no effect on a client agent']],
  ['external_checks { enabled = true }', ['external_checks has no effect on a client agent']],
  ['external_checks { allowed_networks = ["127.0.0.1/32"] }', []],
  ['server = true external_checks { node_meta { a = "b" } }', ['external_checks has no effect without enabled = true']],
])('%s warns of %j', (hcl, warnings) => {
  expect(load(hcl).warnings).toEqual(warnings);
});

test('an address without a prefix length is refused', () => {
  expect(() => load('external_checks { denied_networks = ["10.0.0.1"] }')).toThrow('denied_networks: invalid cidr');
});
