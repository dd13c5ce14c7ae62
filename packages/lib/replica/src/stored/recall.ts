import {
  AccessError,
  canReadTopicName,
  decodeTerms,
  may,
  toRead,
  unknownToken,
  UNLIMITED_GRANT,
  type Grant,
} from '@tribune/acl';
import type { Clock } from '@tribune/platform';
import { topicKey, type ReadTables } from '@tribune/state-store';
import { isDefaultTenant, type Tenant } from '@tribune/tenancy';
import type { AgeRule } from '../age-rule';
import { NewerAnswers } from './newer-answers';
import type { Permission } from './news';
import { markKey, placeMarkKey, type Question } from './question';
import { responseKey, tokenKey, type StoredEntries, type StoredEntry } from './stored-entries';
import { isPeer } from './values';

/** Something that was stored, and that a token may get now. */
export interface Recalled {
  /** A server's response, or rows that the caller must filter by the grant. */
  readonly value: string | ReadTables;
  readonly grant: Grant;
  /** The time since a server last confirmed it. */
  readonly ageMs: number;
  /** It may be used for this much longer. */
  readonly validMs: number;
}

export interface RecallParts {
  readonly entries: StoredEntries;
  readonly rule: AgeRule;
  readonly clock: Clock;
  readonly hasAcls: boolean;
  /** Returns whether a token that is not known may read everything. */
  readonly allowsUnknown: () => boolean;
}

interface Reader extends Pick<StoredEntry, 'text' | 'sinceMs'> {
  readonly grant: Grant;
  readonly ageMs: number;
  readonly expiresMs: number;
}

interface Candidate {
  readonly revision: number;
  readonly confirmedMs: number;
  /** Returns undefined if the agent may have given a newer answer about a part of it. */
  readonly read: () => Recalled['value'] | undefined;
}

const ANYBODY: Reader = { grant: UNLIMITED_GRANT, text: '', sinceMs: -Infinity, ageMs: 0, expiresMs: Infinity };

/** A token may read all of a peer's rows, or none. */
const permissionOf =
  ({ authorizer }: Grant, { place }: Question): Permission =>
  ({ node, service }) =>
    isPeer(place) || (may(authorizer, toRead.node(node!)) && (!service || may(authorizer, toRead.service(service))));

/** Finds the answer to a question among the entries of one cluster. */
export class Recall {
  private readonly newer: NewerAnswers;

  /** @param prefix what the keys of that cluster begin with */
  constructor(
    private readonly parts: RecallParts,
    private readonly prefix = '',
  ) {
    this.newer = new NewerAnswers(parts.entries, prefix);
  }

  /**
   * Returns the newer of the rows and the response, unless the agent has given a still newer answer. Throws an `AccessError` if the
   * token has expired, or `down_policy` refuses it.
   */
  newest(question: Question): Recalled | undefined {
    const reader = this.readerOf(question.secret);
    if (!reader) return undefined;
    const [found] = [this.rows(question, reader), this.response(question, reader)]
      .filter((one) => one !== undefined)
      .sort((a, b) => b.revision - a.revision || b.confirmedMs - a.confirmedMs);
    if (!found || this.hasGivenNewer(question, found.revision)) return undefined;
    const value = found.read();
    if (value === undefined) return undefined;
    const nowMs = this.parts.clock.wallMs();
    const ageMs = Math.max(0, nowMs - found.confirmedMs);
    const validMs = Math.min(this.parts.rule.remainingMs(ageMs, reader.ageMs), reader.expiresMs - nowMs);
    return { value, grant: reader.grant, ageMs, validMs };
  }

  /** Returns the tenant of a stored token, whether it may still read or not. */
  tenantOf(secret: string): Tenant | undefined {
    const entry = this.get(tokenKey(secret));
    return entry && decodeTerms(entry.text).tenant;
  }

  /** Returns the permissions of a stored token. Throws like {@link newest}. */
  grantOf(secret: string): Grant | undefined {
    const reader = this.readerOf(secret);
    return reader && reader !== ANYBODY ? { ...reader.grant, isCurrent: false } : undefined;
  }

  private get(key: string): StoredEntry | undefined {
    return this.parts.entries.get(this.prefix + key);
  }

  /** The index of another place can also fall, when that has been rebuilt. */
  private hasGivenNewer(question: Question, revision: number): boolean {
    const indexAt = (key: string): number => this.parts.entries.indexAt(this.prefix + key);
    const ofPlace = placeMarkKey(question);
    if (ofPlace && (indexAt(ofPlace) || revision) !== revision) return true;
    return question.topics.some((topic) => indexAt(markKey(topic, question.list)) > revision);
  }

  private rows(question: Question, { grant, sinceMs }: Reader): Candidate | undefined {
    const { topics, takesRows } = question;
    const keys = takesRows ? topics.map(topicKey) : [];
    const found = keys.flatMap((key) => this.get(key) ?? []);
    if (found.length === 0 || found.length < keys.length) return undefined;
    if (!topics.every((topic) => canReadTopicName(grant.authorizer, topic))) return undefined;
    const confirmedMs = Math.min(...found.map((entry) => entry.confirmedMs));
    // Rows from before the token can be those of a deleted tenant that had the name of its own.
    if (grant.tenant && !isDefaultTenant(grant.tenant) && confirmedMs < sinceMs) return undefined;
    const revision = Math.min(...found.map((entry) => entry.revision ?? 0));
    return { revision, confirmedMs, read: () => this.newer.rowsOf(question) };
  }

  private response(question: Question, reader: Reader): Candidate | undefined {
    const key = responseKey(question.secret, reader.text, question.request);
    const entry = question.isBlocking ? undefined : this.get(key);
    if (!entry) return undefined;
    const read = (): string | undefined =>
      this.newer.textOf(key, entry, question, permissionOf(reader.grant, question));
    return { revision: entry.revision ?? 0, confirmedMs: entry.confirmedMs, read };
  }

  private readerOf(secret: string): Reader | undefined {
    const { hasAcls, allowsUnknown, rule, clock } = this.parts;
    if (!hasAcls) return ANYBODY;
    const entry = this.get(tokenKey(secret));
    if (!entry) return allowsUnknown() ? ANYBODY : undefined;
    const { expiresMs, ...terms } = decodeTerms(entry.text);
    if (clock.wallMs() >= expiresMs) throw unknownToken();
    const ageMs = clock.wallMs() - entry.confirmedMs;
    rule.requireToken(ageMs);
    return { ...entry, grant: { ...terms, isCurrent: true }, ageMs, expiresMs };
  }
}

/** Returns undefined instead of throwing for a token that may read nothing any more. */
export function unlessRefused(recall: () => Recalled | undefined): Recalled | undefined {
  try {
    return recall();
  } catch (error) {
    if (error instanceof AccessError) return undefined;
    throw error;
  }
}
