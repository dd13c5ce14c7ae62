import { canReadTopicName, decodeTerms, forbidden, unknownToken, UNLIMITED_GRANT, type Grant } from '@tribune/acl';
import { BoundedMap, type Clock } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { topicKey, type ReadTables } from '@tribune/state-store';
import { isDefaultTenant, type Tenant } from '@tribune/tenancy';
import type { Outage } from './outage';
import type { AnswerRecorder, Recording } from './recorder';
import { responseKey, tokenKey, type StoredEntries, type StoredEntry } from './stored-entries';
import { decodeTopics } from './stored-rows';

/** What applies to tokens while no server can confirm them. */
export interface DownPolicy {
  /** A known token keeps its permissions for this long. */
  readonly offlineMs: number;
  /** A token that is not known may read everything. */
  readonly allowsUnknown: boolean;
}

/** Something that was stored, and that a token may get now. */
export interface Recalled<T> {
  readonly value: T;
  readonly grant: Grant;
  /** The time since a server last confirmed it. */
  readonly ageMs: number;
  /** It may be used for this much longer. */
  readonly validMs: number;
}

export interface StoredAnswersParts {
  readonly entries: StoredEntries;
  readonly recorder: AnswerRecorder;
  readonly outage: Outage;
  readonly clock: Clock;
  readonly ageMsMax: number;
  /** Undefined without ACLs. */
  readonly downPolicy: DownPolicy | undefined;
}

interface Reader extends Pick<StoredEntry, 'text' | 'sinceMs'> {
  readonly grant: Grant;
  readonly untilMs: number;
}

const DECODED_MAX = 256;
const DECODED_BYTES_MAX = 8 << 20;

const ANYBODY: Reader = { grant: UNLIMITED_GRANT, text: '', sinceMs: -Infinity, untilMs: Infinity };

/**
 * What a client agent has stored for the time when no server responds: the rows of the discovery topics that it has had, the
 * servers' responses to other discovery requests, and the permissions of the tokens that asked.
 */
export class StoredAnswers {
  readonly outage: Outage;
  private readonly decoded = new BoundedMap<string, { readonly texts: readonly string[]; readonly tables: ReadTables }>(
    {
      sizeMax: DECODED_MAX,
      weightMax: DECODED_BYTES_MAX,
    },
  );

  constructor(private readonly parts: StoredAnswersParts) {
    this.outage = parts.outage;
  }

  /** Resolves when the file has been read. */
  get loaded(): Promise<void> {
    return this.parts.recorder.loaded;
  }

  /** Resolves with true if no server responds, and with false if one does. */
  async areNeeded(): Promise<boolean> {
    await this.loaded;
    return this.outage.confirm();
  }

  /** Returns whether the replica has the rows of these topics. */
  areInView(topics: readonly Topic[]): boolean {
    return topics.every((topic) => this.parts.recorder.isShown(topic));
  }

  /**
   * Stores a server's response to a token. `encode` is called later, and again after each change, until the recording ends.
   * `bytes` is the memory that only it keeps alive until then.
   */
  record(secret: string, request: string, encode: () => string, bytes = 0): Recording {
    return this.parts.recorder.record(secret, request, encode, bytes);
  }

  /** Returns whether a response to this request is stored, which an empty one must then replace. */
  hasResponse(secret: string, request: string): boolean {
    const { entries } = this.parts;
    return entries.get(responseKey(secret, entries.get(tokenKey(secret))?.text ?? '', request)) !== undefined;
  }

  /** Returns the tenant of a stored token, whether it may still read or not. */
  tenantOf(secret: string): Tenant | undefined {
    const entry = this.parts.entries.get(tokenKey(secret));
    return entry && decodeTerms(entry.text).tenant;
  }

  /** The caller must filter the rows by the grant. Throws an `AccessError` if the token has expired, or `down_policy` refuses it. */
  rows(secret: string, topics: readonly Topic[]): Recalled<ReadTables> | undefined {
    const reader = this.readerOf(secret);
    const keys = topics.map(topicKey);
    const found = keys.flatMap((key) => this.parts.entries.get(key) ?? []);
    if (!reader || found.length === 0 || found.length < keys.length) return undefined;
    if (!topics.every((topic) => canReadTopicName(reader.grant.authorizer, topic))) return undefined;
    const confirmedMs = Math.min(...found.map((entry) => entry.confirmedMs));
    // Rows from before the token can be those of a deleted tenant that had the name of its own.
    const { tenant } = reader.grant;
    if (tenant && !isDefaultTenant(tenant) && confirmedMs < reader.sinceMs) return undefined;
    const texts = found.map(({ text }) => text);
    return this.recalled(this.tablesOf(JSON.stringify(keys), texts), confirmedMs, reader);
  }

  /** Returns what {@link record} has stored. Throws like {@link rows}. */
  response(secret: string, request: string): Recalled<string> | undefined {
    const reader = this.readerOf(secret);
    const entry = reader && this.parts.entries.get(responseKey(secret, reader.text, request));
    return entry && this.recalled(entry.text, entry.confirmedMs, reader);
  }

  private recalled<T>(value: T, confirmedMs: number, { grant, untilMs }: Reader): Recalled<T> {
    const nowMs = this.parts.clock.wallMs();
    const validMs = Math.min(untilMs, confirmedMs + this.parts.ageMsMax) - nowMs;
    return { value, grant, ageMs: Math.max(0, nowMs - confirmedMs), validMs };
  }

  private readerOf(secret: string): Reader | undefined {
    const { entries, downPolicy, clock, ageMsMax } = this.parts;
    if (!downPolicy) return ANYBODY;
    const entry = entries.get(tokenKey(secret));
    if (!entry) return downPolicy.allowsUnknown ? ANYBODY : undefined;
    const { expiresMs, ...terms } = decodeTerms(entry.text);
    const knownUntilMs = entry.confirmedMs + Math.min(downPolicy.offlineMs, ageMsMax);
    if (clock.wallMs() >= expiresMs) throw unknownToken();
    if (clock.wallMs() >= knownUntilMs) throw forbidden('no server can confirm the token, and down_policy is deny');
    return { ...entry, grant: { ...terms, isCurrent: true }, untilMs: Math.min(expiresMs, knownUntilMs) };
  }

  private tablesOf(key: string, texts: readonly string[]): ReadTables {
    const known = this.decoded.use(key);
    if (known?.texts.every((text, at) => text === texts[at])) return known.tables;
    const tables = decodeTopics(texts);
    const bytes = texts.reduce((sum, { length }) => sum + length, 0);
    this.decoded.set(key, { texts, tables }, bytes);
    return tables;
  }
}
