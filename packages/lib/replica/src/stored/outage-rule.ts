import { sleep, type Clock, type Timer } from '@tribune/platform';
import { noServer } from '../topic-leases';
import type { FormerAnswers } from './former-answers';
import type { Outage } from './outage';
import type { Question } from './question';
import type { Recalled } from './recall';

/** What has come of asking a server: nothing yet, a failure, a refusal of the request, or an empty result. */
export type ServerResult = 'silence' | 'failure' | 'refusal' | 'absence';

/** Returns the answer that the agent follows itself, or undefined if it has none. */
export type LiveAnswer<Answer> = (isOutage: boolean) => Answer | undefined | Promise<Answer | undefined>;

/** What the rule needs of the stored answers. */
export interface Store {
  readonly outage: Outage;
  readonly former: FormerAnswers | undefined;
  readonly hasDiscovery: boolean;
  readonly isLiveUsable: boolean;
  readonly loaded: Promise<void>;
  recall(question: Question): Recalled | undefined;
  peek(question: Question): Recalled | undefined;
  hasResponse(question: Question): boolean;
}

const SILENCE_CHECK_MS = 250;
/** A new cluster is asked this often whether it has an answer of its own. */
const FORMER_RECHECK_MS = 1_000;

/**
 * Decides when a stored answer is given, for HTTP, gRPC and DNS. The first of these that exists answers:
 *
 * 1. the answer of a replaced cluster, while the new one lacks it;
 * 2. what the agent follows itself;
 * 3. a server, while the agent has a feed or expects one;
 * 4. the stored answer.
 */
export class OutageRule {
  private readonly waiting = new Set<() => void>();
  private timer: Timer | undefined;

  constructor(
    private readonly store: Store,
    private readonly clock: Clock,
  ) {}

  /** The servers may be away, or may belong to a cluster that awaits its restore. Otherwise no stored answer comes first. */
  get isInDoubt(): boolean {
    return this.store.outage.isSuspected || this.store.former !== undefined;
  }

  /** Resolves with undefined if a server must be asked. Rejects if that would only wait for servers that are known to be away. */
  async choose<Answer>(question: Question, live: LiveAnswer<Answer>): Promise<Answer | Recalled | undefined> {
    const { store } = this;
    if (!this.isDurable(question)) return (await live(false)) ?? this.insteadOf(question, 'silence');
    const former = question.topics.length > 0 ? accepted(question, await store.former?.find(question)) : undefined;
    if (former || !store.outage.isSuspected) return former ?? live(false);
    // What the agent follows is never older than what it has stored.
    store.outage.hurry();
    const own = store.isLiveUsable ? await live(true) : undefined;
    if (own !== undefined) return own;
    if (!(await this.isOutage(question))) return this.choose(question, live);
    const found = accepted(question, store.recall(question));
    if (!found) throw noServer();
    return found;
  }

  /** Resolves with false when a server responds, and with true as soon as the question gets its stored answer or fails. */
  async isOutage(question: Question): Promise<boolean> {
    const { store } = this;
    await store.loaded;
    return store.outage.confirm(() => store.peek(question) !== undefined);
  }

  /** Returns the stored answer that is better than this result of a server. Never rejects. */
  insteadOf(question: Question, result: ServerResult): Recalled | undefined | Promise<Recalled | undefined> {
    const { store } = this;
    const { outage } = store;
    const ofFormer = (): Recalled | undefined =>
      this.isDurable(question) ? accepted(question, store.former?.peek(question)) : undefined;
    // A rebuilt cluster lacks everything until its restore, which must not erase the response of the former one.
    if (result === 'absence' && !outage.knowsCluster && store.hasResponse(question))
      return outage.untilClusterIsKnown().then(ofFormer);
    if (result === 'absence' || result === 'refusal') return ofFormer();
    if (!question.isCached && !this.isDurable(question)) return undefined;
    if (result === 'silence' && !(question.isCached ? outage.isSuspected : outage.hasBegun)) return undefined;
    return question.isCached || outage.isSuspected ? accepted(question, store.peek(question)) : ofFormer();
  }

  /**
   * Calls the listener repeatedly while the agent has no feed, until the returned function is called. The agent notices silent servers
   * long before a request to them has timed out.
   */
  onSilence(listener: () => void): () => void {
    this.waiting.add(listener);
    if (this.store.outage.isSuspected) this.timer ??= this.clock.setTimer(SILENCE_CHECK_MS, () => this.checkSilence());
    return () => void this.waiting.delete(listener);
  }

  /** It is also called when the feed is lost. */
  checkSilence(): void {
    this.timer?.cancel();
    this.timer = undefined;
    if (!this.store.outage.isSuspected || this.waiting.size === 0) return;
    this.timer = this.clock.setTimer(SILENCE_CHECK_MS, () => this.checkSilence());
    for (const listener of Array.from(this.waiting)) listener();
  }

  /** Stored answers do not change. Resolves with false as soon as a server may have another, and with true after at most `limitMs`. */
  async stays(question: Question, limitMs: number, signal?: AbortSignal): Promise<boolean> {
    const { outage, former } = this.store;
    if (outage.isSuspected) await outage.over(limitMs, signal);
    else if (question.topics.length > 0 ? await former?.find(question) : former?.peek(question))
      await sleep(this.clock, Math.min(limitMs, FORMER_RECHECK_MS), signal);
    else return false;
    return true;
  }

  /** Returns whether the question's answer is written to the file. */
  isDurable({ isDiscovery, ageMsMax }: Question): boolean {
    return isDiscovery && ageMsMax !== undefined && this.store.hasDiscovery;
  }
}

const accepted = ({ ageMsMax = -1 }: Question, found: Recalled | undefined): Recalled | undefined =>
  found && found.ageMs <= ageMsMax ? found : undefined;
