import type { RowsMessage } from '../messages';
import { pollingSource } from './polling-source';
import type { SourceEvents, SourceRequest } from './source';
import { StreamSource } from './stream-source';
import { TopicLog } from './topic-log';

const RETRY_MS = { first: 500, max: 10_000 };

/** Follows topics over all interruptions, and keeps what it hears for tabs that come later. */
export class Follower {
  private readonly logs = new Map<string, TopicLog>();
  private readonly stopped = new AbortController();
  private isStreaming = true;
  private waitMs = RETRY_MS.first;
  private wake: () => void = () => undefined;

  constructor(
    readonly request: SourceRequest,
    private readonly events: SourceEvents,
  ) {
    void this.run();
  }

  /** What is known about a topic. */
  messagesOf(topic: string): readonly RowsMessage[] {
    return this.logs.get(topic)?.messages ?? [];
  }

  /** Does not wait for the next attempt. */
  hurry(): void {
    this.wake();
  }

  stop(): void {
    this.stopped.abort();
    this.wake();
  }

  private async run(): Promise<void> {
    const { signal } = this.stopped;
    const events: SourceEvents = {
      changed: (message) => this.take(message),
      beat: (revision) => {
        this.waitMs = RETRY_MS.first;
        this.events.beat(revision);
      },
      trouble: (problem) => this.events.trouble(problem),
    };
    const stream = new StreamSource(this.request, events);
    while (!signal.aborted) {
      if (this.isStreaming && (await stream.run(signal)) === 'unsupported') this.isStreaming = false;
      if (!this.isStreaming) await pollingSource(this.request, events, signal);
      if (!signal.aborted) await this.pause();
    }
  }

  /** Many browsers lose their connection together: they do not come back together. */
  private async pause(): Promise<void> {
    const ms = this.waitMs * (0.5 + Math.random() / 2);
    this.waitMs = Math.min(RETRY_MS.max, this.waitMs * 2);
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.wake = () => (clearTimeout(timer), resolve());
    });
  }

  private take(message: RowsMessage): void {
    let log = this.logs.get(message.topic);
    if (!log) this.logs.set(message.topic, (log = new TopicLog()));
    log.add(message);
    this.events.changed(message);
  }
}
