import type { IncomingMessage, ServerResponse } from 'node:http';

/** Whether a request has a body, which may still be on its way. */
export function announcesBody({ headers }: IncomingMessage): boolean {
  return headers['transfer-encoding'] !== undefined || (headers['content-length'] ?? '0') !== '0';
}

/** Sends `100 Continue` if the client waits for it. A client of HTTP/1.0 would take that for the final response. */
export function inviteBody(request: IncomingMessage, response: ServerResponse): void {
  if (request.headers.expect !== undefined && request.httpVersion !== '1.0' && announcesBody(request))
    response.writeContinue();
}
