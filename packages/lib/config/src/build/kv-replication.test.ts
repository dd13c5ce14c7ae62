import { testMachine } from '../testing';
import type { AgentConfig } from '../agent-config';
import { loadConfig } from '../load-config';
import { parseFlags } from '../load/flags';

const load = (hcl: string): AgentConfig =>
  loadConfig(parseFlags(['-data-dir=/d', '-datacenter=dc2', '-hcl', hcl]), testMachine('eth0 10.1.2.3/16'));

test('a rule needs only its source', () => {
  expect(load('kv_replication { source = "DC1" }').kvReplication).toEqual([
    {
      ...{ source: 'dc1', prefix: '', destination: '', exclude: [], token: '' },
      ...{ bothWays: false, conflict: 'newest', dryRun: false },
    },
  ]);
});

test('several rules, with all keys', () => {
  const { kvReplication } = load(`
    kv_replication { source = "dc1" prefix = "app/" exclude = ["app/private/"] both_ways = true conflict = "source" }
    kv_replication { source = "dc3" prefix = "app/" destination = "dc3/app/" dry_run = true token = "t" }`);
  expect(kvReplication).toMatchObject([
    { destination: 'app/', exclude: ['app/private/'], bothWays: true, conflict: 'source' },
    { destination: 'dc3/app/', dryRun: true, token: 't' },
  ]);
});

test.each([
  ['kv_replication { prefix = "a/" }', 'kv_replication[0].source: must be the name of another datacenter'],
  ['kv_replication { source = "dc2" }', 'kv_replication[0].source: must be the name of another datacenter'],
  ['kv_replication { source = "dc1" both-ways = true }', 'kv_replication[0].both-ways: unknown key'],
  ['kv_replication { source = "dc1" dry_run = "x" }', 'kv_replication[0].dry_run: must be true or false'],
  ['kv_replication { source = "dc1" conflict = "x" }', 'kv_replication[0].conflict: must be one of newest'],
  ['kv_replication { source = "dc1" prefix = "a/" exclude = ["b/"] }', 'kv_replication[0].exclude: must be prefixes'],
  [
    'kv_replication { source = "dc1" prefix = "a/" } kv_replication { source = "dc3" prefix = "a/b/" }',
    'kv_replication[1].destination: must not overlap that of kv_replication[0]',
  ],
])('%s is refused', (hcl, problem) => {
  expect(() => load(hcl)).toThrow(problem);
});
