import { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { reportMissingInternal } from '@tribune/platform';

/** The response that Node is writing to a connection, or will write next. Node keeps it in an undocumented field. */
export const currentResponse = (socket: Socket): ServerResponse | undefined =>
  (socket as { readonly _httpMessage?: ServerResponse | null })._httpMessage ?? undefined;

let isKnown: boolean | undefined;

/** Whether {@link currentResponse} works with this version of Node. */
export function knowsCurrentResponse(): boolean {
  isKnown ??= findsOwnResponse();
  if (!isKnown)
    reportMissingInternal(
      'Socket._httpMessage',
      'HTTP requests with bare line feeds are refused, and a client that closes its side gets no response',
    );
  return isKnown;
}

function findsOwnResponse(): boolean {
  const socket = new PassThrough() as unknown as Socket;
  const response = new ServerResponse(new IncomingMessage(socket));
  response.assignSocket?.(socket);
  return currentResponse(socket) === response;
}
