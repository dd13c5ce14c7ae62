import { onPosix } from '../../../../dev/testkit/src/skipping';
import { testMachine } from '../testing';
import { loadConfig } from '../load-config';
import { parseFlags } from '../load/flags';
import { ConfigError, problemLine } from '../schema/problem';
import { planOf } from './plan-of';
import { autoCount } from './workers';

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
  const files = 'server = true pieces { owner = "raft-core:8309" token = "t" }';
  const pieces = load(files, '-pieces=dns-gateway,catalog-api');
  expect(pieces.here).toEqual(['catalog-api', 'dns-gateway']);
  expect(pieces.addresses).toMatchObject({ 'raft-core': 'raft-core:8309', 'catalog-api': '0.0.0.0:8504' });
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
  ['pieces { run = ["raft-core"] owner = "a:1" token = "t" }', /pieces.run: raft-core requires 'server = true'/],
  ['server = true pieces { run = ["catalog-api"] }', /pieces.owner: is required for a component that runs separately/],
  ['server = true pieces { gossip { address = "a:8311" } }', /pieces.owner: replaces the fixed addresses/],
  ['pieces { dns-gateway { other_addresses = ["a:8602"] } }', /other_addresses: was removed: .* pieces.owner/],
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

test('a gateway that knows only the public API needs no token of the pieces', () => {
  expect(
    problemsOf(
      'server = true acl { enabled = true } pieces { catalog-api { address = "a:8502" } }',
      '-pieces=dns-gateway',
    ),
  ).toEqual([]);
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

describe('every way to run components apart becomes a plan', () => {
  const planWith = (hcl: string, invocation = {}) =>
    planOf(loadConfig(parseFlags(['-data-dir=/d', '-server', '-hcl', hcl]), machine).keys, invocation);
  const family = { processes: { 'catalog-api': 2 }, family: { directory: '/s', token: 'random' } };

  onPosix('workers').test('an agent and its workers find each other at the sockets of their family', () => {
    const common = { token: 'random', addresses: { gossip: 'unix:/s/gossip.sock' } };
    expect(planWith('', family)).toMatchObject({
      ...common,
      here: ['gossip', 'raft-core', 'health-runner', 'dns-gateway'],
    });
    const worker = planWith('', { ...family, worker: { piece: 'catalog-api', count: 2, index: 1 } });
    expect(worker).toMatchObject({ ...common, here: ['catalog-api'], state: { copy: 'all' }, metricsOf: [] });
    expect([worker.processes, worker.node.attaches, worker.worker.firstAt]).toEqual([{}, true, 'unix:/s/proxies.sock']);
  });

  test.each([
    ['run = ["raft-core"] owner = "a:1"', { node: { isOwner: true, leaves: true } }],
    ['run = ["gossip"] owner = "a:1"', { node: { attaches: true, relaysRpc: true, leaves: false } }],
    ['run = ["health-runner"] owner = "a:1"', { node: { inherits: ['identity', 'address'] } }],
    [
      'run = ["catalog-api"] servers = ["a:1", "b:1"]',
      { node: { isReplica: true, owners: ['a:1', 'b:1'] }, metricsOf: [] },
    ],
    [
      'run = ["dns-gateway"] catalog-api { address = "a:1" }',
      {
        node: { isPublicGateway: true, attaches: false },
        addresses: { 'catalog-api': 'a:1' },
        state: { copy: 'none' },
      },
    ],
  ])('pieces { %s }', (pieces, expected) => {
    expect(planWith(`pieces { token = "t" ${pieces} }`)).toMatchObject(expected);
  });
});
