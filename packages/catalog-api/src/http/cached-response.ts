import type { IncomingMessage, ServerResponse } from 'node:http';
import type { EncodedAnswer } from './encoded-answer';

/** A GET request without its connection. */
export type RequestHead = Pick<IncomingMessage, 'url' | 'headers' | 'rawHeaders'>;

export interface CachedResponse {
  /** Headers and body in one buffer, unless the body is long. */
  readonly encoded: EncodedAnswer | undefined;
  /** Whether the response is current enough for a request that has just arrived. A default read waits for its fence here. */
  confirm(): boolean | Promise<boolean>;
  /** Counts one request in the metrics. */
  count(): void;
  send(response: ServerResponse): void;
}

/** Is told of a parsed request with a cached response. Returns `unconfirmed` if confirming it has just failed for this request. */
export type HitListener = (request: IncomingMessage, response: ServerResponse) => 'unconfirmed' | undefined;

/** Finds the cached response to a request without routing it. It finds none for a request with a body. */
export type Shortcut = (request: RequestHead) => CachedResponse | undefined;
