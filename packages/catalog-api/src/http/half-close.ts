import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/** An answer has this time after the client's FIN. It is longer than the wait for a leader. */
const ANSWER_MS = 10_000;
const BLOCKING = /[?&](index|hash)=/;

/**
 * Handles a client's FIN. As in Go, a client that has only closed its side, such as `nc -N`, still gets the answer to its request.
 * Blocking queries and streams end, because nothing else tells that their client has left.
 */
export function closeWhenAnswered(socket: Socket): void {
  const response = (socket as { readonly _httpMessage?: ServerResponse | null })._httpMessage;
  const isAwaited = response?.req.complete && !response.headersSent && !BLOCKING.test(response.req.url ?? '');
  if (!isAwaited) return closeAtOnce(socket);
  const limit = setTimeout(() => response.writableEnded || socket.destroy(), ANSWER_MS).unref();
  socket.once('close', () => clearTimeout(limit));
}

/**
 * Closes a connection at once when the client has sent its FIN. A FIN of the server first would cost a system call and an
 * iteration of the event loop for each connection, also when thousands are closed together.
 */
export function closeAtOnce(socket: Socket): void {
  if (socket.writableLength === 0) socket.destroy();
  else socket.destroySoon?.();
}
