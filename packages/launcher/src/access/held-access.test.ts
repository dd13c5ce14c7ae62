import { forOutages, NO_ACCESS_CONTROL, UNLIMITED_GRANT } from '@tribune/acl';
import { SimClock } from '@tribune/testkit';
import { heldAccess } from './held-access';

test('a request waits until the tables are current, for the hold time at most', async () => {
  const clock = new SimClock();
  let isCurrent = false;
  const access = heldAccess(NO_ACCESS_CONTROL, { isCurrent: () => isCurrent, isInOutage: () => false }, 1_000, clock);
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

test('in an outage, only DNS and stale snapshots go by the tables of a restarted server', async () => {
  const clock = new SimClock();
  let isInOutage = false;
  const access = heldAccess(NO_ACCESS_CONTROL, { isCurrent: () => false, isInOutage: () => isInOutage }, 1_000, clock);
  const ordinary = Promise.resolve(access.resolve('a')).catch((error: Error) => error.message);
  const rescue = forOutages(access).resolve('a');
  expect(rescue).toBeInstanceOf(Promise);
  await clock.elapse(600);
  isInOutage = true;
  await clock.elapse(600);
  expect([await ordinary, await rescue]).toEqual(['no cluster leader', UNLIMITED_GRANT]);
});
