import { inClientsTurn } from './gzip-turns';
import { writeReply } from './writer';

const accountOfNewClient = () => ({ client: {}, spendMs: jest.fn() });

test("a client's compressions take two threads at most, and those of others do not wait for them", async () => {
  const [careless, good] = [accountOfNewClient(), accountOfNewClient()];
  const begun: number[] = [];
  const jobs = [careless, careless, careless, careless, good].map((account, at) =>
    inClientsTurn(account as never, 1_000_000, async () => begun.push(at)),
  );
  expect(begun).toEqual([0, 1, 4]);
  await Promise.all(jobs);
  expect(begun).toEqual([0, 1, 4, 2, 3]);
});

test('a shared body is compressed once for all requests that wait for it', async () => {
  const account = accountOfNewClient();
  const shared = { bytes: Buffer.alloc(100_000), byteLength: 100_000, gzipped: undefined };
  const style = { layout: 'compact', gzip: true, account: account as never, headers: [], stalledMs: 1_000 } as const;
  const response = { writeHead: jest.fn(), end: jest.fn(), writableLength: 0 };
  const reply = { status: 200, headers: [], body: { kind: 'shared', bytes: shared } } as const;
  await Promise.all([1, 2, 3].map(async () => writeReply(response as never, reply, style)));
  expect([response.end.mock.calls.length, account.spendMs.mock.calls.length]).toEqual([3, 1]);
});
