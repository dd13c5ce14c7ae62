import type { Account } from '@tribune/client-limits';
import type { JsonLayout } from '@tribune/http-api';
import { BoundedMap, declareSize, systemClock, type Size } from '@tribune/platform';
import { IndexReads, type ReadTables, type View } from '@tribune/state-store';
import { QueryRun, type QueryResources } from '../../core/queries/query-run';
import { CachedResponse } from './cached-response';
import { encodeContent, type Encoded, type Evaluated } from './content';

/** Requests with the same key share a response. */
export interface SharedQuery {
  readonly key: string;
  readonly layout: JsonLayout;
  /** The first of the requests pays for the evaluation. */
  readonly account?: Account | undefined;
  /** `evaluate` can keep this much of a large request in memory. @default 0 */
  readonly heldBytes?: number;
  readonly evaluate: (tables: ReadTables) => Evaluated;
}

export interface CacheLimits {
  readonly answersMax: number | Size;
  readonly answerBytesMax: number;
}

/** A response that is being computed, which further requests share. */
interface Running {
  readonly run: QueryRun;
  readonly response: Promise<CachedResponse>;
}

interface Evaluation {
  readonly query: SharedQuery;
  readonly evaluated: Evaluated;
  readonly indexes: IndexReads;
}

interface Entry {
  readonly query: SharedQuery;
  readonly response: CachedResponse;
  readonly indexes: IndexReads;
  readonly unpark: () => void;
  /** The revision at which the response was cached. */
  readonly firstRevision: number;
  /** The revision at which the reported index was last compared with the tables. */
  revision: number;
  /** It was requested since the last call of {@link ResponseCache.dropUnused}. */
  isUsed: boolean;
}

/** A response is cached from the second request on. This many keys of first requests are stored. */
const FIRST_REQUESTS_MAX = declareSize({ name: 'catalog-api.firstRequests', default: 16_384, min: 4 });

/** An entry keeps this much besides its body: its key, its query, its headers and its watches. */
const ENTRY_BYTES = 2_048;
const LACK_BYTES = 80;

/** Encoded responses. Each watches the rows that its query read, and is dropped when one of them changes. */
export class ResponseCache {
  private readonly entries: BoundedMap<string, Entry>;
  private readonly running = new Map<string, Running>();
  private readonly firstRequests = new BoundedMap<string, true>({ sizeMax: FIRST_REQUESTS_MAX });

  /** @param onSuperseded is called when a response is outdated while blocking queries wait for the next one */
  constructor(
    private readonly view: View,
    private readonly limits: CacheLimits,
    private readonly resources: QueryResources,
    private readonly onSuperseded: (query: SharedQuery, response: CachedResponse) => void,
  ) {
    this.entries = new BoundedMap({
      sizeMax: limits.answersMax,
      weightMax: limits.answerBytesMax,
      isPinned: ({ response }) => response.waiters.size > 0,
      onEvict: (entry) => this.drop(entry),
    });
  }

  get size(): number {
    return this.entries.size;
  }

  get bytesKept(): number {
    return this.entries.weight;
  }

  /** Returns the current response if it is cached. */
  get(key: string): CachedResponse | undefined {
    const entry = this.entries.use(key);
    if (!entry) return undefined;
    entry.isUsed = true;
    const { revision } = this.view;
    // The view goes back when its cluster was replaced, and the response has an index of the former one.
    if (Math.max(entry.firstRevision, entry.revision) > revision) return void this.supersede(entry);
    if (entry.revision < revision) this.updateIndex(entry);
    return entry.response;
  }

  /**
   * Returns the current response, which it computes if necessary.
   *
   * @param keep caches it already at the first request
   * @param isWanted returns false once the client has disconnected; without any client the computation is cancelled
   */
  obtain(
    query: SharedQuery,
    keep: boolean,
    isWanted: () => boolean = always,
  ): CachedResponse | Promise<CachedResponse> {
    const cached = this.get(query.key);
    if (cached) return cached;
    const running = this.running.get(query.key);
    if (!running)
      return this.make(
        query,
        keep || this.wasRequested(query.key),
        new QueryRun(this.resources, isWanted, query.account),
      );
    running.run.join(isWanted);
    return running.response;
  }

  /** Drops the responses that were not requested since the last call: they use memory, and the topics of a partial view. */
  dropUnused(): void {
    for (const entry of this.entries.values()) {
      if (!entry.isUsed && entry.response.waiters.size === 0) this.drop(entry);
      else entry.isUsed = false;
    }
  }

  clear(): void {
    for (const entry of this.entries.values()) this.drop(entry);
  }

  /** Treats every response as outdated. Blocking queries go on waiting, with a new one. */
  renewAll(): void {
    this.running.clear();
    for (const entry of [...this.entries.values()]) this.supersede(entry);
  }

  /** Some queries report the index of a whole table. A cache must report the same, or the index would depend on the path. */
  private updateIndex(entry: Entry): void {
    const { query, response, indexes } = entry;
    const { tables, revision } = this.view;
    entry.revision = revision;
    if (!indexes.haveChanged(tables)) return;
    const { index } = indexes.record(tables, query.evaluate);
    if (index <= response.reportedIndex) return;
    response.reportedIndex = index;
    response.replied = undefined;
  }

  private make(query: SharedQuery, keep: boolean, run: QueryRun): CachedResponse | Promise<CachedResponse> {
    if (!this.resources.turns.isSpent) return this.evaluate(query, keep, run);
    return this.share(
      query,
      run,
      run.slice().then(() => this.evaluate(query, keep, run)),
    );
  }

  private evaluate(query: SharedQuery, keep: boolean, run: QueryRun): CachedResponse | Promise<CachedResponse> {
    const startMs = systemClock.monotonicMs();
    const indexes = new IndexReads();
    const evaluated = indexes.record(this.view.tables, query.evaluate);
    run.occupied(systemClock.monotonicMs() - startMs);
    const evaluation = { query, evaluated, indexes };
    const encoded = encodeContent(evaluated.content, query.layout, run);
    if (encoded instanceof Promise) return this.share(query, run, this.finishLater(evaluation, encoded));
    const response = responseOf(evaluated, encoded);
    if (keep) this.keep(evaluation, response);
    return response;
  }

  private share({ key }: SharedQuery, run: QueryRun, response: Promise<CachedResponse>): Promise<CachedResponse> {
    const running = { run, response };
    this.running.set(key, running);
    const end = (): void => {
      if (this.running.get(key) === running) this.running.delete(key);
    };
    response.then(end, end);
    return response;
  }

  /** Requests that arrive after a row has changed do not share this response. */
  private async finishLater(evaluation: Evaluation, encoded: Promise<Encoded>): Promise<CachedResponse> {
    const { query, evaluated } = evaluation;
    let hasChanged = false;
    const unpark = this.view.park(evaluated.watch, () => {
      hasChanged = true;
      this.running.delete(query.key);
    });
    try {
      const response = responseOf(evaluated, await encoded);
      response.isCurrent = !hasChanged;
      if (!hasChanged) this.keep(evaluation, response);
      return response;
    } finally {
      unpark();
    }
  }

  private keep({ query, evaluated, indexes }: Evaluation, response: CachedResponse): void {
    const replaced = this.entries.get(query.key);
    if (replaced) this.supersede(replaced);
    const unpark = this.view.park(evaluated.watch, () => this.supersede(entry));
    const firstRevision = this.view.revision;
    const entry: Entry = { query, response, indexes, unpark, firstRevision, revision: -1, isUsed: true };
    const bytes = ENTRY_BYTES + response.byteLength + response.lacks.length * LACK_BYTES + (query.heldBytes ?? 0);
    // Blocking queries can wait only at a cached response, so even one that fills the cache is kept.
    this.entries.set(query.key, entry, Math.min(bytes, this.limits.answerBytesMax));
  }

  private supersede(entry: Entry): void {
    this.drop(entry);
    if (entry.response.waiters.size > 0) this.onSuperseded(entry.query, entry.response);
  }

  private drop({ query, response, unpark }: Entry): void {
    unpark();
    response.isCurrent = false;
    this.entries.delete(query.key);
  }

  private wasRequested(key: string): boolean {
    if (this.firstRequests.delete(key)) return true;
    this.firstRequests.set(key, true);
    return false;
  }
}

const always = (): boolean => true;

export function responseOf(evaluated: Evaluated, encoded: Encoded): CachedResponse {
  const headers = evaluated.headers ? [...encoded.headers, ...evaluated.headers] : encoded.headers;
  const isFiltered = evaluated.isFiltered?.();
  const lacks = isFiltered ? evaluated.lacks?.() : undefined;
  return new CachedResponse(evaluated.index, encoded.status, headers, encoded.body, isFiltered, lacks);
}
