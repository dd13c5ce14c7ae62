import type { Clock, Logger } from '@tribune/platform';
import type { ServerId } from '../core/message';

/** Minimum time between two lines with the same text. */
const REPORT_INTERVAL_MS = 10_000;
/** After its start, a server may need this long to learn the addresses at which it can verify its peers. */
const LEARNING_MS = 30_000;

/** Logs the connections between servers that were rejected, which can be frequent. */
export class RejectionLog {
  private readonly nextMs = new Map<string, number>();
  private learnedMs = Infinity;

  constructor(
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {}

  started(): void {
    this.learnedMs = this.clock.monotonicMs() + LEARNING_MS;
  }

  stopped(): void {
    this.learnedMs = Infinity;
  }

  unconfirmed(server: ServerId, remote: string): void {
    const level = this.clock.monotonicMs() < this.learnedMs ? 'info' : 'warn';
    this.report(level, 'rejected a connection: it does not come from the server that it names', { server, remote });
  }

  keyless(server: ServerId, remote: string): void {
    this.report('warn', "rejected a connection: its server has proved none of this server's gossip keys", {
      server,
      remote,
    });
  }

  refusedBy(server: ServerId): void {
    const text = "a server refuses this server's Raft messages, because the two have no gossip key in common";
    this.report('warn', `${text}: check encrypt and serf/local.keyring`, { server });
  }

  private report(level: 'info' | 'warn', text: string, fields: Readonly<Record<string, string>>): void {
    const nowMs = this.clock.monotonicMs();
    if (nowMs < (this.nextMs.get(text) ?? 0)) return;
    this.nextMs.set(text, nowMs + REPORT_INTERVAL_MS);
    this.logger[level](text, fields);
  }
}
