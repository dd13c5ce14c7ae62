import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onLinux, RecordingLogger, SimClock } from '@tribune/testkit';
import { notifySystemd, systemdWatchdog } from './systemd';
import { libc as systemLibc } from '@tribune/platform';

const folder = mkdtempSync(join(tmpdir(), 'systemd-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Listens as systemd does; the function gives the next message, which must have been sent already. */
function listen(path: string): () => string {
  const libc = systemLibc();
  const address = Buffer.concat([Buffer.from([1, 0]), Buffer.from(path.replace(/^@/, '\0'))]);
  const socket = libc.func('int socket(int, int, int)')(1, 2, 0);
  expect(libc.func('int bind(int, const void *, uint32_t)')(socket, address, address.length)).toBe(0);
  return () => {
    const buffer = Buffer.alloc(64);
    const length = libc.func('long recv(int, void *, size_t, int)')(socket, buffer, buffer.length, 0);
    libc.func('int close(int)')(socket);
    return buffer.toString('utf8', 0, length);
  };
}

onLinux('its C library').test.each([join(folder, 'notify'), `@tribune-test-${process.pid}`])(
  'sends READY=1 to %s',
  (path) => {
    const logger = new RecordingLogger();
    const receive = listen(path);
    notifySystemd(path, logger);
    expect(logger.records).toEqual([]);
    expect(receive()).toBe('READY=1');
  },
);

onLinux('its C library').test('does nothing without a socket, and logs a warning when sending fails', () => {
  const logger = new RecordingLogger();
  notifySystemd(undefined, logger);
  expect(logger.records).toEqual([]);
  notifySystemd(join(folder, 'none'), logger);
  expect(logger.records).toMatchObject([{ level: 'warn', message: 'systemd notification failed' }]);
});

onLinux('its C library').test(
  'feeds the watchdog three times in each period, unless it is that of another process',
  async () => {
    const [clock, logger] = [new SimClock(), new RecordingLogger()];
    const env = { NOTIFY_SOCKET: join(folder, 'watchdog'), WATCHDOG_USEC: '30000000' };
    const receive = listen(env.NOTIFY_SOCKET);
    await systemdWatchdog({ ...env, WATCHDOG_PID: '0', NOTIFY_SOCKET: join(folder, 'none') }, clock, logger).start();
    const watchdog = systemdWatchdog(env, clock, logger);
    await watchdog.start();
    expect(receive()).toBe('WATCHDOG=1');
    // The socket is closed now, so each further message is a warning.
    await clock.elapse(30_000);
    await watchdog.stop();
    await clock.elapse(30_000);
    expect(logger.records).toHaveLength(3);
  },
);

onLinux('its C library').test('does not feed the watchdog while a process of the agent does not respond', async () => {
  const [clock, logger] = [new SimClock(), new RecordingLogger()];
  // Each message to this socket is a warning.
  const env = { NOTIFY_SOCKET: join(folder, 'none'), WATCHDOG_USEC: '30000000' };
  const responses = [Promise.resolve(), new Promise<void>(() => undefined)];
  const watchdog = systemdWatchdog(env, clock, logger, () => responses.shift()!);
  await watchdog.start();
  await clock.elapse(20_000);
  await watchdog.stop();
  expect(logger.records.map(({ message }) => message)).toEqual([
    'systemd notification failed',
    expect.stringContaining('does not respond'),
  ]);
});
