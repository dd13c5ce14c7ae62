import type { Problem } from '../../api/problem';
import type { RowsMessage, Sender } from '../messages';
import { TopicLog } from './topic-log';
import { Watch, type WatchEnd } from './watch';

const RETRY_MS = { first: 500, max: 10_000 };
/** Time between two polls. Milliseconds. */
const POLL_MS = { stream: 1_000, shown: 1_000, hidden: 5_000 };

/** `stream`: it may keep a connection open. The others poll, less often if no tab that needs them is visible. */
export type Pace = keyof typeof POLL_MS;

/** What a follower needs of its owner. */
export interface FollowerPorts {
  rows(message: RowsMessage): void;
  /** The rows that follow belong to this history. */
  history(history: string): void;
  /** The agent was heard, or a request was accepted or has failed. */
  changed(): void;
  /** Runs a poll when a connection is free. */
  inTurn(poll: () => Promise<WatchEnd>): Promise<WatchEnd>;
  /** Until this time, streams are known not to get through. All followers share it. */
  readonly proxy: { buffersUntilMs: number };
}

/** A stream can also be mute for other reasons, so it is tried again after this time. Milliseconds. */
const BUFFERS_MS = 600_000;

/** Follows topics over all interruptions, and keeps what it hears for tabs that come later. */
export class Follower {
  /** When the rows were last known to be current. */
  currentMs = Date.now();
  problem: Problem | undefined;
  private readonly logs = new Map<string, TopicLog>();
  private readonly watch: Watch;
  private pace: Pace = 'hidden';
  private isStopped = false;
  /** The last stream had no heartbeat. If a poll has one, a proxy holds the events back. */
  private wasMute = false;
  private retryMs = RETRY_MS.first;
  private request = new AbortController();
  private wake: () => void = () => undefined;

  constructor(
    sender: Sender,
    topics: readonly string[],
    private readonly ports: FollowerPorts,
  ) {
    this.watch = new Watch(sender, topics, {
      accepted: () => this.setProblem(undefined),
      rows: (message) => this.take(message),
      history: (history) => {
        this.logs.clear();
        ports.history(history);
      },
      heard: () => this.hear(),
    });
    // Its owner sets the pace first.
    queueMicrotask(() => void this.run());
  }

  get revision(): number {
    return this.watch.revision;
  }

  /** What is known about a topic. */
  messagesOf(topic: string): readonly RowsMessage[] {
    return this.logs.get(topic)?.messages ?? [];
  }

  setPace(pace: Pace): void {
    const before = this.pace;
    this.pace = pace;
    if (pace === before) return;
    if (before === 'stream') this.request.abort();
    this.hurry();
  }

  /** Does not wait for the next attempt. */
  hurry(): void {
    this.wake();
  }

  /** Drops all rows. The next request begins with snapshots. */
  forget(): void {
    this.request.abort();
    this.logs.clear();
    this.watch.revision = 0;
  }

  stop(): void {
    this.isStopped = true;
    this.request.abort();
    this.wake();
  }

  private async run(): Promise<void> {
    while (!this.isStopped) {
      const { pace } = this;
      const request = (this.request = new AbortController());
      const isStream = pace === 'stream' && !this.wasMute && Date.now() >= this.ports.proxy.buffersUntilMs;
      const end = await (isStream
        ? this.watch.run('stream', request)
        : this.ports.inTurn(() => this.watch.run('poll', request)));
      if (this.isStopped) return;
      if (this.wasMute && end.hadHeartbeat) this.ports.proxy.buffersUntilMs = Date.now() + BUFFERS_MS;
      this.wasMute = isStream && end.wasSilent && !end.hadHeartbeat;
      if (end.problem) this.setProblem(end.problem);
      if (this.wasMute || this.pace !== pace) continue;
      await this.pause(!isStream && end.hadHeartbeat ? POLL_MS[pace] : this.nextRetryMs());
    }
  }

  /** Many browsers lose their connection together: they do not come back together. */
  private nextRetryMs(): number {
    const ms = this.retryMs * (0.5 + Math.random() / 2);
    this.retryMs = Math.min(RETRY_MS.max, this.retryMs * 2);
    return ms;
  }

  private pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.wake = () => (clearTimeout(timer), resolve());
    });
  }

  private hear(): void {
    this.retryMs = RETRY_MS.first;
    this.currentMs = Date.now();
    this.ports.changed();
  }

  private setProblem(problem: Problem | undefined): void {
    this.problem = problem;
    this.ports.changed();
  }

  private take(message: RowsMessage): void {
    let log = this.logs.get(message.topic);
    if (!log) this.logs.set(message.topic, (log = new TopicLog()));
    log.add(message);
    this.ports.rows(message);
  }
}
