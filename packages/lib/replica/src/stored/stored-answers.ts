import { ANONYMOUS_SECRET, type Grant } from '@tribune/acl';
import type { Timer } from '@tribune/platform';
import type { LinkState, Topic, Ways } from '@tribune/protocol';
import { topicKey, type View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import type { StoredAnswersOptions } from './options';
import type { Applicant } from '../tokens/permits';
import type { AgeRule } from '../age-rule';
import { FormerAnswers } from './former-answers';
import { Outage, type Reconnection } from './outage';
import { OutageRule, type Store } from './outage-rule';
import { markKey, placeMarkKey, type Question } from './question';
import { Recall, unlessRefused, type Recalled } from './recall';
import { AnswerRecorder, type RecorderParts } from './recorder';
import type { RecordedResponse, Recording } from './recordings';
import { StoredEntries } from './stored-entries';
import { Succession } from './succession';

export interface StoredAnswersParts extends Omit<RecorderParts, 'succession'>, Reconnection {
  readonly view: View;
  readonly rule: AgeRule;
  readonly linkState: LinkState;
  readonly ways: Ways | undefined;
}

/** An answer that a client gets, and that no stored rows can repeat. */
export interface GivenResponse extends Partial<Omit<RecordedResponse, 'isVolatile' | 'query'>> {
  /** The index that it reports. */
  readonly index: number;
  readonly isEmpty: boolean;
  /** The server has not said that it hides anything from the token. */
  readonly isWhole?: boolean;
}

/**
 * What a client agent has for the time when no server responds: the rows of the discovery topics that it has had, the servers'
 * responses to other requests, and the permissions of the tokens that asked.
 */
export class StoredAnswers implements Store {
  readonly outage: Outage;
  readonly rule: OutageRule;
  readonly recorder: AnswerRecorder;
  /** If false, only the responses to `?cached` requests are kept. */
  readonly hasDiscovery: boolean;
  private readonly entries: StoredEntries;
  private readonly succession: Succession;
  private readonly current: Recall;
  private readonly formerAnswers: FormerAnswers;
  private readonly listeners = new Set<() => void>();
  private expiry: Timer | undefined;

  constructor(
    private readonly options: StoredAnswersOptions,
    private readonly parts: StoredAnswersParts,
  ) {
    const entries = (this.entries = new StoredEntries(options, parts));
    const succession = (this.succession = new Succession(entries, parts));
    const outage = (this.outage = new Outage(parts.linkState, parts.clock, parts));
    const allowsUnknown = (): boolean => options.allowsUnknown && outage.isSuspected;
    const reading = { ...parts, entries, hasAcls: this.hasAcls, allowsUnknown };
    const applicant = (secret: string): Applicant => this.recorder.applicant(secret);
    this.hasDiscovery = options.file !== undefined;
    this.recorder = new AnswerRecorder(entries, options, { ...parts, succession });
    this.rule = new OutageRule(this, parts.clock);
    this.current = new Recall(reading);
    this.formerAnswers = new FormerAnswers({ ...reading, outage, current: this.current, applicant });
  }

  /** The answers of the cluster before this one, while this one awaits its restore. */
  get former(): FormerAnswers | undefined {
    return this.hasDiscovery && this.succession.awaitsRestore ? this.formerAnswers : undefined;
  }

  get hasAcls(): boolean {
    return this.parts.permits.hasAcls;
  }

  get hadTenants(): boolean {
    return this.hasDiscovery && this.succession.hadTenants;
  }

  /** The agent has had a server with a state, in this run or an earlier one. */
  get hasHadState(): boolean {
    return this.revision > 0 || this.entries.size > 0;
  }

  /** A response that a server gives from now on includes this revision. */
  get revision(): number {
    return this.parts.view.revision;
  }

  /** What the replica and open watches have is still young enough for discovery. */
  get isLiveUsable(): boolean {
    return !this.outage.isSuspected || this.parts.rule.remainingMs(this.parts.view.disconnectedMs) > 0;
  }

  hasRows(topic: Topic): boolean {
    return this.entries.get(topicKey(topic)) !== undefined;
  }

  /** Calls the listener when open watches must begin again: in another cluster, and when they have grown too old. */
  follow(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  get loaded(): Promise<void> {
    return this.recorder.loaded;
  }

  /** Returns the newest answer. Throws an `AccessError` if the token has expired, or `down_policy` refuses it. */
  recall(question: Question): Recalled | undefined {
    const found = this.newest(question);
    if (found && this.parts.ways) this.parts.ways.stored.count++;
    return found;
  }

  /** The same without throwing. */
  peek(question: Question): Recalled | undefined {
    return unlessRefused(() => this.newest(question));
  }

  /** Returns the tenant of a token that no server can tell. */
  async tenantOf(secret: string): Promise<Tenant | undefined> {
    await this.recorder.loaded;
    return (this.outage.isSuspected ? this.current.tenantOf(secret) : undefined) ?? this.former?.tenantOf(secret);
  }

  /** Returns the last permissions of a token that no server has reported as changed. Throws like {@link recall}. */
  grantOf(secret: string): Grant | undefined {
    return this.current.grantOf(secret);
  }

  /** Keeps the permissions of a client current that relies on `?cached`. Throws like {@link recall}. */
  keepToken(client: Applicant): void {
    void this.parts.permits.get(client, undefined, 'cached');
  }

  record(question: Question, response: RecordedResponse): Recording | undefined {
    return this.options.isUnchecked() ? undefined : this.recorder.responses.add(question, response);
  }

  hasResponse({ secret, request }: Question): boolean {
    return this.recorder.responses.has(secret, request);
  }

  /** The subject of the question no longer exists. */
  dropResponse({ secret, request }: Question): void {
    this.recorder.responses.delete(secret, request);
  }

  /** Takes a response. Without `encode`, it cannot be stored, and only outdates the earlier ones. */
  keep(question: Question, { index, isEmpty, encode, revision = 0, bytes, rows, isWhole }: GivenResponse): void {
    // The anonymous token is not told that something is hidden from it.
    const lacksNothing = isWhole && !(this.hasAcls && ['', ANONYMOUS_SECRET].includes(question.secret));
    const query = lacksNothing ? question.query : undefined;
    if (lacksNothing) this.noteListing(question, index);
    if (!encode) this.dropResponse(question);
    if (isEmpty && this.former?.peek(question)) return;
    if (!isEmpty) this.former?.end(question);
    // An empty list is the response to every name that a client invents, so in the file it only replaces another response.
    const isCompared = this.hasDiscovery && (question.topics.length > 0 || question.place !== undefined);
    const isVolatile = isEmpty || !(this.rule.isDurable(question) || isCompared);
    this.noteGiven(question, index, !isVolatile);
    if (!encode || (isVolatile && !question.isCached && !this.hasResponse(question))) return;
    const included = question.place && index > 0 ? index : Math.max(index, revision);
    this.record(question, { encode, revision: included, bytes, rows, query, isVolatile })?.end();
    // Without a feed, nothing else copies it.
    if (this.outage.isSuspected) this.recorder.settle(question);
  }

  /** The agent passes on a server's answer with this index, and will give no older one afterwards. */
  noteGiven(question: Question, index: number, isStored: boolean): void {
    const { entries, parts } = this;
    const ofPlace = index > 0 && placeMarkKey(question);
    if (ofPlace && (isStored || entries.get(ofPlace))) entries.put(ofPlace, String(index), parts.clock.wallMs());
    for (const topic of question.topics) {
      const key = markKey(topic, question.list);
      if (!entries.get(key) && !isStored && !this.hasRows(topic)) continue;
      // Rows that follow the replica get the same change.
      const given = this.recorder.follows(topic) ? Math.min(index, this.revision) : index;
      entries.put(key, String(Math.max(given, entries.indexAt(key))), parts.clock.wallMs());
    }
  }

  /** The agent passes on a response, and what that lacks is gone. `mayHide`: only the token's rules tell whether it has all nodes. */
  noteListing({ listing, secret, place }: Question, index: number, mayHide = false): void {
    if (listing && this.hasDiscovery)
      this.recorder.listings.add({
        ...listing,
        place,
        index: place ? this.parts.clock.wallMs() : index,
        secret: mayHide && this.hasAcls ? secret : undefined,
      });
  }

  /** Takes the history of a feed, before its rows become visible. */
  meet(history: string): void {
    if (!this.succession.meet(history)) return;
    this.recorder.reset();
    this.interrupt();
    this.parts.permits.reset();
  }

  progressed(): void {
    this.endExpiry();
    if (this.parts.replica.isComplete) this.recorder.progressed();
    this.outage.end();
  }

  lost(): void {
    const { clock, rule } = this.parts;
    this.outage.begin();
    this.recorder.lost();
    queueMicrotask(() => this.rule.checkSilence());
    this.expiry ??= clock.setTimer(rule.remainingMs(0) + 1, () => this.interrupt());
  }

  async stop(): Promise<void> {
    this.endExpiry();
    await this.recorder.stop();
  }

  private newest(question: Question): Recalled | undefined {
    if (this.options.isUnchecked()) return undefined;
    this.recorder.settle(question);
    return this.former?.peek(question) ?? this.current.newest(question);
  }

  private endExpiry(): void {
    this.expiry?.cancel();
    this.expiry = undefined;
  }

  private interrupt(): void {
    for (const listener of Array.from(this.listeners)) listener();
  }
}
