import type { Clock, Startable, Timer } from '@tribune/platform';
import { isTenancySwitch, type View } from '@tribune/state-store';
import type { Answer, Waiter } from './answer';
import { AnswerCache, type CacheLimits, type Question } from './answer-cache';
import type { QueryResources } from '../queries/query-run';

/**
 * Time for sending answers in one turn of the event loop. It grows with the duration of the other work in a turn: clients
 * repeat their query at once, and those queries must not delay the answers to other clients.
 */
const SEND_MS = 10;
/** Answers between two readings of the clock. */
const SENT_PER_CLOCK_READING = 16;

/** Unused answers are dropped after one to two of these intervals. Milliseconds. */
const UNUSED_MS = 30_000;

/**
 * Blocking queries. Requests that wait for the same change share an answer. When its rows change, the next answer is evaluated
 * and encoded once and sent to all of them, for {@link SEND_MS} per turn of the event loop.
 */
export class Parking implements Startable {
  readonly answers: AnswerCache;
  private readonly superseded: { readonly question: Question; readonly waiters: readonly Waiter[] }[] = [];
  private readonly waiting = new Set<Waiter>();
  private isScheduled = false;
  private sweep: Timer | undefined;
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly view: View,
    limits: CacheLimits,
    resources: QueryResources,
    private readonly clock: Clock,
    private readonly onFailure: (error: unknown) => void,
  ) {
    this.answers = new AnswerCache(view, limits, resources, (question, answer) => this.supersede(question, answer));
  }

  async start(): Promise<void> {
    this.sweep ??= this.scheduleSweep();
    // Rows are printed with or without their tenants, so no encoded answer outlasts a change of the switch.
    this.unfollow ??= this.view.follow(
      (_, deltas) => deltas.some(isTenancySwitch) && this.answers.renewAll(),
      ['entries'],
    );
  }

  async stop(): Promise<void> {
    this.sweep?.cancel();
    this.sweep = undefined;
    this.unfollow?.();
    this.unfollow = undefined;
    this.answers.clear();
  }

  private scheduleSweep(): Timer {
    return this.clock.setTimer(UNUSED_MS, () => {
      this.answers.dropUnused();
      this.sweep = this.scheduleSweep();
    });
  }

  /** Number of waiting requests. */
  get parked(): number {
    return this.waiting.size;
  }

  /** Answers all with the current state. Clients then repeat their query on another server. */
  releaseAll(): void {
    for (const waiter of this.waiting) waiter.release(waiter.latest);
  }

  /**
   * Calls `send` once: with the first answer above `aboveIndex`, or with the latest one at the timeout or a disconnect. The
   * returned function ends the wait.
   */
  park(
    question: Question,
    answer: Answer,
    aboveIndex: number,
    timeoutMs: number,
    signal: { onClose(listener: () => void): void },
    send: (answer: Answer) => void,
  ): () => void {
    const waiter: Waiter = {
      aboveIndex,
      latest: answer,
      isReleased: false,
      release: (final) => {
        if (waiter.isReleased) return;
        waiter.isReleased = true;
        waiter.latest.waiters.delete(waiter);
        timer.cancel();
        this.waiting.delete(waiter);
        send(final);
      },
    };
    this.waiting.add(waiter);
    const timer = this.clock.setTimer(timeoutMs, () => waiter.release(waiter.latest));
    signal.onClose(() => waiter.release(waiter.latest));
    if (!waiter.isReleased) this.place(question, waiter, answer);
    return () => waiter.release(waiter.latest);
  }

  private place(question: Question, waiter: Waiter, answer: Answer): void {
    waiter.latest = answer;
    if (answer.isCurrent) answer.waiters.add(waiter);
    else this.enqueue(question, [waiter]);
  }

  private supersede(question: Question, answer: Answer): void {
    const waiters = [...answer.waiters];
    answer.waiters.clear();
    this.enqueue(question, waiters);
  }

  /** Later: the caller is the state machine, which is applying a batch. */
  private enqueue(question: Question, waiters: readonly Waiter[]): void {
    this.superseded.push({ question, waiters });
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => void this.drain());
  }

  private async drain(): Promise<void> {
    for (let next = this.superseded.shift(); next; next = this.superseded.shift()) {
      const { question, waiters } = next;
      try {
        const answer = this.answers.obtain(question, true, () => waiters.some(({ isReleased }) => !isReleased));
        if (answer instanceof Promise) this.renewLater(question, waiters, answer);
        else await this.renew(question, waiters, answer);
      } catch (error) {
        this.fail(waiters, error);
      }
    }
    this.isScheduled = false;
  }

  /** A long query does not delay the others. */
  private renewLater(question: Question, waiters: readonly Waiter[], answer: Promise<Answer>): void {
    answer.then((made) => this.renew(question, waiters, made)).catch((error: unknown) => this.fail(waiters, error));
  }

  private fail(waiters: readonly Waiter[], error: unknown): void {
    if (waiters.some(({ isReleased }) => !isReleased)) this.onFailure(error);
    for (const waiter of waiters) waiter.release(waiter.latest);
  }

  private async renew(question: Question, waiters: readonly Waiter[], answer: Answer): Promise<void> {
    let released = 0;
    let untilMs = this.clock.monotonicMs() + SEND_MS;
    for (const waiter of waiters) {
      if (waiter.isReleased) continue;
      if (answer.index <= waiter.aboveIndex) {
        this.place(question, waiter, answer);
        continue;
      }
      waiter.release(answer);
      if (++released % SENT_PER_CLOCK_READING !== 0) continue;
      // Node completes a response in later ticks, which count as well.
      await ticksDone();
      const nowMs = this.clock.monotonicMs();
      if (nowMs < untilMs) continue;
      await new Promise((resolve) => setImmediate(resolve));
      const turnMs = this.clock.monotonicMs() - nowMs;
      untilMs = nowMs + turnMs + Math.max(SEND_MS, turnMs);
    }
  }
}

function ticksDone(): Promise<void> {
  return new Promise((resolve) => process.nextTick(resolve));
}
