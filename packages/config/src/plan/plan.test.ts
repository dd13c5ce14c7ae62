import { onPosix } from '../../../testkit/src/skipping';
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

describe('every way to run components apart becomes a plan', () => {
  const planWith = (hcl: string, invocation = {}) =>
    planOf(loadConfig(parseFlags(['-data-dir=/d', '-server', '-hcl', hcl]), machine).keys, invocation);
  const family = { processes: { 'catalog-api': 2 }, family: { directory: '/s', token: 'random' } };

  onPosix('workers').test('an agent and its workers find each other at the sockets of their family', () => {
    const common = { token: 'random', addresses: { gossip: 'unix:/s/gossip.sock' }, routes: { gossip: 'direct' } };
    expect(planWith('', family)).toMatchObject({
      ...common,
      here: ['gossip', 'raft-core', 'health-runner', 'dns-gateway'],
    });
    const worker = planWith('', { ...family, worker: { piece: 'catalog-api', count: 2, index: 1 } });
    expect(worker).toMatchObject({ ...common, here: ['catalog-api'], state: { copy: 'all' }, metricsOf: [] });
    expect([worker.processes, worker.fixed, worker.worker.firstAt]).toEqual([{}, undefined, 'unix:/s/proxies.sock']);
  });

  onPosix('workers').test('the worker of a separate program calls its neighbours where that program does', () => {
    const worker = { piece: 'catalog-api', count: 2, index: 1 };
    const { routes } = planWith('pieces { run = ["catalog-api"] }', { ...family, worker });
    expect(routes['raft-core']).toBe('inherited');
  });

  test.each([
    ['run = ["raft-core"] owner = "a:1"', { node: { isOwner: true, leaves: true }, routes: { gossip: 'reported' } }],
    ['run = ["gossip"] owner = "a:1"', { node: { attaches: true, relaysRpc: true, leaves: false } }],
    [
      'run = ["health-runner"] owner = "a:1"',
      { node: { inherits: ['id', 'name', 'address'] }, listeners: { 'health-runner': { guarded: 'all' } } },
    ],
    [
      'run = ["catalog-api"] servers = ["a:1", "b:1"]',
      { node: { isReplica: true, owners: ['a:1', 'b:1'] }, routes: { 'health-runner': 'none' }, metricsOf: [] },
    ],
    [
      'run = ["dns-gateway"]',
      { node: { inherits: ['id'] }, routes: { gossip: 'fixed', 'catalog-api': 'preferred' }, state: { copy: 'none' } },
    ],
  ])('pieces { %s }', (pieces, expected) => {
    const plan = planWith(`pieces { token = "t" ${pieces} }`);
    expect(plan).toMatchObject(expected);
    expect(plan.fixed === undefined).toBe(/owner|servers/.test(pieces));
  });

  test('a program with flags has only the neighbours that they name', () => {
    const flags = {
      piece: 'raft-core',
      options: {},
      neighbours: { gossip: 'g:1', 'catalog-api': '' },
      hasLocalTls: true,
    };
    const plan = planWith('', { flags });
    expect(plan).toMatchObject({
      all: ['gossip', 'raft-core'],
      addresses: { gossip: 'g:1' },
      tls: 'all',
      proxiesAt: '',
    });
    expect([plan.listeners, plan.fixed.pieces, plan.node.attaches]).toEqual([{}, ['gossip'], false]);
  });
});
