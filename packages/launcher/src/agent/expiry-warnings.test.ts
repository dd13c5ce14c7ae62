import { SimClock } from '@tribune/testkit';
import { ExpiryWarnings } from './expiry-warnings';

const HOUR_MS = 3_600_000;

test('warnings come when a certificate expires, and then daily', async () => {
  const clock = new SimClock();
  const startMs = clock.wallMs();
  const hours: number[] = [];
  const warnings = new ExpiryWarnings(clock, {
    certificates: [{ protocol: 'https', source: 'ca_file', subject: 'CN=a', expiryMs: startMs + 2 * HOUR_MS }],
    warnOfExpiry: () => void hours.push((clock.wallMs() - startMs) / HOUR_MS),
  });
  await warnings.start();
  clock.advance(30 * HOUR_MS);
  await warnings.stop();
  expect([hours, clock.pending]).toEqual([[2, 26], 0]);
});
