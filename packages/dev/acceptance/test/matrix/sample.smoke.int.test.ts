// This is the part of the generated tests that `npm test` runs. It checks that no operation lacks a sample, and sends the commonest ones.
import { gapsIn } from './checks/coverage';
import { checkDns } from './checks/dns';
import { checkOtherReads } from './checks/other-reads';
import { checkHttpReads } from './checks/reads';
import { reporting, selectSample } from './checks/report';
import { Sweep } from './checks/sweep';
import { checkWrites } from './checks/writes';
import { LAYOUTS } from './fixture/cluster';
import { DEFAULT } from './fixture/tenants';
import { World } from './fixture/world';

// Applications spend most of their requests on these operations.
selectSample(/^(GET|PUT) \/v1\/(kv\/\{key\}|health\/service\/\{\w+\}|session\/create)$|^DNS$|KV\/Get$|^KVS\.Get$/);

describe.each(LAYOUTS)('with the components %s', (layout) => {
  const world = new World(layout);
  beforeAll(() => world.start());
  afterAll(() => world.stop());

  test('every route, gRPC method and RPC method is in the matrix', async () => {
    expect(await gapsIn(world)).toEqual([]);
  });

  test('the commonest reads follow the permissions, and agree on all paths', () =>
    reporting(async (report) => {
      await checkHttpReads(world, report, [DEFAULT]);
      await checkOtherReads(world, report, DEFAULT);
      await checkDns(world, report, world.callersIn(DEFAULT), [world.of(DEFAULT).web]);
    }));

  test('they show no marker that a token may not read', () =>
    reporting(async (report) => {
      const { witnesses } = await new Sweep(world, report, world.callersIn(DEFAULT)).about([DEFAULT]);
      expect(witnesses.size).toBeGreaterThan(0);
    }));

  test('the commonest writes succeed with the permission and change nothing without it, on all paths', () =>
    reporting((report) => checkWrites(world, report, [DEFAULT])));

  test('an acknowledged write outlasts the leader, and the client agent continues with the next one', async () => {
    const { cluster } = world;
    await cluster.manage('PUT /v1/kv/outlasting', 'first', cluster.client);
    const leader = cluster.processOf(cluster.leader);
    await leader.kill();
    try {
      const isFirst = ([entry]) => atob(entry.Value) === 'first';
      await cluster.until('the next leader has the write', 'GET /v1/kv/outlasting', isFirst, cluster.client);
      expect(await cluster.manage('PUT /v1/kv/outlasting', 'second', cluster.client)).toBe(true);
    } finally {
      leader.start();
    }
  });
});
