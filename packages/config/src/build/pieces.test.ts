import { onPosix } from '../../../testkit/src/skipping';
import { testMachine } from '../testing';
import { loadConfig } from '../load-config';
import { parseFlags } from '../load/flags';
import { ConfigError, problemLine } from '../schema/problem';
import { autoCount } from './pieces';

const machine = testMachine('eth0 10.0.0.11/24');
const load = (hcl: string, ...flags: string[]) =>
  loadConfig(parseFlags(['-data-dir=/d', '-hcl', hcl, ...flags]), machine).pieces;

function problemsOf(hcl: string, ...flags: string[]): readonly string[] {
  try {
    load(hcl, ...flags);
    return [];
  } catch (error) {
    return (error as ConfigError).detail.problems.map(problemLine);
  }
}

test('an agent has all pieces in its own process, and a client agent no consensus', () => {
  expect(load('server = true')).toMatchObject({
    here: ['gossip', 'raft-core', 'health-runner', 'catalog-api', 'dns-gateway'],
    processes: {},
  });
  expect(load('').here).toEqual(['gossip', 'health-runner', 'catalog-api', 'dns-gateway']);
});

test('a process runs the pieces that its flags name, and finds the others with the common files', () => {
  const files = 'server = true pieces { raft-core { address = "raft-core:8309" } }';
  const pieces = load(files, '-pieces=dns-gateway,catalog-api');
  expect(pieces.here).toEqual(['catalog-api', 'dns-gateway']);
  expect(pieces.addresses).toMatchObject({ 'raft-core': 'raft-core:8309', gossip: '127.0.0.1:8311' });
});

onPosix('workers').test('pieces run several times where it is asked for', () => {
  const hcl = 'pieces { catalog-api { instances = 3 } dns-gateway { instances = "auto" } }';
  const auto = autoCount([3, 'auto']);
  expect(load(hcl).processes).toEqual({ 'catalog-api': 3, ...(auto > 1 && { 'dns-gateway': auto }) });
  expect(load('layout = "processes"').processes).toEqual({
    gossip: 1,
    'health-runner': 1,
    'catalog-api': 1,
    'dns-gateway': 1,
  });
});

test.each([
  ['pieces { run = ["dns"] }', /pieces.run: must be one of gossip, .*, got "dns"/],
  [
    'pieces { gossip { address = "8311" } }',
    /pieces.gossip.address: expected host:port or unix:\/\/\/path, got "8311"/,
  ],
  ['pieces { catalog-api { instances = 0 } }', /pieces.catalog-api.instances: expected 1 to 64 or "auto", got 0/],
  ['pieces { run = ["raft-core"] }', /pieces.run: raft-core requires 'server = true'/],
  [
    'server = true acl { enabled = true } pieces { run = ["catalog-api"] }',
    /pieces.token: is required with acl.enabled/,
  ],
  ['server = true pieces { owner = "a:8309" }', /pieces.token: is required with pieces.owner/],
  ['server = true pieces { owner = "a" token = "t" }', /pieces.owner: expected host:port/],
  ['server = true pieces { owner = "0.0.0.0:8309" token = "t" }', /pieces.owner: must be an address that/],
  [
    'server = true pieces { servers = ["a:8309"] token = "t" }',
    /pieces.servers: is only for catalog-api and dns-gateway/,
  ],
  ['pieces { owner = "a:8309" token = "t" dns-gateway { token = "t" } }', /dns-gateway.token: must differ/],
])('%s is refused', (hcl, problem) => {
  expect(problemsOf(hcl)).toEqual([expect.stringMatching(problem)]);
});

test('DNS alone needs no token for the state', () => {
  expect(problemsOf('server = true acl { enabled = true }', '-pieces=dns-gateway')).toEqual([]);
});

test.each([
  [['auto'], 64, 65_536, 32],
  [['auto'], 3, 65_536, 1],
  [['auto'], 64, 1_024, 4],
  [['auto', 'auto'], 64, 1_024, 2],
  [['auto', 3, 1, 1], 64, 2_048, 3],
  [['auto'], 64, 128, 1],
] as const)('among %j, with %d cores and %d MiB, auto is %d', (counts, cores, mib, expected) => {
  expect(autoCount(counts, cores, mib * 2 ** 20)).toBe(expected);
});
