import type { Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { reportMissingInternal, systemClock } from '@tribune/platform';
import { currentResponse, knowsCurrentResponse } from './current-response';

/** An answer has this time after the client's FIN. It is longer than the wait for a leader. */
const ANSWER_MS = 10_000;
/** Every response begins with this. Its characters can be sent in advance, the first after this time and then at doubling intervals. */
const FIRST_CHARACTERS = 'HTTP/1.';
const PROBE_MS = 50;
const BLOCKING = /[?&](index|hash)=/;

/** Makes Node leave it to {@link closeWhenAnswered} what happens after a client's FIN. */
export function allowHalfClose(server: Server): void {
  if (!('httpAllowHalfOpen' in server))
    reportMissingInternal('http.Server.httpAllowHalfOpen', 'a client that closes its side gets no response');
  else if (knowsCurrentResponse()) server.httpAllowHalfOpen = true;
}

/**
 * Handles a client's FIN. As in Go, a client that has only closed its side, such as `nc -N`, still gets the answer to its request.
 * Blocking queries and streams end, because nothing else tells that their client has left.
 */
export function closeWhenAnswered(socket: Socket): void {
  const response = currentResponse(socket);
  const isAwaited = response?.req.complete && !response.headersSent && !BLOCKING.test(response.req.url ?? '');
  if (!isAwaited) return closeAtOnce(socket);
  const limit = systemClock.setTimer(ANSWER_MS, () => response.writableEnded || socket.destroy());
  socket.once('close', () => limit.cancel());
  probe(socket, response);
}

/**
 * Finds out whether a client that has sent its FIN still reads, so that the work for one that has left stops. Only a write can
 * tell: the client's system resets the connection, and the next write fails. So the response's first characters are sent early.
 */
function probe(socket: Socket, response: ServerResponse): void {
  const write = socket.write.bind(socket) as (...given: unknown[]) => boolean;
  let sent = 0;
  let timer = systemClock.setTimer(PROBE_MS, sendNext);
  function sendNext(): void {
    if (!socket.writable || response.headersSent) return;
    write(FIRST_CHARACTERS[sent++]);
    if (sent < FIRST_CHARACTERS.length) timer = systemClock.setTimer(PROBE_MS << sent, sendNext);
  }
  socket.write = (data: string | Uint8Array, ...rest: unknown[]): boolean => {
    if (data.length === 0) return write(data, ...rest);
    timer.cancel();
    socket.write = write;
    return write(typeof data === 'string' ? data.slice(sent) : data.subarray(sent), ...rest);
  };
}

/**
 * Closes a connection at once when the client has sent its FIN. A FIN of the server first would cost a system call and an
 * iteration of the event loop for each connection, also when thousands are closed together.
 */
export function closeAtOnce(socket: Socket): void {
  if (socket.writableLength === 0) socket.destroy();
  else socket.destroySoon?.();
}
