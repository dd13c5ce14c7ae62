import { RETRY_LATER } from '@tribune/protocol';
import { refusingToBlock } from './blocking-queries';
import { SharedLimit } from './shared-limit';

it('refuses only the blocking queries of an agent that has more than its share of too many streams', async () => {
  const streams = new SharedLimit(20, 'streams');
  const [busy, quiet] = [{ close: jest.fn() }, { close: jest.fn() }];
  const call = (client: typeof busy, index: number) =>
    refusingToBlock(
      async () => Buffer.from('done'),
      () => streams.exceedsShare(client, 10),
    )('KVS.Get', new Map([['MinQueryIndex', index]]), new AbortController().signal).then(String);
  streams.take(busy, 10);
  expect(await call(busy, 7)).toBe('done');
  streams.take(quiet, 2);
  await expect(call(busy, 7)).rejects.toThrow(RETRY_LATER);
  expect([await call(busy, 0), await call(quiet, 7)]).toEqual(['done', 'done']);
  expect(busy.close).not.toHaveBeenCalled();
});
