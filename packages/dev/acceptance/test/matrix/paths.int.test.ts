// Every operation is sent over every interface to each kind of agent, and must get the same response and meet the same limits there.
import { onLinux } from '@tribune/testkit';
import { blockingAt, checkBlockedPaths } from './checks/blocked-paths';
import { checkCanaries, OWN_ADDRESS } from './checks/canaries';
import { checkIndexes } from './checks/indexes';
import { checkQuota } from './checks/quotas';
import { checkRequestRate } from './checks/request-rate';
import { checkUnknownOutcome } from './checks/unknown-outcome';
import { checkValueLimit, VALUE_LIMIT } from './checks/value-limit';
import { creations } from './checks/creations';
import { checkRecords } from './checks/directory-records';
import { checkDns } from './checks/dns';
import { checkExternalNodes, EXTERNAL_CHECKS } from './checks/external-checks';
import { checkFullMemory, shrinkHeaps } from './checks/full-memory';
import { checkOtherReads } from './checks/other-reads';
import { checkHttpReads } from './checks/reads';
import { reporting } from './checks/report';
import { checkRevocation, REVOCATIONS } from './checks/revocation';
import { checkWrites } from './checks/writes';
import { DEFAULT, EUROPE, SHOP, type Tenant } from './fixture/tenants';
import { World } from './fixture/world';
import { HttpConnections } from './transports/http';

const world = new World();
let withoutTenants: Buffer;

beforeAll(async () => {
  await world.start({ ...blockingAt('servers'), ...VALUE_LIMIT, ...EXTERNAL_CHECKS }, blockingAt('client'));
  withoutTenants = await world.cluster.save();
});
afterAll(() => world.stop());

function testReads(...tenants: readonly Tenant[]): void {
  test('reads over HTTP follow the permissions, and agree on all paths', () =>
    reporting((report) => checkHttpReads(world, report, tenants)));

  test("reads over gRPC, xDS and Consul's RPC follow the permissions, and agree with HTTP", () =>
    reporting(async (report) => {
      // With the proxies of several tenants at once, a server would start an xDS worker and end their streams.
      for (const tenant of tenants) await checkOtherReads(world, report, tenant);
    }));

  test('DNS follows the permissions, and agrees on all paths', () =>
    reporting(async (report) => {
      await Promise.all(
        tenants.map((tenant) => checkDns(world, report, world.callersIn(tenant), [world.of(tenant).web])),
      );
    }));
}

function testWrites(...tenants: readonly Tenant[]): void {
  test('writes succeed with the permission and change nothing without it, on all paths', () =>
    reporting((report) => checkWrites(world, report, tenants)));
}

function testRevocation(): void {
  test.each(REVOCATIONS)('every wait and stream ends when its token %s', (how) =>
    reporting(async (report) => {
      for (const agent of world.cluster.agents) await checkRevocation(world, report, agent, how);
    }),
  );
}

function testIndexes(tenant: Tenant): void {
  test('X-Consul-Index never decreases from one agent to the next', () =>
    reporting((report) => checkIndexes(world, report, tenant)));
}

function testSettings(tenant: Tenant): void {
  test('kv_max_value_size applies on all paths', () => reporting((report) => checkValueLimit(world, report, tenant)));

  test('the record of a directory can be written as a key on all paths, and then has no authority', () =>
    reporting((report) => checkRecords(world, report, tenant)));

  onLinux('further loopback addresses').test('each client gets its own canary value on all paths', () =>
    reporting((report) => checkCanaries(world, report, tenant, ['127.0.0.1', '127.0.0.2', OWN_ADDRESS ?? '127.0.0.3'])),
  );
}

describe('without tenancy', () => {
  testReads(DEFAULT);

  test("block_endpoints applies to an agent's own clients on all paths", () =>
    reporting((report) => checkBlockedPaths(world, report)));

  // It reads the history often, which the writes make long.
  testIndexes(DEFAULT);
  testRevocation();
});

describe('with tenancy', () => {
  const tenants = [DEFAULT, SHOP, EUROPE];
  beforeAll(async () => {
    await world.switchTenancy(true);
    await world.populate(SHOP, EUROPE);
  });

  testReads(...tenants);
  testRevocation();
  describe('in default/shop', () => {
    test('the request rate applies on all paths', () => reporting((report) => checkRequestRate(world, report, SHOP)));
    testIndexes(SHOP);
    testSettings(SHOP);
    test('the byte quota applies to every write', () => reporting((report) => checkQuota(world, report, SHOP)));
  });
  test('servers check the external nodes of every tenant', () => checkExternalNodes(world, tenants));
  // Writes come last, because the objects that they leave make every list longer.
  testWrites(...tenants);
});

describe('without tenancy again', () => {
  beforeAll(() => world.restore(withoutTenants));
  testSettings(DEFAULT);
  testWrites(DEFAULT);

  test('a write whose servers are lost never looks refused if it was executed, and full servers refuse writes and live', () =>
    reporting(async (report) => {
      const http = new HttpConnections();
      const [interrupted, late] = await Promise.all([creations(world, http, DEFAULT), creations(world, http, DEFAULT)]);
      shrinkHeaps(world);
      await checkUnknownOutcome(world, report, interrupted);
      await checkFullMemory(world, report, late).finally(() => http.close());
    }));
});
