import type { FeedRequest } from '@tribune/protocol';
import { SimClock } from '@tribune/testkit';
import { FeedFences } from './feed-fences';

function connected() {
  const clock = new SimClock();
  const sent: FeedRequest[] = [];
  const fences = new FeedFences((request) => sent.push(request), clock);
  const progress = (revision: number, fenceId?: number, shown = revision) =>
    fences.progress({ kind: 'progress', revision, fenceId }, shown);
  progress(1, 0);
  return { clock, sent, fences, progress };
}

test('a server that has not announced deferred fences gets none, also after a reconnection', () => {
  const { fences, progress } = connected();
  expect(fences.defer()).toBeDefined();
  fences.lost();
  progress(2);
  expect(fences.defer()).toBeUndefined();
});

test('a report passes the fences that began before its request was sent, and no later one', async () => {
  const { clock, sent, fences, progress } = connected();
  const [first, second] = [fences.defer()!, fences.defer()!];
  await clock.elapse(50);
  const late = fences.defer()!;
  expect(sent).toEqual([{ kind: 'fence', id: 1 }]);
  progress(5, 1);
  expect([first.end(), second.end(), late.end()]).toEqual([true, true, false]);
});

test('a fence passes only when the view shows the reported revision', async () => {
  const { clock, fences, progress } = connected();
  const [early, later] = [fences.defer()!, fences.defer()!];
  await clock.elapse(50);
  progress(5, 1, 4);
  expect(early.end()).toBe(false);
  progress(6);
  expect(later.end()).toBe(true);
});

test('queries that end at once cause no request', async () => {
  const { clock, sent, fences } = connected();
  expect(fences.defer()!.end()).toBe(false);
  await clock.elapse(1_000);
  expect(sent).toEqual([]);
});
