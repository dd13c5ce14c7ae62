import { NO_ACCESS_CONTROL, UNLIMITED_GRANT } from '@tribune/acl';
import { SimClock } from '@tribune/testkit';
import { heldAccess } from './held-access';

test('a request waits until the tables are current, for the hold time at most', async () => {
  const clock = new SimClock();
  let isCurrent = false;
  const access = heldAccess(NO_ACCESS_CONTROL, () => isCurrent, 1_000, clock);
  const early = Promise.resolve(access.resolve('a')).catch((error: Error) => error.message);
  await clock.elapse(600);
  const late = access.resolve('b');
  await clock.elapse(600);
  isCurrent = true;
  await clock.elapse(50);
  expect([await early, await late, access.resolve('c')]).toEqual([
    'no cluster leader',
    UNLIMITED_GRANT,
    UNLIMITED_GRANT,
  ]);
});
