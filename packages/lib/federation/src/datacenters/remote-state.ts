import { anySignal, messageOf, Metrics, sleep, type Clock, type Logger, type Random } from '@tribune/platform';
import {
  lineageOf,
  permissionDeniedReason,
  type FeedEvent,
  type FeedStream,
  type Origin,
  type StateClient,
  type Topic,
} from '@tribune/protocol';
import { createReplica, LeaderHold, Writes, type FeedView } from '@tribune/replica';
import type { Command, View } from '@tribune/state-store';

/** The connection is given up when nothing has arrived for this time. Milliseconds. */
const SILENCE_MS_MAX = 10_000;
const CHECK_MS = 500;
/** Writes wait for a leader for this time. Milliseconds. */
const HOLD_MS = 7_000;
/** The link leaves a server without a leader within this time. */
const LEADER_MS_MAX = 12_000;
/** For the first rows. While some arrive, there is no other limit: there can be many, and the way can be long. */
const FILL_MS_MAX = 24 * 3_600_000;

const OTHER_HISTORY = 'the other datacenter was restored or replaced, or the token has other permissions there';

/** The keys of one datacenter. */
export interface KeyStore {
  readonly datacenter: string;
  readonly view: Pick<View, 'tables'>;
  /** False if the condition of the command does not hold. */
  readonly write: (command: Command) => Promise<boolean>;
}

/** The state of another datacenter: a copy of the rows that are read, and writes. */
export class RemoteState {
  readonly view: FeedView;
  /** The other side has refused the token. */
  isDenied = false;
  private problem = 'no server can be reached';
  /** All rows belong to this history: one cluster, one restore, and one set of permissions. */
  private history: string | undefined;
  private hasOtherHistory = false;
  private readonly writes: Writes;

  constructor(
    private readonly client: StateClient,
    /** Of all reads and writes. */
    readonly token: string,
    private readonly ports: { readonly clock: Clock; readonly random: Random; readonly logger: Logger },
  ) {
    this.writes = new Writes(client, new LeaderHold(ports.clock, ports.random, { leaderHoldMs: HOLD_MS }));
    const state = { feed: (signal: AbortSignal) => this.open(signal) };
    // Metrics of its own: those of the agent are about the state of this datacenter.
    this.view = createReplica(
      { topics: 'on-demand', requireTimeoutMs: FILL_MS_MAX },
      { ...ports, state, metrics: new Metrics() },
    );
  }

  /** The cluster whose rows these are. Its ID is empty before its first leader has stored one, and up to 0.2.0. */
  get lineage(): ReturnType<typeof lineageOf> {
    return lineageOf(this.history ?? '');
  }

  /**
   * Runs `work` over the rows of these topics, which stay current until it ends. Rejects when they no longer do. The signal of
   * `work` then aborts, as with the given one.
   */
  async follow(
    topics: readonly Topic[],
    signal: AbortSignal,
    work: (signal: AbortSignal) => Promise<void>,
  ): Promise<void> {
    const ended = new AbortController();
    const either = anySignal([signal, ended.signal]);
    await this.view.start();
    const read = async (): Promise<void> => {
      await this.catchUp(either);
      await work(either);
    };
    try {
      await Promise.race([this.view.withTopics(topics, read), this.interruption(either)]);
    } finally {
      ended.abort();
      await this.view.stop();
      this.client.close();
    }
  }

  /** False if the condition of the command does not hold. */
  write(command: Command, origin: Origin): Promise<boolean> {
    return this.writes.ask(command, { token: this.token, origin });
  }

  close(): void {
    this.client.close();
  }

  /** Its keys. `origin` is that of the changes that are made there. */
  keys(datacenter: string, origin: Origin): KeyStore {
    const by = { token: this.token, origin };
    return { datacenter, view: this.view, write: (command) => this.writes.ask(command, by) };
  }

  /** Waits until the copy has everything that was written before this call. */
  async catchUp(signal: AbortSignal): Promise<void> {
    const { clock } = this.ports;
    for (const endMs = clock.monotonicMs() + LEADER_MS_MAX; !signal.aborted && clock.monotonicMs() < endMs;) {
      const fence = await this.client.readFence();
      if (fence.kind !== 'noLeader') return this.view.atLeast(fence.revision);
      await sleep(clock, CHECK_MS, signal);
    }
    throw new Error('the other datacenter has no leader');
  }

  /** Rejects when the other side refuses the token, or cannot be reached for some time. */
  private async interruption(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      if (this.hasOtherHistory) throw new Error(OTHER_HISTORY);
      if (this.isDenied || this.view.disconnectedMs > SILENCE_MS_MAX) throw new Error(this.problem);
      await sleep(this.ports.clock, CHECK_MS, signal);
    }
  }

  private open(signal: AbortSignal): FeedStream {
    try {
      const stream = this.client.feed(signal, this.token);
      return {
        send: (request) => stream.send(request),
        close: () => stream.close(),
        [Symbol.asyncIterator]: () => this.observed(stream),
      };
    } catch (error) {
      throw this.failed(error);
    }
  }

  private async *observed(stream: FeedStream): AsyncGenerator<FeedEvent> {
    try {
      let history = '';
      for await (const event of stream) {
        if (event.kind === 'progress') this.requireHistory((history = event.history ?? history));
        yield event;
      }
    } catch (error) {
      throw this.failed(error);
    }
  }

  /** Rows become visible with a progress event, so those of another history never do. */
  private requireHistory(history: string): void {
    this.history ??= history;
    this.hasOtherHistory ||= history !== this.history;
    if (this.hasOtherHistory) throw new Error(OTHER_HISTORY);
  }

  private failed(error: unknown): unknown {
    const denial = permissionDeniedReason(error);
    this.isDenied = denial !== undefined;
    this.problem = denial ?? messageOf(error);
    return error;
  }
}
