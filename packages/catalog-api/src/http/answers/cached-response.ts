import { NO_LACKS } from '@tribune/acl';
import type { Freshness } from '@tribune/pipeline';
import { declareSize } from '@tribune/platform';
import type { Reply, SharedBody } from '../reply';

/** Node sends a string in one write with the headers. Longer bodies are stored as bytes. */
const STRING_BYTES_MAX = declareSize({ name: 'catalog-api.stringBodyBytes', default: 16_384, min: 128 });

/** The encoded result of a query. It is valid until one of the rows that the query read changes. */
export class CachedResponse implements SharedBody {
  readonly bytes: string | Buffer;
  readonly byteLength: number;
  gzipped: SharedBody['gzipped'];
  last: SharedBody['last'];
  /** `X-Consul-Index`. It rises above {@link index} with the tables' indexes, while the rows stay the same. */
  reportedIndex: number;
  /** The last reply with this body, which is reused for requests that get the same headers. */
  replied: { readonly form: string; readonly freshness: Freshness; readonly reply: Reply } | undefined;
  /** False once a row has changed: it may still be sent to earlier requests, never to later ones. */
  isCurrent = true;
  /** These blocking queries wait for the next response. */
  readonly waiters = new Set<Waiter>();

  constructor(
    /** No row has changed after this index. */
    readonly index: number,
    readonly status: number,
    /** The headers of the content: names and values alternate. */
    readonly headers: readonly string[],
    body: string | Buffer,
    /** It lacks rows that the token may not read. */
    readonly isFiltered = false,
    /** What the token lacks for the first of those rows. */
    readonly lacks = NO_LACKS,
  ) {
    this.reportedIndex = index;
    this.byteLength = typeof body === 'string' ? Buffer.byteLength(body) : body.length;
    this.bytes = typeof body === 'string' && STRING_BYTES_MAX.isExceededBy(body.length) ? Buffer.from(body) : body;
  }
}

/** A blocking query that waits. */
export interface Waiter {
  /** It waits for a response with a higher index. */
  readonly aboveIndex: number;
  readonly release: (response: CachedResponse) => void;
  /** This is sent at a timeout. */
  latest: CachedResponse;
  isReleased: boolean;
}
