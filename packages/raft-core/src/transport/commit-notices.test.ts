import { SimClock } from '@tribune/testkit';
import type { Append } from '../core/message';
import { CommitNotices } from './commit-notices';

const append = (commitIndex: number, entries: Append['entries'] = []): Append => ({
  from: 'a',
  to: 'b',
  term: 1,
  type: 'append',
  previous: { index: commitIndex, term: 1 },
  entries,
  commitIndex,
});
const withEntries = (commitIndex: number): Append =>
  append(commitIndex, [{ index: commitIndex + 1, term: 1, kind: 'noop', data: Buffer.alloc(0) }]);

describe('CommitNotices', () => {
  let clock: SimClock;
  let sent: number[];
  let commitNotices: CommitNotices;
  beforeEach(() => {
    clock = new SimClock();
    sent = [];
    commitNotices = new CommitNotices(clock, ({ commitIndex }) => sent.push(commitIndex));
  });

  test('a single commit is announced at once', () => {
    commitNotices.offer(append(1));
    expect(sent).toEqual([1]);
  });

  test('of several commits in a short time, the last is announced after the interval', async () => {
    for (const commitIndex of [1, 2, 3]) commitNotices.offer(append(commitIndex));
    expect(sent).toEqual([1]);
    await clock.advance(10);
    expect(sent).toEqual([1, 3]);
  });

  test('an append with entries is sent at once and replaces a delayed one', async () => {
    for (const message of [append(1), append(2), withEntries(2)]) commitNotices.offer(message);
    expect(sent).toEqual([1, 2]);
    await clock.advance(100);
    expect(sent).toEqual([1, 2]);
  });

  test('the commit of a single write is announced at once, and that of a steady flow after its end', async () => {
    for (const message of [withEntries(1), append(2)]) commitNotices.offer(message);
    for (const commitIndex of [3, 5, 7, 9]) {
      await clock.advance(6);
      for (const message of [withEntries(commitIndex), append(commitIndex + 1)]) commitNotices.offer(message);
    }
    expect(sent).toEqual([1, 2, 3, 5, 7, 9]);
    await clock.advance(10);
    expect(sent.at(-1)).toBe(10);
  });

  test.each([
    ['replaces a delayed notice', true, 2, [1]],
    ['with an earlier commit index does not', true, 1, [1, 2]],
    ['does not replace a probe', false, 2, [1, 2]],
  ])('a heartbeat %s', async (_, isNotice, told, expected) => {
    for (const commitIndex of [1, 2]) commitNotices.offer({ ...append(commitIndex), isNotice });
    commitNotices.told(told);
    await clock.advance(100);
    expect(sent).toEqual(expected);
  });

  test('nothing is sent after the stop', async () => {
    commitNotices.offer(append(1));
    commitNotices.offer(append(2));
    commitNotices.close();
    await clock.advance(100);
    expect(sent).toEqual([1]);
  });
});
