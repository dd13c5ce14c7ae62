import { permissionDenied } from '@tribune/protocol';
import { AgentFeed } from './agent-feed';

test('an unknown token is tried again soon, and then less often', async () => {
  const pauses = [];
  let [nowMs, due] = [0, () => undefined];
  const clock = {
    monotonicMs: () => nowMs,
    setTimer(ms, run) {
      pauses.push(ms / 1_000);
      [nowMs, due] = [nowMs + ms, run];
      return { cancel() {} };
    },
  };
  const refusal = { [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(permissionDenied('ACL not found')) }) };
  const tokens = { follow() {}, secretOf: () => 'unknown' };
  const feed = new AgentFeed({ feed: () => refusal }, tokens, { clock, logger: { warn() {}, debug() {} } });
  for (let attempt = 0; attempt < 8; attempt++) {
    if (attempt === 7) nowMs += 600_000;
    await expect(feed.feed(new AbortController().signal)[Symbol.asyncIterator]().next()).rejects.toThrow('ACL not');
    due();
  }
  expect(pauses).toEqual([1, 2, 4, 8, 16, 30, 30, 1]);
});
