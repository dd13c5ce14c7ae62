import type { Socket } from 'node:net';
import { foregroundClock } from '@tribune/platform';

/** Shows what a client sends first, and leaves it to be read again. A client that sends nothing is cut off after `timeoutMs`. */
export function peek(socket: Socket, timeoutMs: number, use: (first: Buffer) => void): void {
  const timer = foregroundClock.setTimer(timeoutMs, () => socket.destroy());
  socket.once('close', () => timer.cancel());
  socket.on('error', () => socket.destroy());
  socket.once('data', (first: Buffer) => {
    timer.cancel();
    socket.pause();
    socket.unshift(first);
    use(first);
  });
  // An earlier look at its first bytes has paused it.
  if (socket.isPaused()) socket.resume();
}

/** A client sends no more than this before it has a response to the first message of TLS. */
const HELD_BYTES_MAX = 64 << 10;

/**
 * Goes on reading a connection that must wait, so that it is destroyed when its client gives up. The returned function puts the
 * bytes back.
 */
export function holdBytes(socket: Socket): () => void {
  let held = Buffer.alloc(0);
  const hold = (bytes: Buffer): void => {
    held = Buffer.concat([held, bytes]);
    if (held.length > HELD_BYTES_MAX) socket.destroy();
  };
  const giveUp = (): void => void socket.destroy();
  socket.on('data', hold).once('end', giveUp).resume();
  return () => {
    socket.off('data', hold).off('end', giveUp).pause();
    if (held.length > 0) socket.unshift(held);
  };
}
