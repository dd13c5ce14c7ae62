import { hash } from 'node:crypto';
import {
  canReadCatalog,
  canReadTopicName,
  canReadWhole,
  secretWithHash,
  UNLIMITED_GRANT,
  type Authorizer,
  type Grant,
} from '@tribune/acl';
import { INTENTION_TOPICS } from '@tribune/config-entry/stored-entries';
import { CERTIFICATE_ROOT } from '@tribune/model';
import { NO_ACLS, type FeedEvent, type FeedRequest, type Topic } from '@tribune/protocol';
import { hasStaged, serviceEntries, topicSnapshot, type Delta, type ReadTables, type View } from '@tribune/state-store';
import { checksWithCredentials } from './checks-with-credentials';
import type { FeedClient } from './feed-charge';
import type { Subscription } from './subscriptions';

/** What a server knows about the tokens of clients. */
export interface TokenSource {
  readonly defaultPolicy: string;
  readonly view: Pick<View, 'tables' | 'follow'>;
  /** Undefined for a token that does not exist. */
  grantOf(secret: string, isUse?: boolean): Grant | undefined;
  /** Whether a token's reads of a topic count for a rate limit, so that the server must see each of them. */
  countsReads(topic: Topic, grant: Grant): boolean;
}

/** Without ACLs, every token may read everything, and no rate limit applies to an agent's cache. */
export const WITHOUT_ACLS: Omit<TokenSource, 'view'> = {
  countsReads: () => false,
  defaultPolicy: NO_ACLS,
  grantOf: () => ({ ...UNLIMITED_GRANT, terms: () => NO_ACLS }),
};

interface FollowedToken extends FeedClient {
  /** The terms contain the text of every policy, so only their digest and length are kept. */
  readonly termsHash: string;
  readonly termsLength: number;
  readonly unwatch: () => void;
  grant: Grant;
}

const TOKENS_MAX = 1_024;
/** The agent keeps the terms of each token for an outage. Further tokens are left to the servers. */
const TERMS_BYTES_MAX = 16 << 20;
/** A larger catalog or key prefix is not copied to a client agent for a token. */
const ROWS_MAX = 10_000;
const VALUE_BYTES_MAX = 4 << 20;
/** Applications in the mesh need entries of these kinds to accept connections during an outage. */
const COPIED_KINDS: ReadonlySet<string> = new Set([CERTIFICATE_ROOT, ...INTENTION_TOPICS.map(({ of }) => of)]);

/**
 * The tokens of the clients of one agent. A token gets a topic whole or not at all: only with all rows can the agent give the
 * server's response, with its index and the header that tells of filtered rows.
 */
export class ClientTokens {
  private readonly tokens = new Map<number, FollowedToken>();
  /** The reads of these subscriptions count for a rate limit. */
  private readonly counted = new Set<number>();
  /** The agent has yet to learn whether the reads of these subscriptions count. */
  private readonly unreported = new Set<number>();
  private termsBytes = 0;

  constructor(
    private readonly source: TokenSource,
    /** Has the feed woken when the token changes, until the returned function is called. */
    private readonly watch: (secret: string) => () => void,
  ) {}

  get defaultPolicy(): string {
    return this.source.defaultPolicy;
  }

  follow({ id, secret, node, address }: FeedRequest & { kind: 'token' }): FeedEvent {
    const hasRoom = this.tokens.size < TOKENS_MAX && this.termsBytes < TERMS_BYTES_MAX;
    const grant = hasRoom ? this.source.grantOf(secret) : undefined;
    const terms = grant?.terms?.();
    if (!grant || terms === undefined) return { kind: 'refused', id };
    const place = { node, address };
    grant.usedFrom?.(place);
    const unwatch = this.watch(secret);
    this.tokens.set(id, { secret, place, termsHash: hashOf(terms), termsLength: terms.length, grant, unwatch });
    this.termsBytes += terms.length;
    return { kind: 'granted', id, terms };
  }

  /** Returns whether a token that the agent has stored is unchanged. That is no use of the token. */
  confirms({ secretHash, termsHash }: FeedRequest & { kind: 'review' }): boolean {
    const secret = secretWithHash(this.source.view.tables, secretHash);
    if (secret === undefined) return false;
    const terms = this.source.grantOf(secret, false)?.terms?.();
    // A server that cannot check tokens yet must not cost the agent its answers.
    return terms === undefined || hashOf(terms) === termsHash;
  }

  clientOf(id: number | undefined): FeedClient | undefined {
    return id === undefined ? undefined : this.tokens.get(id);
  }

  /** False if the id is not that of a token. */
  drop(id: number): boolean {
    this.counted.delete(id);
    this.unreported.delete(id);
    const token = this.tokens.get(id);
    token?.unwatch();
    this.termsBytes -= token?.termsLength ?? 0;
    return this.tokens.delete(id);
  }

  dropAll(): void {
    for (const id of this.tokens.keys()) this.drop(id);
  }

  /** Returns the tokens that must be resolved again. The others count as used. */
  outdated(): readonly number[] {
    const ids: number[] = [];
    for (const [id, token] of this.tokens) if (!isCurrent(token)) ids.push(id);
    return ids;
  }

  /** Returns whether a token has been deleted, has expired or has other permissions. */
  hasChanged(id: number): boolean {
    const token = this.tokens.get(id);
    return token !== undefined && !this.isUnchanged(token);
  }

  /** Returns whether the agent may cache the topic with its current rows. */
  admits(subscription: Subscription): boolean {
    const { tokenId, topic } = subscription;
    const { tables } = this.source.view;
    if (tokenId === undefined) return this.defaultPolicy === NO_ACLS && fitsCache(tables, topic);
    const token = this.tokens.get(tokenId);
    if (!token || !this.isUnchanged(token) || !this.review(subscription)) return false;
    if (!isForTokens(topic) || !fitsCache(tables, topic)) return false;
    const { authorizer } = token.grant;
    return (
      canReadTopicName(authorizer, topic) && readsAll(authorizer, rowsToCheck(authorizer, this.source.view, topic))
    );
  }

  mayRead(id: number, deltas: readonly Delta[]): boolean {
    const token = this.tokens.get(id);
    return token !== undefined && this.isUnchanged(token) && readsAll(token.grant.authorizer, deltas);
  }

  /** Notes whether the reads of a subscription count for a rate limit, and returns whether the agent may keep it. */
  review({ id, tokenId, topic }: Subscription): boolean {
    const token = tokenId === undefined ? undefined : this.tokens.get(tokenId);
    if (!token || this.defaultPolicy === NO_ACLS) return true;
    const isCounted = this.source.countsReads(topic, token.grant);
    if (isCounted !== this.counted.has(id)) this.unreported.add(id);
    if (isCounted) this.counted.add(id);
    else this.counted.delete(id);
    // Only a server can choose the tokens that get a canary value.
    return topic.kind !== 'kvPrefix' || !hasStaged(this.source.view.tables, topic.prefix);
  }

  get hasReport(): boolean {
    return this.unreported.size > 0;
  }

  /** Returns the subscriptions whose reads have begun or ceased to count since the last call. */
  takeReport(): { readonly countedIds: readonly number[]; readonly uncountedIds: readonly number[] } {
    const ids = [...this.unreported];
    this.unreported.clear();
    return {
      countedIds: ids.filter((id) => this.counted.has(id)),
      uncountedIds: ids.filter((id) => !this.counted.has(id)),
    };
  }

  private isUnchanged(token: FollowedToken): boolean {
    if (isCurrent(token)) return true;
    const grant = this.source.grantOf(token.secret);
    if (grant?.authorizer.id !== token.grant.authorizer.id) return false;
    const terms = grant.terms?.();
    if (terms === undefined || hashOf(terms) !== token.termsHash) return false;
    token.grant = grant;
    if (grant.lacksPlace) grant.usedFrom?.(token.place);
    return true;
  }
}

const hashOf = (terms: string): string => hash('sha256', terms, 'base64url');

/** The question counts as a use of the token. */
function isCurrent({ grant, place }: FollowedToken): boolean {
  if (!grant.isCurrent) return false;
  if (grant.lacksPlace) grant.usedFrom?.(place);
  return true;
}

/** Many tokens may read all nodes and services. Listing a service's instances for them would slow down every reconnection. */
function rowsToCheck(authorizer: Authorizer, view: TokenSource['view'], topic: Topic): Iterable<Delta> {
  if (topic.kind !== 'service' || !readsCatalog(authorizer)) return topicSnapshot(view.tables, topic);
  if (authorizer.isUnlimited) return [];
  return [...serviceEntries(view.tables, topic.service), ...checksWithCredentials(view, topic.service)];
}

const catalogReaders = new WeakMap<Authorizer, boolean>();

function readsCatalog(authorizer: Authorizer): boolean {
  if (!catalogReaders.has(authorizer)) catalogReaders.set(authorizer, canReadCatalog(authorizer));
  return catalogReaders.get(authorizer)!;
}

function readsAll(authorizer: Authorizer, deltas: Iterable<Delta>): boolean {
  if (authorizer.isUnlimited) return true;
  for (const delta of deltas) if (!canReadWhole(authorizer, delta)) return false;
  return true;
}

const isForTokens = (topic: Topic): boolean =>
  topic.kind === 'entries' ? COPIED_KINDS.has(topic.of) : topic.kind !== 'sessions' && topic.kind !== 'settings';

function fitsCache({ nodes, services, checks, kv, entries, sessions }: ReadTables, topic: Topic): boolean {
  if (topic.kind === 'catalog') return nodes.size + services.size + checks.size <= ROWS_MAX;
  if (topic.kind === 'entries') return isSmall(entries.ofKind(topic.of));
  if (topic.kind === 'sessions') return sessions.size <= ROWS_MAX;
  if (topic.kind !== 'kvPrefix') return topic.kind !== 'all';
  let rows = 0;
  let bytes = 0;
  const fits = (): boolean => rows <= ROWS_MAX && bytes <= VALUE_BYTES_MAX;
  kv.eachWithPrefix(topic.prefix, ({ value }) => {
    rows++;
    bytes += value.length;
    return fits();
  });
  return fits();
}

const isSmall = (rows: readonly { readonly value: string }[]): boolean =>
  rows.length <= ROWS_MAX && rows.reduce((bytes, { value }) => bytes + value.length, 0) <= VALUE_BYTES_MAX;
