import { SimClock } from '@tribune/testkit';
import { Deadlines } from './deadlines';

test('reads expire in their order, unless they have ended, and keep their deadline when they begin again', async () => {
  const clock = new SimClock();
  const deadlines = new Deadlines(clock, 2_000);
  const expired: string[] = [];
  const [first, ended, last] = [{}, {}, {}];
  deadlines.begin(first, () => expired.push('replaced'));
  deadlines.begin(ended, () => expired.push('ended'));
  await clock.elapse(5_000);
  deadlines.begin(last, () => expired.push('last'));
  deadlines.begin(first, () => expired.push('first'));
  for (const read of [ended, ended, {}]) deadlines.end(read);
  await clock.elapse(14_000);
  expect(expired).toEqual([]);
  await clock.elapse(1_000);
  expect(expired).toEqual(['first']);
  deadlines.begin(ended, () => expired.push('again'));
  await clock.elapse(20_000);
  expect(expired).toEqual(['first', 'last', 'again']);
});
