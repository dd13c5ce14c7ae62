import type { IncomingHttpHeaders } from 'node:http';
import type { Grant } from '@tribune/acl';
import type { Requester } from '@tribune/replica';

/** Who asks, and what the token may do here. */
export interface Asker extends Requester {
  /** Throws an `AccessError` for an unknown token. A promise only on client agents. */
  grant(): Grant | Promise<Grant>;
}

/** What those who answer a request of the HTTP API in the place of this agent need of it. */
export interface PassedCall {
  readonly method: string;
  /** Path and query, not decoded. */
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly caller: Asker;
  readonly signal: AbortSignal;
}

/** Their answer. */
export interface PassedAnswer {
  readonly status: number;
  /** Names and values alternate. */
  readonly headers: readonly string[];
  readonly body: { readonly kind: 'bytes'; readonly bytes: string | Buffer };
}
