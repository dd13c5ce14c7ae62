import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { LastSeen } from './last-seen';

const HOUR_MS = 3_600_000;
let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'last-seen-'))));
afterEach(() => rmSync(folder, { recursive: true }));

test('a server that was off for too long does not start again', async () => {
  const clock = new SimClock();
  const server = () => new LastSeen(folder, { clock, logger: silentLogger });
  server().check(HOUR_MS);
  const first = server();
  await first.start();
  clock.advance(5 * HOUR_MS);
  await first.stop();
  expect(clock.pending).toBe(0);
  clock.advance(HOUR_MS - 1_000);
  server().check(HOUR_MS);
  clock.advance(2_000);
  expect(() => server().check(HOUR_MS)).toThrow(/offline for more than .* server_rejoin_age_max \(1h0m0s\)/);
  expect(() => server().check(HOUR_MS)).toThrow('keep the data and raise');
  expect(() => server().check(HOUR_MS, () => true)).not.toThrow();
});
