import type { SigningRates } from '@tribune/model';
import { SimClock } from '@tribune/testkit';
import { SigningLimits } from './signing-limits';

/** How many of the requests that arrive together are served. */
async function served(rates: SigningRates, requests: number, signingMs = 0): Promise<number> {
  const clock = new SimClock();
  const limits = new SigningLimits(clock);
  const sign = (): Promise<void> => new Promise((resolve) => void clock.setTimer(signingMs, resolve));
  const all = Promise.allSettled(Array.from({ length: requests }, () => limits.run(rates, sign)));
  await clock.elapse(10_000);
  const refused = (await all).flatMap((one) => (one.status === 'rejected' ? [one.reason] : []));
  for (const reason of refused)
    expect(reason).toMatchObject({ code: 'RESOURCE_EXHAUSTED', message: 'Rate limit reached, try again later' });
  return requests - refused.length;
}

test('requests wait half a second at most for their turn', async () => {
  expect(await served({ perSecond: 50, concurrent: 1 }, 100)).toBe(26);
  expect(await served({ perSecond: 0.5, concurrent: 0 }, 3)).toBe(1);
});

test('without a rate, so many are signed at the same time', async () => {
  expect(await served({ perSecond: 0, concurrent: 2 }, 20, 100)).toBe(10);
  expect(await served({ perSecond: 0, concurrent: 0 }, 900, 100)).toBe(900);
});

test.each([
  { perSecond: 50, concurrent: 0 },
  { perSecond: 0, concurrent: 1 },
])('a tenant that asks for too much leaves the others their part of %j', async (rates) => {
  const clock = new SimClock();
  const limits = new SigningLimits(clock);
  const sign = (): Promise<void> => new Promise((resolve) => void clock.setTimer(20, resolve));
  const ask = (tenant: string, length: number) =>
    Promise.allSettled(Array.from({ length }, () => limits.run(rates, sign, tenant)));
  const [greedy, modest] = [ask('shop', 2_000), ask('bank', 6)];
  await clock.elapse(10_000);
  expect((await modest).filter(({ status }) => status === 'rejected')).toEqual([]);
  expect((await greedy).filter(({ status }) => status === 'fulfilled').length).toBeLessThanOrEqual(26);
});
