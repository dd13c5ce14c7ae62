import { Metrics, type Rate } from '@tribune/platform';
import { LocalState, SimClock } from '@tribune/testkit';
import { askedState } from './asked-state';
import { RequestBudget } from './request-budget';

test('a new rate is in force at once, and starts with a full burst', async () => {
  const clock = new SimClock();
  let rate: Rate | undefined = { perSecond: 0, burst: 1 };
  const state = askedState(new LocalState(clock), new RequestBudget(new Metrics(), clock, () => rate));
  const ask = () =>
    state.readFence().then(
      () => 'answered',
      (error: Error) => error.message,
    );
  expect([await ask(), await ask()]).toEqual(['answered', 'RPC rate limit exceeded']);
  rate = { perSecond: 0, burst: 2 };
  expect([await ask(), await ask(), await ask()]).toEqual(['answered', 'answered', 'RPC rate limit exceeded']);
  rate = undefined;
  expect([await ask(), await ask()]).toEqual(['answered', 'answered']);
});
