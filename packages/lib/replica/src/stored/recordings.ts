import { BoundedMap, type Clock } from '@tribune/platform';
import type { TokenTopics } from '../tokens/token-topics';
import { limitedKey, type Question } from './question';
import { shownBy, type Shown } from './shown';
import type { ShownRow } from './values';
import { responseKey, tokenKey, type StoredEntries } from './stored-entries';

/** A server's response to one token. */
export interface RecordedResponse {
  /** It is called later, and again after each change, until the recording ends. */
  readonly encode: () => string;
  /** The response includes all changes up to this revision. */
  readonly revision: number;
  /** The memory that only `encode` keeps alive. */
  readonly bytes?: number | undefined;
  /** Lists the nodes, instances and checks that it shows. It is called with `encode`. */
  readonly rows?: (() => Iterable<ShownRow>) | undefined;
  /** It is the result of this prepared query, and the reader's rules have hidden nothing. */
  readonly query?: string | undefined;
  /** It is not written to the file, unless it replaces a response there. */
  readonly isVolatile?: boolean;
}

/** A response that is being stored. */
export interface Recording {
  changed(revision: number): void;
  end(): void;
}

interface Pending {
  readonly secret: string;
  readonly request: string;
  readonly place: Question['place'];
  readonly shows: Question['shows'];
  readonly limit: Question['limit'];
  readonly response: RecordedResponse;
  readonly isVolatile: boolean;
  /** The permissions with which the token has got it. */
  terms: string | undefined;
  key?: string;
  confirmedMs: number;
  revision: number;
  hasChanged: boolean;
  hasEnded: boolean;
  hasWaited?: boolean;
}

interface RecordingsParts {
  readonly permits: TokenTopics;
  readonly clock: Clock;
  /** Keeps the permissions of a token current. */
  readonly follow: (secret: string) => void;
}

const RECORDINGS_MAX = 8_192;
const RECORDED_BYTES_MAX = 16 << 20;
/** A recording keeps this much besides its response: its request, its keys and the response's headers. */
const RECORDING_BYTES = 1_024;

const idOf = (secret: string, request: string): string => `${secret}\n${request}`;

/** A result that stays below its limit is complete, unless it was too large to be read, or is of a peer without a name. */
function withQuery(shown: Shown, { response: { query }, limit = 0 }: Pending): Shown {
  if (!query) return shown;
  const count = shown.members!.filter(([, id]) => id !== '').length;
  const isCut = limit > 0 && (count >= limit || shown.place === '/');
  return { ...shown, query: isCut || shown.services.length === 0 ? limitedKey(query) : query };
}

/** Responses on their way into the stored entries. Most are replaced before anybody needs them, so they are encoded late. */
export class Recordings {
  private readonly pending = new BoundedMap<string, Pending>({
    sizeMax: RECORDINGS_MAX,
    weightMax: RECORDED_BYTES_MAX,
    onEvict: (one) => this.copy(one),
  });

  constructor(
    private readonly entries: StoredEntries,
    private readonly parts: RecordingsParts,
  ) {}

  add({ secret, request, place, shows, limit }: Question, response: RecordedResponse): Recording {
    const { permits, clock, follow } = this.parts;
    const terms = permits.hasAcls ? permits.termsOf(secret) : '';
    const isVolatile = response.isVolatile === true && this.pending.get(idOf(secret, request))?.isVolatile !== false;
    const one: Pending = {
      secret,
      request,
      place,
      shows,
      limit,
      response,
      isVolatile,
      terms,
      confirmedMs: clock.wallMs(),
      revision: response.revision,
      hasChanged: true,
      hasEnded: false,
    };
    follow(secret);
    this.pending.set(idOf(secret, request), one, RECORDING_BYTES + (response.bytes ?? 0));
    return {
      changed: (revision) => void Object.assign(one, { revision, hasChanged: true, confirmedMs: clock.wallMs() }),
      end: () => void (one.hasEnded = true),
    };
  }

  has(secret: string, request: string): boolean {
    return this.pending.has(idOf(secret, request)) || this.entries.get(this.keyOf(secret, request)) !== undefined;
  }

  delete(secret: string, request: string): void {
    this.pending.delete(idOf(secret, request));
    this.entries.delete(this.keyOf(secret, request));
  }

  clear(): void {
    this.pending.clear();
  }

  /** Brings the entry of one response up to date. */
  settle(secret: string, request: string): void {
    const one = this.pending.get(idOf(secret, request));
    if (one?.hasChanged) this.copy(one);
  }

  /** Yields after each response. An open watch is as current as the feed. */
  *copyEach(heardMs: number, revision: number): Generator<void> {
    for (const [id, one] of this.pending) {
      if (!one.hasEnded) {
        this.parts.follow(one.secret);
        one.confirmedMs = Math.max(one.confirmedMs, heardMs);
        if (!one.place) one.revision = Math.max(one.revision, revision);
      }
      this.copy(one);
      // The token of a first request may not be resolved yet.
      if (one.hasEnded && (one.terms !== undefined || one.hasWaited)) this.pending.delete(id);
      one.hasWaited = true;
      yield;
    }
  }

  private keyOf(secret: string, request: string): string {
    return responseKey(secret, this.entries.get(tokenKey(secret))?.text ?? '', request);
  }

  private copy(one: Pending): void {
    const { secret, request, response, hasChanged, confirmedMs, revision } = one;
    const { rows } = response;
    one.terms ??= this.parts.permits.termsOf(secret);
    if (one.terms === undefined) return this.entries.delete(this.keyOf(secret, request));
    const key = (one.key ??= responseKey(secret, one.terms, request));
    const text = hasChanged ? response.encode() : this.entries.get(key)?.text;
    one.hasChanged = false;
    const show = rows && ((): Shown => withQuery(shownBy(rows(), one), one));
    if (one.isVolatile && text !== undefined) this.entries.putVolatile(key, text, confirmedMs, revision, show);
    else this.entries.put(key, text, confirmedMs, revision, show);
  }
}
