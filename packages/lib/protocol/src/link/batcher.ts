import type { ServiceError } from '@grpc/grpc-js';
import { messageOf, type Clock, type Random, type Timer } from '@tribune/platform';
import { patienceAmong, type Connection } from './connection';
import type { ServerLink } from './server-link';
import { BatchStream } from './batch-stream';
import type { LeaderRoute } from './leader-route';
import { isUnreachable, type Method, type Pending } from './method';
import { backoffMs } from './retry-rule';
import type { Ways } from './ways';

/** What all methods of a link share. */
export interface Link {
  /** This chooses the agent's own server. */
  readonly own: ServerLink;
  readonly route?: LeaderRoute | undefined;
  /** After a failure, an item that is older than this tries no further server. */
  readonly holdMs: number;
  readonly agentCount?: (() => number) | undefined;
  readonly ways?: Ways | undefined;
  readonly clock: Clock;
  readonly random: Random;
}

/** After a change to another server, the previous one has this long for its results. */
const GRACE_MS = 2_000;
/** The last server that is tried has at least this long. */
const LAST_ATTEMPT_MS = 3_000;
const DEADLINE_PRECISION_MS = 50;

/** Sends the items of one method in the order of their arrival. Those of one turn of the event loop share a message. */
export class Batcher<Item, Result> {
  /** These have no result yet, and are in the order of their arrival. */
  private readonly outstanding = new Set<Pending<Item, Result>>();
  /** These are the outstanding items that are not in flight. It is undefined when they must be collected again. */
  private queue: Pending<Item, Result>[] | undefined = [];
  private stream: BatchStream<Item, Result> | undefined;
  private shared: Promise<Result> | undefined;
  private readonly route: LeaderRoute | undefined;
  private failures = 0;
  private pause: Timer | undefined;
  private deadline: Timer | undefined;
  private isScheduled = false;
  private isClosed = false;

  constructor(
    private readonly method: Method<Item, Result>,
    private readonly link: Link,
  ) {
    this.route = method.isNotExecuted && link.route;
    this.route?.follow((left) => {
      // A former leader still forwards the writes that it has accepted, so it gets their whole time.
      if (this.stream?.choice === left) this.retire(method.unknown ? Infinity : GRACE_MS);
      this.schedule();
    });
  }

  get size(): number {
    return this.outstanding.size;
  }

  send(item: Item): Promise<Result> {
    return new Promise((resolve) => this.add(item, resolve, this.link.clock.monotonicMs()));
  }

  /** Callers share one item until it is sent, so its result is newer than each call. */
  share(item: Item): Promise<Result> {
    return (this.shared ??= this.send(item));
  }

  add(item: Item, resolve: Pending<Item, Result>['resolve'], sinceMs: number): void {
    const pending = { item, resolve, sinceMs, sentMs: undefined };
    this.outstanding.add(pending);
    this.queue?.push(pending);
    this.route?.count();
    if (!this.isClosed) this.deadline ??= this.link.clock.setTimer(this.limitMs, () => this.enforceDeadline());
    this.schedule();
  }

  /** Sends nothing more, and waits a short time for the results of the items in flight. */
  close(): void {
    this.isClosed = true;
    this.pause?.cancel();
    this.deadline?.cancel();
    this.retire(GRACE_MS);
    this.flush();
  }

  private get limitMs(): number {
    const { holdMs, agentCount } = this.link;
    return Math.max(this.method.responseMs, holdMs + LAST_ATTEMPT_MS) + patienceAmong(agentCount?.() ?? 0);
  }

  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => {
      this.isScheduled = false;
      this.flush();
    });
  }

  private flush(): void {
    if (this.isClosed) return this.giveUp(Infinity);
    const queue = (this.queue ??= [...this.outstanding].filter(({ sentMs }) => sentMs === undefined));
    if (queue.length === 0 || this.pause) return;
    const choice = this.destination();
    const server = choice.get();
    if (this.stream?.server !== server) this.retire(GRACE_MS);
    if (!server) return this.retryLater();
    const stream = (this.stream ??= this.open(choice, server));
    while (queue.length > 0 && stream.hasRoom) {
      this.shared = undefined;
      const batch = queue.splice(0, this.method.batchSize(queue));
      if (this.link.ways) this.link.ways[choice === this.link.own ? 'batch' : 'leader'].count += batch.length;
      stream.send(batch);
    }
  }

  /** An item must not overtake those that are in flight through the agent's own server. */
  private destination(): ServerLink {
    const { stream, link } = this;
    return stream?.choice === link.own && stream.isBusy ? link.own : (this.route?.leader ?? link.own);
  }

  private open(choice: ServerLink, server: Connection): BatchStream<Item, Result> {
    const { method, link } = this;
    const stream: BatchStream<Item, Result> = new BatchStream(choice, server, method, link.clock, {
      changed: () => this.flush(),
      leaving: () => stream === this.stream && this.leave(stream),
      settled: (pending, result) => {
        this.failures = 0;
        if (choice === link.own || !method.isNotExecuted?.(result)) return this.settle(pending, result);
        this.route?.failed(choice);
        this.requeue(pending);
      },
      ended: (lost, error) => this.recover(stream, lost, error),
    });
    return stream;
  }

  private leave({ choice, server }: BatchStream<Item, Result>): void {
    this.retire(GRACE_MS);
    choice.failed(server);
    this.route?.failed(choice);
  }

  private retire(graceMs: number): void {
    const { stream } = this;
    this.stream = undefined;
    stream?.retire(graceMs);
  }

  private recover(stream: BatchStream<Item, Result>, lost: readonly Pending<Item, Result>[], error: unknown): void {
    const { unknown } = this.method;
    const isCurrent = stream === this.stream;
    if (isCurrent) this.stream = undefined;
    if (!error || (!unknown && lost.length === 0)) return;
    this.schedule();
    if (!unknown && !isUnreachable(error)) return this.refuse(lost, error);
    for (const pending of lost)
      if (unknown) this.settle(pending, unknown(reasonOf(error)));
      else this.requeue(pending);
    if (!isCurrent) return;
    this.leave(stream);
    // Writes that were queued behind lost ones have not had their own attempt yet.
    if (stream.choice === this.link.own && !(unknown && stream.isAccepted)) this.retryLater();
  }

  private refuse(batch: readonly Pending<Item, Result>[], error: unknown): void {
    for (const pending of batch.filter((one) => this.outstanding.has(one)))
      this.settle(pending, this.method.refused!(pending.item, error));
  }

  private requeue(pending: Pending<Item, Result>): void {
    pending.sentMs = undefined;
    this.queue = undefined;
  }

  private retryLater(): void {
    const { clock, random, holdMs } = this.link;
    this.giveUp(clock.monotonicMs() - holdMs);
    if (this.size === 0) return;
    this.pause = clock.setTimer(backoffMs(this.failures++) * (0.5 + random.next()), () => {
      this.pause = undefined;
      this.flush();
    });
  }

  /** Ends the items that have arrived by this time and are not in flight. */
  private giveUp(untilMs: number): void {
    for (const pending of this.outstanding)
      if (pending.sentMs === undefined && pending.sinceMs <= untilMs) this.settle(pending, this.method.unreachable);
  }

  private enforceDeadline(): void {
    const { unknown, unreachable } = this.method;
    const untilMs = this.link.clock.monotonicMs() - this.limitMs;
    let leftMs = Infinity;
    for (const pending of this.outstanding) {
      if (pending.sinceMs > untilMs) leftMs = Math.min(leftMs, pending.sinceMs - untilMs);
      else if (unknown && pending.sentMs !== undefined)
        this.settle(pending, unknown('the server gave no answer in time'));
      else this.settle(pending, unreachable);
    }
    this.deadline = undefined;
    if (this.size > 0)
      this.deadline = this.link.clock.setTimer(Math.max(leftMs, DEADLINE_PRECISION_MS), () => this.enforceDeadline());
  }

  private settle(pending: Pending<Item, Result>, result: Result | Promise<Result>): void {
    if (!this.outstanding.delete(pending)) return;
    if (pending.sentMs === undefined) this.queue = this.shared = undefined;
    pending.resolve(result);
  }
}

/** The message of a gRPC error begins with its code, and `UNAVAILABLE` would say that nothing was executed. */
function reasonOf(error: unknown): string {
  const { details } = error as Partial<ServiceError>;
  return details === undefined ? messageOf(error) : `the server was lost: ${details}`;
}
