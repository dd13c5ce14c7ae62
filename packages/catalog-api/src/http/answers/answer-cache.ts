import type { Grant } from '@tribune/acl';
import type { JsonLayout } from '@tribune/http-api';
import type { ReadTables, View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { Answer, type Freshness } from './answer';
import { QueryRun, type QueryResources } from '../queries/query-run';
import { encodeContent, type Encoded, type Evaluated } from './content';

/** Requests with the same key share an answer. */
export interface Question {
  readonly key: string;
  readonly layout: JsonLayout;
  readonly evaluate: (tables: ReadTables) => Evaluated;
}

/** The reply to a request target of one token, without the headers that every reply has. */
export interface ReadyReply {
  readonly answer: Answer;
  /** The token may have this answer as long as its grant is current. */
  readonly grant: Pick<Grant, 'isCurrent' | 'lacksPlace' | 'tenant'>;
  readonly tenant: Tenant;
  /** Pattern of the route, for metrics. */
  readonly route: string;
  readonly headers: readonly string[];
  /** What the headers of a stale read report; `cached` for a cache hit of age 0; undefined for reads that ask the leader. */
  readonly staleness: Freshness | 'cached' | undefined;
}

/** An answer that is being computed; further requests share it. */
interface Running {
  readonly run: QueryRun;
  readonly answer: Promise<Answer>;
}

interface Kept {
  readonly question: Question;
  readonly answer: Answer;
  unpark: () => void;
}

export interface CacheLimits {
  readonly answersMax: number;
  readonly answerBytesMax: number;
}

/** An answer is cached from the second request on. This many keys of first requests are stored. */
const FIRST_REQUESTS_MAX = 16_384;

/**
 * Cache of encoded answers. Each watches the rows that its query read, and is dropped when one of them changes. Limited in
 * entries and bytes; answers that were not used since the last sweep are dropped first.
 */
export class AnswerCache {
  private readonly kept = new Map<string, Kept>();
  private readonly keptAnswers = new Set<Answer>();
  private readonly running = new Map<string, Running>();
  private readonly byTarget = new Map<string, ReadyReply>();
  private firstRequests = new Set<string>();
  private bytes = 0;

  constructor(
    private readonly view: View,
    private readonly limits: CacheLimits,
    private readonly resources: QueryResources,
    /** Called when an answer is outdated and blocking queries wait for the next one. */
    private readonly onSuperseded: (question: Question, answer: Answer) => void,
  ) {}

  get bytesKept(): number {
    return this.bytes;
  }

  /**
   * The current answer.
   *
   * @param keep cache it already at the first request
   * @param isWanted false once the client has disconnected; without any client the computation is cancelled
   */
  obtain(question: Question, keep: boolean, isWanted: () => boolean = always): Answer | Promise<Answer> {
    const known = this.kept.get(question.key);
    if (known) {
      known.answer.used = true;
      return known.answer;
    }
    const running = this.running.get(question.key);
    if (!running)
      return this.make(question, keep || this.wasRequested(question.key), new QueryRun(this.resources, isWanted));
    running.run.join(isWanted);
    return running.answer;
  }

  /** Returns the current answer if it is cached. */
  known({ key }: Question): Answer | undefined {
    return this.kept.get(key)?.answer;
  }

  /** The current reply to this request target, if it is cached. */
  atTarget(target: string): ReadyReply | undefined {
    const ready = this.byTarget.get(target);
    if (ready) ready.answer.used = true;
    return ready;
  }

  /** From now on `atTarget(target)` returns this reply, as long as its answer is current and cached. */
  alias(target: string, ready: ReadyReply): void {
    const { answer } = ready;
    if (!this.keptAnswers.has(answer)) return;
    const known = this.byTarget.get(target);
    const isKnown = known?.answer === answer;
    if (isKnown && known.grant.isCurrent && known.headers === ready.headers) return;
    if (!isKnown && answer.targets.length >= TARGETS_PER_ANSWER_MAX) return;
    if (!isKnown) answer.targets.push(target);
    this.byTarget.set(target, ready);
  }

  get size(): number {
    return this.kept.size;
  }

  /** Drops the answers that were not requested since the last call: they use memory, and the topics of a partial view. */
  dropUnused(): void {
    for (const [key, kept] of this.kept) {
      if (!kept.answer.used && kept.answer.waiters.size === 0) this.drop(key, kept);
      else kept.answer.used = false;
    }
  }

  clear(): void {
    for (const [key, kept] of this.kept) this.drop(key, kept);
  }

  /** Treats every answer as outdated. Blocking queries go on waiting, with a new one. */
  renewAll(): void {
    this.running.clear();
    for (const { question, answer, unpark } of [...this.kept.values()]) {
      unpark();
      this.supersede(question, answer);
    }
  }

  private drop(key: string, kept: Kept): void {
    kept.unpark();
    kept.answer.isCurrent = false;
    this.forget(key, kept.answer);
  }

  private make(question: Question, keep: boolean, run: QueryRun): Answer | Promise<Answer> {
    if (!this.resources.turns.isSpent) return this.evaluate(question, keep, run);
    return this.share(
      question,
      run,
      run.slice().then(() => this.evaluate(question, keep, run)),
    );
  }

  private evaluate(question: Question, keep: boolean, run: QueryRun): Answer | Promise<Answer> {
    const startMs = performance.now();
    const evaluated = question.evaluate(this.view.tables);
    this.resources.turns.charge(performance.now() - startMs);
    const encoded = encodeContent(evaluated.content, question.layout, run);
    if (encoded instanceof Promise) return this.share(question, run, this.evaluateLater(question, evaluated, encoded));
    const answer = answerOf(evaluated, encoded);
    if (keep) this.keep(question, answer, evaluated.watch);
    return answer;
  }

  private share(question: Question, run: QueryRun, answer: Promise<Answer>): Promise<Answer> {
    const running = { run, answer };
    this.running.set(question.key, running);
    const end = (): void => {
      if (this.running.get(question.key) === running) this.running.delete(question.key);
    };
    answer.then(end, end);
    return answer;
  }

  /** Requests that arrive after a row has changed do not share this answer. */
  private async evaluateLater(question: Question, evaluated: Evaluated, encoded: Promise<Encoded>): Promise<Answer> {
    let hasChanged = false;
    const unpark = this.view.park(evaluated.watch, () => {
      hasChanged = true;
      this.running.delete(question.key);
    });
    try {
      const answer = answerOf(evaluated, await encoded);
      answer.isCurrent = !hasChanged;
      if (!hasChanged) this.keep(question, answer, evaluated.watch);
      return answer;
    } finally {
      unpark();
    }
  }

  private keep(question: Question, answer: Answer, watch: readonly string[]): void {
    const kept: Kept = { question, answer, unpark: () => undefined };
    kept.unpark = this.view.park(watch, () => this.supersede(question, answer));
    this.kept.set(question.key, kept);
    this.keptAnswers.add(answer);
    this.bytes += answer.byteLength;
    this.sweep();
  }

  private supersede(question: Question, answer: Answer): void {
    answer.isCurrent = false;
    this.forget(question.key, answer);
    if (answer.waiters.size > 0) this.onSuperseded(question, answer);
  }

  private forget(key: string, answer: Answer): void {
    this.kept.delete(key);
    this.keptAnswers.delete(answer);
    this.bytes -= answer.byteLength;
    for (const target of answer.targets) if (this.byTarget.get(target)?.answer === answer) this.byTarget.delete(target);
  }

  private sweep(): void {
    const over = (): boolean => this.kept.size > this.limits.answersMax || this.bytes > this.limits.answerBytesMax;
    for (let tries = 2 * this.kept.size; tries > 0 && over(); tries--) {
      const [key, kept] = this.kept.entries().next().value!;
      if (kept.answer.used || kept.answer.waiters.size > 0) {
        kept.answer.used = false;
        this.kept.delete(key);
        this.kept.set(key, kept);
        continue;
      }
      this.drop(key, kept);
    }
  }

  private wasRequested(key: string): boolean {
    if (this.firstRequests.delete(key)) return true;
    if (this.firstRequests.size >= FIRST_REQUESTS_MAX) this.firstRequests = new Set();
    this.firstRequests.add(key);
    return false;
  }
}

const always = (): boolean => true;

/** Request targets per answer, each with its token. */
const TARGETS_PER_ANSWER_MAX = 32;

function answerOf(evaluated: Evaluated, encoded: Encoded): Answer {
  const headers = evaluated.headers ? [...encoded.headers, ...evaluated.headers] : encoded.headers;
  return new Answer(evaluated.index, encoded.status, headers, encoded.body, evaluated.isFiltered?.());
}
