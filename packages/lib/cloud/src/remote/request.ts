import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import type { ConnectionOptions } from 'node:tls';
import { urlToHttpOptions } from 'node:url';
import type { AddressGuard } from '@tribune/platform';
import { expectedServer, sendRequest, throughGuard } from '@tribune/platform/http';
import { readLimited } from '@tribune/platform/read-limited';
import { textsIn, xmlOf } from './xml';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface RemoteRequest {
  /** @default GET */
  readonly method?: string;
  readonly url: URL;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Readable;
  readonly tls?: Pick<ConnectionOptions, 'ca' | 'cert' | 'key' | 'servername' | 'rejectUnauthorized'>;
  /** The request fails after this time without a sign of life, connecting included. @default 60000 */
  readonly silenceMs?: number;
  /** The request ignores the proxy of the environment. @default false */
  readonly isDirect?: boolean;
  /** Limits the addresses of a request that is not direct. @default it may reach any */
  readonly guard?: AddressGuard | undefined;
}

/** A page of a list has a thousand rows. */
const RESPONSE_BYTES_MAX = 16 << 20;
const ERROR_TEXT_MAX = 500;

/**
 * Resolves with the successful response of a service outside of the cluster. An error for another response has its `status`, and one for none `isSilent`. No error
 * repeats the query or the headers, which can hold secrets.
 */
export async function askRemote(request: RemoteRequest): Promise<IncomingMessage> {
  const { method = 'GET', url, headers, body, tls = {}, silenceMs = 60_000, isDirect = false } = request;
  const options = {
    ...urlToHttpOptions(url),
    ...tls,
    ...expectedServer(tls.servername ?? ''),
    method,
    headers,
    timeout: silenceMs,
  };
  const routed = isDirect ? options : await throughGuard(options, request.guard);
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = sendRequest(routed, body, resolve).on('error', reject);
    sent.on('timeout', () =>
      sent.destroy(Object.assign(new Error(`${url.host} does not respond`), { isSilent: true })),
    );
  });
  const status = response.statusCode ?? 0;
  if (status >= 200 && status < 300) return response;
  const text = (await textOf(response)).replace(/\s+/g, ' ');
  const region = response.headers['x-amz-bucket-region'];
  const reason = reasonIn(text).slice(0, ERROR_TEXT_MAX);
  const hint = region ? ` (the bucket is in the region ${String(region)})` : '';
  throw Object.assign(new Error(`${method} ${url.origin}${url.pathname}: ${status} ${reason}${hint}`), { status });
}

/** Amazon and Azure explain a failure in XML, and other services in any format. */
function reasonIn(text: string): string {
  if (!text.trimStart().startsWith('<')) return text;
  try {
    return textsIn(xmlOf(text, 'the response'), 'Message')[0] ?? text;
  } catch {
    return text;
  }
}

export const textOf = async (response: IncomingMessage): Promise<string> =>
  new TextDecoder().decode(await readLimited(response, RESPONSE_BYTES_MAX));

/** Parses a JSON object. The error does not quote the text, which can hold secrets. */
export function jsonOf<T>(text: string, source: string): T {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === 'object' && value !== null) return value as T;
  } catch {
    // The error below names the source.
  }
  throw new Error(`${source} is not a JSON object`);
}
