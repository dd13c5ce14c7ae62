import { silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { initialConfiguration } from '@tribune/authority';
import { VaultToken } from './vault-token';

const LOOK_MS = 600_000;
const configuration = initialConfiguration({ provider: 'vault' });

/** When the token is renewed, in seconds, if each request has one of these results. */
async function renewals(results: readonly (number | Error)[], untilMs: number): Promise<readonly number[]> {
  const clock = new SimClock();
  const times: number[] = [];
  const renewVaultToken = async (): Promise<number> => {
    const result = results[Math.min(times.length, results.length - 1)]!;
    times.push(Math.round(clock.monotonicMs() / 1000));
    if (result instanceof Error) throw result;
    return result;
  };
  const token = new VaultToken({ clock, logger: silentLogger, renewVaultToken });
  token.follow(configuration);
  token.follow(configuration);
  await clock.elapse(untilMs);
  token.stop();
  expect(clock.pending).toBe(0);
  return times;
}

test('a token that lives shortly is renewed after two thirds of its time', async () => {
  expect(await renewals([60], 130_000)).toEqual([0, 40, 80, 120]);
});

test('one that lives for long, or without end, is renewed every ten minutes', async () => {
  for (const seconds of [0, 3600]) expect(await renewals([seconds], 2.5 * LOOK_MS)).toEqual([0, 600, 1200]);
});

test('while Vault is away, it is tried again until the token has expired', async () => {
  const times = await renewals([90, new Error('away')], LOOK_MS);
  expect(times.slice(0, 4)).toEqual([0, 60, 80, 87]);
  expect(times.at(-1)).toBeLessThanOrEqual(91);
});
