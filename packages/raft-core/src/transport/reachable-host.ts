import { connect } from 'node:net';
import { foregroundClock, splitHostPort } from '@tribune/platform';

/** Whether the host answers a new connection in time. That nothing listens is an answer, too. */
export function isReachableHost(address: string, timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(splitHostPort(address) ?? { port: 0 });
    const end = (isReachable: boolean): void => {
      timer.cancel();
      socket.destroy();
      resolve(isReachable);
    };
    // One more turn: after a pause of this process, timers run before the answers in its sockets are read.
    const timer = foregroundClock.setTimer(timeoutMs, () => setImmediate(end, false));
    socket.once('connect', () => end(true));
    socket.on('error', ({ code }: NodeJS.ErrnoException) => end(code === 'ECONNREFUSED'));
  });
}
