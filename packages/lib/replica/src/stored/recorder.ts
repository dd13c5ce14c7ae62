import type { Clock, Logger, Timer } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { hasTenants, topicKey, type Replica } from '@tribune/state-store';
import { displayName, type StoredName } from '@tribune/tenancy';
import { isOfToken } from '../subscription-ids';
import type { Applicant } from '../tokens/permits';
import type { TokenTopics } from '../tokens/token-topics';
import { Listings } from './listings';
import { markKey, type Question } from './question';
import { Recordings } from './recordings';
import { shownBy } from './shown';
import { FORMER, tokenKey, type EntryOptions, type StoredEntries } from './stored-entries';
import { encodeTopic, isDiscoveryTopic, isVacant, rowsIn } from './stored-rows';
import type { Succession } from './succession';
import { TokenReview } from './token-review';

export interface RecorderOptions extends Pick<EntryOptions, 'file'> {
  /** These services are stored even if nobody asks for them. */
  readonly services: readonly StoredName[];
  readonly node: string;
  /** The first of these tokens reads those services. The permissions of all are stored with them. */
  readonly tokens: () => readonly [string, ...string[]];
  /** Whether the servers check tokens that this agent would not, so that it must store nothing. */
  readonly isUnchecked: () => boolean;
}

export interface RecorderParts {
  readonly replica: Replica;
  readonly permits: TokenTopics;
  readonly succession: Succession;
  readonly clock: Clock;
  readonly logger: Logger;
}

const INTERVAL_MS = 5_000;
/** A request takes several turns of the event loop, and waits this long in each while a copy is made. */
const TURN_BUDGET_MS = 1;

/** Copies what a client agent knows about discovery into its stored entries: every few seconds, when it loses its feed, and at its stop. */
export class AnswerRecorder {
  loaded: Promise<void> = Promise.resolve();
  private work: Promise<void> = Promise.resolve();
  private timer: Timer | undefined;
  /** When the feed last made progress, on the wall clock. */
  private heardMs: number | undefined;
  private isConnected = false;
  /** The named services were requested from the current server a whole interval ago. */
  private hasAsked = false;
  /** For each topic, the subscription and the version of it that were copied. */
  private readonly copied = new Map<string, string>();
  readonly responses: Recordings;
  readonly listings: Listings;
  private readonly review: TokenReview | undefined;
  private readonly problems = new Map<StoredName, string | undefined>();

  constructor(
    private readonly entries: StoredEntries,
    private readonly options: RecorderOptions,
    private readonly parts: RecorderParts,
  ) {
    const follow = (secret: string): void =>
      void (this.isConnected && parts.permits.get(this.applicant(secret), undefined, 'held'));
    this.responses = new Recordings(entries, { ...parts, follow });
    this.listings = new Listings(entries, parts.clock);
    this.review = parts.permits.hasAcls ? new TokenReview(entries, parts.permits, parts.clock) : undefined;
  }

  start(): void {
    this.loaded = this.work = this.entries.load();
    this.schedule();
  }

  /** The feed must have ended. */
  async stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    await this.flush(true);
  }

  progressed(): void {
    this.heardMs = this.parts.clock.wallMs();
    if (this.isConnected) return;
    this.isConnected = true;
    this.hasAsked = false;
    this.keepNamed(false);
  }

  /** The entries are complete when this returns, because they may be needed at once. */
  lost(): void {
    if (!this.isConnected) return;
    this.isConnected = false;
    Array.from(this.copyEach());
    void this.flush(true);
  }

  /** What the replica shows now is from before a change of the cluster, and must not be stored for the new one. */
  reset(): void {
    this.heardMs = undefined;
    this.copied.clear();
    this.responses.clear();
    this.listings.clear();
  }

  /** Stores the last rows of a subscription that ends. */
  dropping(id: number, topic: Topic): void {
    if (!this.isStored(id, topic)) return;
    this.copyTopic(id, topic);
    this.copied.delete(topicKey(topic));
  }

  /** The server has refused a token, because it was changed or deleted. If this cluster knew it, that ends its former answers, too. */
  forget(secret: string): void {
    const key = tokenKey(secret);
    const isKnown = this.entries.get(key) !== undefined || this.parts.permits.termsOf(secret) !== undefined;
    // The terms of the anonymous token also change when an operator only prepares the cluster.
    if (isKnown && secret !== '') this.entries.delete(FORMER + key);
    this.entries.delete(key);
  }

  /** Brings the entries for one question up to date, apart from its rows. */
  settle({ secret, request }: Question): void {
    const terms = this.parts.permits.termsOf(secret);
    if (terms !== undefined && this.heardMs !== undefined) this.entries.put(tokenKey(secret), terms, this.heardMs);
    this.responses.settle(secret, request);
    if (!this.isConnected) this.listings.copy();
  }

  /** Returns whether the stored rows of a topic follow the replica. */
  follows(topic: Topic): boolean {
    return this.copied.has(topicKey(topic));
  }

  refused(id: number): void {
    this.review?.refused(id);
  }

  private schedule(): void {
    this.timer = this.parts.clock.setTimer(INTERVAL_MS, () => {
      if (this.isConnected) this.keepNamed(this.hasAsked);
      this.hasAsked = true;
      this.review?.step();
      void this.flush(false).then(() => this.timer && this.schedule());
    });
  }

  private flush(isUrgent: boolean): Promise<void> {
    return (this.work = this.work.then(async () => {
      if (this.isConnected) await this.copy();
      await this.entries.save(isUrgent);
    }));
  }

  private async copy(): Promise<void> {
    const { clock } = this.parts;
    let turnEndsMs = clock.monotonicMs() + TURN_BUDGET_MS;
    for (const _ of this.copyEach()) {
      if (clock.monotonicMs() < turnEndsMs) continue;
      await new Promise(setImmediate);
      turnEndsMs = clock.monotonicMs() + TURN_BUDGET_MS;
    }
  }

  /** Yields after each topic and each response. */
  private *copyEach(): Generator<void> {
    const { replica, permits, succession } = this.parts;
    const { heardMs } = this;
    if (heardMs === undefined || this.options.isUnchecked()) return;
    succession.confirm(heardMs, hasTenants(replica.view.tables));
    for (const [secret, terms] of permits.granted()) this.entries.put(tokenKey(secret), terms, heardMs);
    const seen = new Set<string>();
    for (const { id, topic } of replica.shownTopics()) {
      if (!this.isStored(id, topic) || seen.has(topicKey(topic))) continue;
      seen.add(topicKey(topic));
      yield this.copyTopic(id, topic);
    }
    yield* this.responses.copyEach(heardMs, replica.revision);
    this.listings.copy();
  }

  /** With ACLs, the agent's own subscriptions lack the rows that its own token may not read. */
  private isStored(id: number, topic: Topic): boolean {
    const { replica } = this.parts;
    return this.options.file !== undefined && isDiscoveryTopic(topic) && isOfToken(id) && replica.isReady(id);
  }

  private copyTopic(id: number, topic: Topic): void {
    const { entries, heardMs } = this;
    if (heardMs === undefined || this.options.isUnchecked()) return;
    const { replica } = this.parts;
    const [key, version] = [topicKey(topic), `${id}.${replica.versionOf(id)}`];
    const isSame = this.copied.get(key) === version;
    const text = isSame ? entries.get(key)?.text : this.encode(topic);
    this.copied.set(key, version);
    entries.put(key, text, heardMs, replica.revision, () => shownBy(rowsIn(replica.view.tables, [topic])));
    // Rows that are too many to store still outdate the stored responses.
    if (!isSame && text === undefined && entries.get(markKey(topic)))
      entries.put(markKey(topic), String(replica.revision), heardMs);
  }

  /** Clients choose the names that do not exist, so such a topic only replaces what stored answers show of it. */
  private encode(topic: Topic): string | undefined {
    const { replica, succession } = this.parts;
    const { tables } = replica.view;
    const isNamed =
      topic.kind === 'service' && this.options.services.includes(topic.service) && !succession.awaitsRestore;
    const replaces = [topicKey(topic), markKey(topic)].some((key) => this.entries.get(key));
    return isNamed || replaces || !isVacant(tables, topic) || this.entries.shows(topic)
      ? encodeTopic(tables, topic)
      : undefined;
  }

  private keepNamed(reports: boolean): void {
    const { services, tokens } = this.options;
    const { permits } = this.parts;
    if (services.length === 0) return;
    const [reader, ...others] = tokens();
    for (const secret of others) void permits.get(this.applicant(secret), undefined, 'cached');
    for (const service of services) {
      const topic = { kind: 'service', service } as const;
      if (reports) this.report(service, this.problemOf(topic));
      void permits.get(this.applicant(reader), topic, 'cached');
    }
  }

  private problemOf(topic: Topic): string | undefined {
    const { replica, permits } = this.parts;
    if (this.options.isUnchecked()) return 'the servers have ACLs, and this agent lacks acl.enabled';
    if (replica.shows(topic)) return isVacant(replica.view.tables, topic) ? 'it has no instances' : undefined;
    return permits.hasAcls
      ? 'the DNS token may not read all of its instances, their nodes and their proxies'
      : 'the cache has no room for it';
  }

  private report(service: StoredName, reason: string | undefined): void {
    if (reason !== undefined && reason !== this.problems.get(service))
      this.parts.logger.warn('nothing is stored for a named service', { service: displayName(service), reason });
    this.problems.set(service, reason);
  }

  applicant(token: string): Applicant {
    return { token, origin: { node: this.options.node, address: '' } };
  }
}
