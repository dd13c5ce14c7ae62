// Every read that lists keys or instances is sent beyond each limit of rows and bytes. It must return all of them, name its next page, or fail.
import {
  Bulk,
  checkHiddenKeys,
  checkTransactions,
  checkWholeOrError,
  listingReads,
  type Kind,
  type Read,
} from './checks/beyond-limits';
import { isAllSelected, reporting } from './checks/report';
import { World } from './fixture/world';
import { HttpConnections } from './transports/http';

const world = new World();
const http = new HttpConnections();
const bulk = new Bulk(world);
const FEW = 10;
const TREE = [{ Verb: 'get-tree', Key: 'web/bulk' }];
/** A transaction finds at most this many rows. */
const ROWS_MAX = 65_536;
let reads: Record<Kind, readonly Read[]>;

beforeAll(async () => {
  await world.start();
  for (const kind of ['key', 'instance'] as const) await bulk.growTo(kind, FEW);
  reads = await listingReads(world, http, bulk);
});
afterAll(() => {
  http.close();
  return world.stop();
});

test('the reads of every interface are among those that can be large', () => {
  const names = [...reads.key, ...reads.instance].map(({ name }) => name);
  const known = ['PUT /v1/txn', 'tribune.kv.v1.KV/Txn', 'Txn.Read', 'GET /v1/health/service/{service}', 'KVS.List'];
  expect(names).toEqual(expect.arrayContaining(isAllSelected ? known : []));
});

// The steps are one test, because each adds to the rows of the one before.
test.each([
  [
    'key',
    [
      [4_095, 1], // With one write, these are the most results of a writing transaction.
      [4_100, 1],
      [4_115, 300_000], // This exceeds the 3 MiB of a writing transaction, and the 4 MiB of a gRPC message.
      [ROWS_MAX + 64, 1],
    ],
  ],
  [
    'instance',
    [
      [FEW + 90, 48_000],
      [1_100, 1],
    ],
  ],
] as const)('a list of each %s is whole or fails, at any size', (kind, steps) =>
  reporting(async (report) => {
    for (const [total, bytes] of steps) {
      await bulk.growTo(kind, total, bytes);
      await checkWholeOrError(world, reads[kind], (response) => bulk.isWhole(kind, response), report);
      if (kind === 'key') await checkTransactions(world, TREE, total, report);
      if (kind === 'key' && total < ROWS_MAX) await checkHiddenKeys(world, TREE, report);
    }
  }),
);

// A write returns 3 MiB, and a read over gRPC 32 MiB.
test.each([[6], [7], [68, ['gRPC']]] as [number, string[]?][])(
  'a transaction that reads 500 kB %d times is whole or fails',
  async (...[count, interfaces]) => {
    const Key = 'other/bulk-key-0';
    await world.cluster.manage(`PUT /v1/kv/${Key}`, 'x'.repeat(500_000));
    const gets = Array.from({ length: count }, () => ({ Verb: 'get', Key }));
    await reporting((report) => checkTransactions(world, gets, count, report, interfaces));
  },
);
