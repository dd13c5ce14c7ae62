import {
  request,
  type ClientRequest,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  type RequestOptions,
} from 'node:http';
import { Readable } from 'node:stream';
import type { ConnectionOptions } from 'node:tls';
import { headerValue } from './header-text';

/** Options of `node:http` or `node:https`; `protocol` decides which. The values of headers are text. */
export type Asked = Omit<RequestOptions, 'headers'> &
  Omit<ConnectionOptions, keyof RequestOptions> & { readonly headers?: OutgoingHttpHeaders };

export type RequestBody = string | Uint8Array | Readable;

/**
 * The one way to send an HTTP request with a body. Node sends no length with GET and DELETE, so that servers take the body for the
 * next request.
 */
export function sendRequest(
  { headers, ...options }: Asked,
  body: RequestBody | undefined,
  answered: (response: IncomingMessage) => void,
): ClientRequest {
  const sent = openRequest({ ...options, headers: headers && encoded(headers) }, answered);
  if (body instanceof Readable) {
    body.on('error', (error) => sent.destroy(error)).pipe(sent);
    return sent;
  }
  if (!body || body.length === 0) return sent.end();
  // Together with a string, Node would encode the headers once more.
  const bytes = typeof body === 'string' ? Buffer.from(body) : body;
  return sent.setHeader('Content-Length', bytes.length).end(bytes);
}

/** TLS is loaded only if it is needed. */
export function openRequest(asked: Asked, answered?: (response: IncomingMessage) => void): ClientRequest {
  if (asked.protocol !== 'https:') return request(asked, answered);
  const { withTrust } = require('../tls/trust') as typeof import('../tls/trust');
  return (require('node:https') as typeof import('node:https')).request(withTrust(asked), answered);
}

function encoded(headers: OutgoingHttpHeaders): OutgoingHttpHeaders {
  const copy = { ...headers };
  for (const name in copy) copy[name] = encodedValue(copy[name]);
  return copy;
}

function encodedValue(value: OutgoingHttpHeaders[string]): OutgoingHttpHeaders[string] {
  if (typeof value === 'string') return headerValue(value);
  return Array.isArray(value) ? value.map(headerValue) : value;
}
