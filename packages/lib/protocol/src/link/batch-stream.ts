import type { ClientDuplexStream } from '@grpc/grpc-js';
import type { Clock, Timer } from '@tribune/platform';
import type { Connection } from './connection';
import type { ServerLink } from './server-link';
import { callDirectly } from '../grpc/direct-stream';
import { unavailable } from '../grpc/state-service';
import type { Method, Pending } from './method';

export interface StreamEvents<Item, Result> {
  /** The stream may have room again. */
  changed(): void;
  /** The server is stopping, but still sends the results of the items in flight. */
  leaving(): void;
  settled(pending: Pending<Item, Result>, result: Result): void;
  /** These items were in flight. The error is undefined if the stream was only idle. */
  ended(lost: readonly Pending<Item, Result>[], error: unknown): void;
}

/** If a server does not accept a stream of writes within this time, another one is used. */
const ACCEPT_MS = 2_000;
/** An open stream makes the channel send pings, which wake an idle agent. That of writes stays, as it takes a round trip to open. */
const IDLE_MS = 5_000;

/** One stream of a method to one server. It ends with its first failure. */
export class BatchStream<Item, Result> {
  isAccepted = false;
  private readonly inFlight = new Map<number, Pending<Item, Result>>();
  private readonly call: ClientDuplexStream<object, unknown>;
  private state: 'open' | 'retired' | 'ended' = 'open';
  private isCongested = false;
  private nextId = 1;
  private usedMs: number;
  private graceEndsMs = Infinity;
  private timer: Timer | undefined;

  constructor(
    readonly choice: ServerLink,
    readonly server: Connection,
    private readonly method: Method<Item, Result>,
    private readonly clock: Clock,
    private readonly events: StreamEvents<Item, Result>,
  ) {
    choice.hold(server);
    this.call = method.open(server);
    callDirectly(this.call);
    this.call.on('metadata', () => this.accept());
    this.call.on('data', (response) => this.receive(response));
    this.call.on('drain', () => {
      this.isCongested = false;
      events.changed();
    });
    this.call.on('error', (error) => this.end(error));
    this.call.on('end', () => this.end(unavailable('the server ended the stream')));
    this.usedMs = clock.monotonicMs();
    this.watch();
  }

  get isBusy(): boolean {
    return this.inFlight.size > 0;
  }

  get hasRoom(): boolean {
    return this.method.unknown ? this.isAccepted && !this.isCongested : !this.isBusy;
  }

  send(batch: readonly Pending<Item, Result>[]): void {
    const items = batch.map(({ item }) => item);
    const request = this.method.encode(items, this.nextId);
    this.usedMs = this.clock.monotonicMs();
    for (const pending of batch) {
      pending.sentMs = this.usedMs;
      this.inFlight.set(this.nextId++, pending);
    }
    this.isCongested = !this.call.write(request);
    if (!this.timer) this.watch();
  }

  /** Nothing more is sent, and the items in flight have this long for their results. */
  retire(graceMs: number): void {
    if (!this.isBusy) return this.end(undefined);
    this.state = 'retired';
    this.graceEndsMs = this.clock.monotonicMs() + graceMs;
    this.call.end();
    this.timer?.cancel();
    this.watch();
  }

  private accept(): void {
    if (this.state !== 'open') return;
    this.isAccepted = true;
    this.choice.succeeded(this.server);
    this.events.changed();
  }

  private receive(response: unknown): void {
    const { method, inFlight, events } = this;
    for (const [id, result] of method.decode(response, inFlight)) {
      const pending = inFlight.get(id);
      if (pending && inFlight.delete(id)) events.settled(pending, result);
    }
    if (method.isClosing?.(response)) events.leaving();
    events.changed();
  }

  /** One timer serves all batches, so that a batch sets none. */
  private watch(): void {
    const [endsMs, reason] = this.limit();
    const leftMs = endsMs - this.clock.monotonicMs();
    this.timer = undefined;
    if (leftMs <= 0) this.end(reason && unavailable(reason));
    else if (leftMs < Infinity) this.timer = this.clock.setTimer(Math.min(leftMs, IDLE_MS), () => this.watch());
  }

  private limit(): [endsMs: number, reason?: string] {
    const { method, server, usedMs, graceEndsMs } = this;
    const [oldest] = this.inFlight.values();
    const dueMs = (oldest?.sentMs ?? Infinity) + method.responseMs + server.patienceMs;
    if (graceEndsMs < dueMs) return [graceEndsMs, 'leadership lost while the write was under way'];
    if (oldest) return [dueMs, 'the server gave no answer in time'];
    if (!method.unknown) return [usedMs + IDLE_MS];
    return this.isAccepted ? [Infinity] : [usedMs + ACCEPT_MS + server.patienceMs, 'the server does not answer'];
  }

  private end(error: unknown): void {
    if (this.state === 'ended') return;
    this.state = 'ended';
    this.timer?.cancel();
    this.call.cancel();
    const lost = [...this.inFlight.values()];
    this.inFlight.clear();
    this.events.ended(lost, error);
    this.choice.release(this.server);
  }
}
