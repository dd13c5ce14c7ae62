import type { Account } from '@tribune/client-limits';
import { eventLoopTurns, SLICE_MS, Stopwatch, systemClock, type EventLoopTurns } from '@tribune/platform';
import { HttpError } from '@tribune/platform/http-error';
import { FilterThread } from './filter/filter-thread';

/** Shared by all queries. */
export interface QueryResources {
  readonly turns: EventLoopTurns;
  readonly filters: FilterThread;
  readonly limits: QueryLimits;
}

export interface QueryLimits {
  /** Limit of computing time; a longer query is cancelled. Milliseconds. */
  readonly queryTimeMs: number;
  /** Maximum bytes of an answer. */
  readonly replyBytesMax: number;
}

export function createQueryResources(limits: QueryLimits): QueryResources {
  return { turns: eventLoopTurns, filters: new FilterThread(), limits };
}

interface QueryRequest {
  readonly isOver: boolean;
  readonly caller: { readonly account: Account | undefined };
}

/** Limit of elapsed time, as a multiple of the computing time: a query also waits for others and for a busy machine. */
const ELAPSED_FACTOR = 3;

/**
 * One evaluation of a query for one or more clients. It runs in time slices, and is cancelled when it exceeds its time limit or
 * when all clients have disconnected.
 */
export class QueryRun {
  private readonly startMs = systemClock.monotonicMs();
  /** Undefined in the first slice, which is not measured. */
  private stopwatch: Stopwatch | undefined;
  private computedMs = 0;
  private readonly clients: (() => boolean)[];

  /**
   * @param isWanted false once the client has disconnected
   * @param account is charged with the computing time, and shares the time slices with those of other clients
   */
  constructor(
    readonly resources: QueryResources,
    isWanted: () => boolean,
    readonly account?: Account,
  ) {
    this.clients = [isWanted];
  }

  /** Returns a run for one request. */
  static of(resources: QueryResources, request: QueryRequest): QueryRun {
    return new QueryRun(resources, () => !request.isOver, request.caller.account);
  }

  /** Another client waits for the same answer. */
  join(isWanted: () => boolean): void {
    this.clients.push(isWanted);
  }

  /** Adds computing time. */
  charge(ms: number): void {
    this.computedMs += ms;
  }

  /** Counts time that the query has taken on the event loop. */
  occupied(ms: number): void {
    this.resources.turns.charge(ms);
    this.account?.spendMs(ms);
  }

  /** Throws if the query must end. */
  check(): void {
    if (!this.clients.some((isWanted) => isWanted())) throw new HttpError(503, 'The client has left');
    const { queryTimeMs } = this.resources.limits;
    const elapsedMs = systemClock.monotonicMs() - this.startMs;
    if (this.computedMs < queryTimeMs && elapsedMs < ELAPSED_FACTOR * queryTimeMs) return;
    throw new HttpError(503, 'The query took too long and was cancelled. Ask for fewer rows, or use a simpler filter.');
  }

  /** Waits for the next time slice. */
  async slice(): Promise<void> {
    await this.resources.turns.next(this.account?.client);
    this.check();
    this.stopwatch = new Stopwatch();
  }

  /**
   * Calls `visit` for the items from `from` on, until the slice has ended or `visit` returns false. Returns the index of the next
   * item.
   */
  stretch<T>(items: readonly T[], from: number, visit: (item: T, at: number) => boolean | void): number {
    const startMs = systemClock.monotonicMs();
    let at = from;
    while (at < items.length) {
      if (visit(items[at]!, at) === false) break;
      at++;
      if (systemClock.monotonicMs() - startMs >= SLICE_MS) break;
    }
    this.occupied(systemClock.monotonicMs() - startMs);
    if (this.stopwatch) this.charge(this.stopwatch.lap());
    return at;
  }

  /** Calls `visit` for each item, in as many time slices as necessary. */
  each<T>(items: readonly T[], visit: (item: T, at: number) => void): void | Promise<void> {
    const voidVisit = (item: T, at: number): void => visit(item, at);
    const at = this.stretch(items, 0, voidVisit);
    if (at < items.length) return this.eachFrom(items, at, voidVisit);
  }

  /** Calls `visit` for what the iterator gives, in as many time slices as necessary, until `visit` returns false. */
  async through<T>(items: Iterator<T>, visit: (item: T) => boolean | void): Promise<void> {
    for (let isDone = false; !isDone;) {
      await this.slice();
      const startMs = systemClock.monotonicMs();
      do {
        const next = items.next();
        isDone = next.done === true || visit(next.value) === false;
      } while (!isDone && systemClock.monotonicMs() - startMs < SLICE_MS);
      this.occupied(systemClock.monotonicMs() - startMs);
      this.charge(this.stopwatch!.lap());
    }
  }

  /** A part of this query that may take less time than the whole. `problem` says that it took longer. */
  part(limits: PartLimits, problem: string): QueryRun {
    return new QueryPart(this, limits, problem);
  }

  private async eachFrom<T>(items: readonly T[], from: number, visit: (item: T, at: number) => void): Promise<void> {
    for (let at = from; at < items.length;) {
      await this.slice();
      at = this.stretch(items, at, visit);
    }
  }
}

interface PartLimits {
  readonly computedMs: number;
  readonly elapsedMs: number;
}

class QueryPart extends QueryRun {
  private leftMs: number;
  private readonly endMs: number;

  constructor(
    private readonly whole: QueryRun,
    { computedMs, elapsedMs }: PartLimits,
    private readonly problem: string,
  ) {
    super(whole.resources, () => true, whole.account);
    this.leftMs = computedMs;
    this.endMs = systemClock.monotonicMs() + elapsedMs;
  }

  override charge(ms: number): void {
    this.leftMs -= ms;
    this.whole.charge(ms);
  }

  override check(): void {
    this.whole.check();
    if (this.leftMs <= 0 || systemClock.monotonicMs() > this.endMs) throw new HttpError(503, this.problem);
  }
}
