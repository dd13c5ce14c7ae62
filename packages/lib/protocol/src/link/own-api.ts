import type { ClientRequest, IncomingMessage } from 'node:http';
import type { ConnectionOptions } from 'node:tls';
import { sendRequest, type Asked, type RequestBody } from '@tribune/platform/http';

/** Where this process reaches the agent's own HTTP API. */
export type ApiAddress = ({ readonly socketPath: string } | { readonly host: string; readonly port: number }) & {
  /** Undefined: without TLS. */
  readonly tls?: ConnectionOptions;
};

export function requestOwnApi(
  { tls, ...address }: ApiAddress,
  options: Asked,
  body: RequestBody | undefined,
  respond: (response: IncomingMessage) => void,
): ClientRequest {
  return sendRequest({ ...address, ...options, ...tls, protocol: tls ? 'https:' : 'http:' }, body, respond);
}
