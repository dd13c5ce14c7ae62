import { BoundedMap, type Clock, type Logger, type Timer } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { topicKey, type Replica } from '@tribune/state-store';
import { displayName, type StoredName } from '@tribune/tenancy';
import { isOfToken, type Applicant, type TokenTopics } from '../tokens/token-topics';
import { responseKey, tokenKey, type StoredEntries } from './stored-entries';
import { encodeTopic, isDiscoveryTopic, isVacant } from './stored-rows';
import { TokenReview } from './token-review';

export interface RecorderOptions {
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
  /** Undefined without ACLs. */
  readonly permits: TokenTopics | undefined;
  /** Subscribes to a topic without ACLs, or marks it as used. */
  readonly use: (topic: Topic) => void;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** A response that is being stored. */
export interface Recording {
  changed(): void;
  end(): void;
}

interface Response {
  readonly secret: string;
  readonly request: string;
  readonly encode: () => string;
  /** The permissions with which the token has got it. */
  terms: string | undefined;
  key?: string;
  hasChanged: boolean;
  hasEnded: boolean;
}

const INTERVAL_MS = 5_000;
const TURN_BUDGET_MS = 5;
const RECORDINGS_MAX = 8_192;
const RECORDED_BYTES_MAX = 16 << 20;

/** Copies what a client agent knows about discovery into its stored entries: every few seconds, when it loses its feed, and at its stop. */
export class AnswerRecorder {
  loaded: Promise<void> = Promise.resolve();
  private work: Promise<void> = Promise.resolve();
  private timer: Timer | undefined;
  /** When the feed last made progress, on the wall clock. Undefined if everything until then has been copied. */
  private heardMs: number | undefined;
  private isConnected = false;
  /** The named services were requested from the current server a whole interval ago. */
  private hasAsked = false;
  /** For each topic, the subscription and the version of it that were copied. */
  private copied = new Map<string, string>();
  private readonly responses = new BoundedMap<string, Response>({
    sizeMax: RECORDINGS_MAX,
    weightMax: RECORDED_BYTES_MAX,
  });
  private readonly review: TokenReview | undefined;
  private readonly problems = new Map<StoredName, string | undefined>();

  constructor(
    private readonly entries: StoredEntries,
    private readonly options: RecorderOptions,
    private readonly parts: RecorderParts,
  ) {
    this.review = parts.permits && new TokenReview(entries, parts.permits, parts.clock);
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

  lost(): void {
    if (this.isConnected) void this.flush(true);
    this.isConnected = false;
  }

  /** The server has refused a token, because it was changed or deleted. */
  forget(secret: string): void {
    this.work = this.work.then(() => this.entries.delete(tokenKey(secret)));
  }

  refused(id: number): void {
    this.review?.refused(id);
  }

  isShown(topic: Topic): boolean {
    return this.parts.replica.shows(topic);
  }

  record(secret: string, request: string, encode: () => string, bytes: number): Recording {
    const { permits } = this.parts;
    const terms = permits ? permits.termsOf(secret) : '';
    const response: Response = { secret, request, encode, terms, hasChanged: true, hasEnded: false };
    if (this.isConnected) void permits?.get(this.applicant(secret), undefined, 'held');
    this.responses.set(`${secret}\n${request}`, response, bytes);
    return { changed: () => void (response.hasChanged = true), end: () => void (response.hasEnded = true) };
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
      const { heardMs } = this;
      this.heardMs = undefined;
      if (heardMs !== undefined && !this.options.isUnchecked()) await this.copy(heardMs);
      await this.entries.save(isUrgent);
    }));
  }

  private async copy(heardMs: number): Promise<void> {
    const { clock, permits } = this.parts;
    for (const [secret, terms] of permits?.granted() ?? []) this.entries.put(tokenKey(secret), terms, heardMs);
    let turnEndsMs = clock.monotonicMs() + TURN_BUDGET_MS;
    for (const _ of this.copyEach(heardMs)) {
      if (clock.monotonicMs() < turnEndsMs) continue;
      await new Promise(setImmediate);
      turnEndsMs = clock.monotonicMs() + TURN_BUDGET_MS;
    }
  }

  /** Yields after each topic and each response. */
  private *copyEach(heardMs: number): Generator<void> {
    const { replica, permits } = this.parts;
    const before = this.copied;
    this.copied = new Map();
    for (const { id, topic, version } of replica.shownTopics()) {
      const key = topicKey(topic);
      // With ACLs, the agent's own subscriptions lack the rows that its own token may not read.
      if (!isDiscoveryTopic(topic) || (permits && !isOfToken(id)) || this.copied.has(key)) continue;
      this.copied.set(key, `${id}.${version}`);
      const isSame = before.get(key) === this.copied.get(key);
      yield this.entries.put(key, isSame ? this.entries.get(key)?.text : this.encode(topic), heardMs);
    }
    for (const [id, response] of this.responses) {
      if (response.hasEnded) this.responses.delete(id);
      yield this.copyResponse(response, heardMs);
    }
  }

  /** Clients choose the names that do not exist, so such a topic only replaces one that was stored. */
  private encode(topic: Topic): string | undefined {
    const { tables } = this.parts.replica.view;
    const isNamed = topic.kind === 'service' && this.options.services.includes(topic.service);
    const isWanted = isNamed || this.entries.get(topicKey(topic)) !== undefined || !isVacant(tables, topic);
    return isWanted ? encodeTopic(tables, topic) : undefined;
  }

  private copyResponse(response: Response, heardMs: number): void {
    const { secret, request, encode, hasChanged } = response;
    const { permits } = this.parts;
    // An open watch keeps its token, whose permissions would otherwise grow old.
    if (this.isConnected && !response.hasEnded) void permits?.get(this.applicant(secret), undefined, 'held');
    response.terms ??= permits?.termsOf(secret);
    if (response.terms === undefined) return;
    const key = (response.key ??= responseKey(secret, response.terms, request));
    response.hasChanged = false;
    this.entries.put(key, hasChanged ? encode() : this.entries.get(key)?.text, heardMs);
  }

  private keepNamed(reports: boolean): void {
    const { services, tokens } = this.options;
    const { permits, use } = this.parts;
    if (services.length === 0) return;
    const [reader, ...others] = tokens();
    for (const secret of others) void permits?.get(this.applicant(secret), undefined, 'cached');
    for (const service of services) {
      const topic = { kind: 'service', service } as const;
      if (reports) this.report(service, this.problemOf(topic));
      if (permits) void permits.get(this.applicant(reader), topic, 'cached');
      else use(topic);
    }
  }

  private problemOf(topic: Topic): string | undefined {
    const { replica, permits } = this.parts;
    if (this.options.isUnchecked()) return 'the servers have ACLs, and this agent lacks acl.enabled';
    if (replica.shows(topic)) return isVacant(replica.view.tables, topic) ? 'it has no instances' : undefined;
    return permits && 'the DNS token may not read all of its instances, their nodes and their proxies';
  }

  private report(service: StoredName, reason: string | undefined): void {
    if (reason !== undefined && reason !== this.problems.get(service))
      this.parts.logger.warn('nothing is stored for a named service', { service: displayName(service), reason });
    this.problems.set(service, reason);
  }

  private applicant(token: string): Applicant {
    return { token, origin: { node: this.options.node, address: '' } };
  }
}
