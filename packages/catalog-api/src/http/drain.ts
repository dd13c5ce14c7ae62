import type { IncomingMessage, ServerResponse } from 'node:http';
import { systemClock } from '@tribune/platform';
import { announcesBody } from '@tribune/platform/http';
import { VirtualSocket } from '@tribune/protocol';

/** After an early answer, the rest of the body is read and dropped up to this size. */
const DRAIN_BYTES_MAX = 4 * 1_048_576;
const DRAIN_MS = 2_000;

/** Prepares a response that may precede the end of its request's body. Returns whether the connection will be closed. */
export function dropUnreadBody(request: IncomingMessage, response: ServerResponse, status: number): boolean {
  if (request.complete || !announcesBody(request)) return false;
  // A forwarded body would stay paused when the server stops reading it.
  request.unpipe();
  drain(request, response);
  if (status !== 413) return false;
  closeAfterAnswer(request);
  response.shouldKeepAlive = false;
  return true;
}

/**
 * Reads and drops the rest of a body up to a limit, then releases the connection. A longer body stays unread until the client,
 * which can send no more, has read the answer.
 */
function drain(request: IncomingMessage, response: ServerResponse): void {
  let left = DRAIN_BYTES_MAX;
  const { socket } = request;
  const timer = systemClock.setTimer(DRAIN_MS, () => socket.destroy());
  request.on('data', (chunk: Buffer) => {
    left -= chunk.length;
    if (left < 0) request.pause();
  });
  request.on('error', () => undefined);
  const finish = (): void => timer.cancel();
  request.on('end', finish);
  request.on('close', finish);
  response.on('error', () => undefined);
  request.resume();
}

/**
 * Closes the connection so that the client receives the answer. Closing it while there are unread bytes would reset it, and a
 * client that is still sending could get the reset before the answer. So the server sends a FIN and waits for that of the client
 * (Go: `closeWriteAndWait`).
 */
function closeAfterAnswer({ socket }: IncomingMessage): void {
  socket.destroySoon = () => {
    // A gRPC call has no such half-close. The agent at its other end closes it after the answer.
    if (!(socket instanceof VirtualSocket)) socket.end();
    const timer = systemClock.setTimer(DRAIN_MS, () => socket.destroy());
    socket.once('close', () => timer.cancel());
  };
}
