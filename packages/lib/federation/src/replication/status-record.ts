import { formatTime, parseTime } from '@tribune/http-api';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { REPLICATION_STATUS } from '@tribune/model';
import type { ReadTables, View } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import type { ServerWrites } from './server-writes';

export interface ReplicationStatus {
  readonly source: string;
  /** RFC 3339; undefined if it has not happened. */
  readonly lastSuccess?: string;
  readonly lastError?: string;
  readonly lastErrorMessage?: string;
}

export function statusNamed<S extends ReplicationStatus>({ entries }: ReadTables, name: string): S | undefined {
  const row = entries.get(REPLICATION_STATUS, unscoped(name));
  return row && (JSON.parse(row.value) as S);
}

/** The status is written at most this often while things change, and at least this often while nothing does. Milliseconds. */
const INTERVAL_MS_MIN = 1_000;
const INTERVAL_MS_MAX = 60_000;

/** Whether the last attempt has failed. */
const hasFailed = ({ lastSuccess, lastError }: ReplicationStatus): boolean =>
  lastError !== undefined && timeOf(lastError) >= timeOf(lastSuccess);

/** Whether the last success is as recent as that of a working replication. Its server's clock may be ahead. */
export const isRecent = ({ lastSuccess }: ReplicationStatus, nowMs: number): boolean =>
  Math.abs(nowMs - timeOf(lastSuccess)) < 1.5 * INTERVAL_MS_MAX;

const timeOf = (text = ''): number => parseTime(text) ?? 0;

/** Tells all servers of the datacenter how far the copying one is. */
export class StatusRecord<S extends ReplicationStatus> {
  private writtenAtMs = -Infinity;

  constructor(
    private readonly name: string,
    /** Before anything was copied. */
    private readonly initial: S,
    private readonly collaborators: {
      readonly view: View;
      readonly writes: ServerWrites;
      readonly clock: Clock;
      readonly logger: Logger;
    },
  ) {}

  /** Everything of the source is here. */
  async succeeded(details: Omit<S, keyof ReplicationStatus>): Promise<void> {
    const before = this.current();
    const next: S = { ...before, ...details, lastSuccess: this.now() };
    const ageMs = this.collaborators.clock.monotonicMs() - this.writtenAtMs;
    const isNews =
      hasFailed(before) || JSON.stringify({ ...next, lastSuccess: before.lastSuccess }) !== JSON.stringify(before);
    if (ageMs >= (isNews ? INTERVAL_MS_MIN : INTERVAL_MS_MAX)) await this.write(next);
  }

  async failed(lastErrorMessage: string): Promise<void> {
    await this.write({ ...this.current(), lastError: this.now(), lastErrorMessage });
  }

  /** Time since the last success, also of another server. Milliseconds. */
  get ageMs(): number {
    const { lastSuccess } = this.current();
    const { clock } = this.collaborators;
    return lastSuccess === undefined ? 0 : Math.max(0, clock.wallMs() - (parseTime(lastSuccess) ?? 0));
  }

  /** Another server may have written the last one. */
  private current(): S {
    const stored = statusNamed<S>(this.collaborators.view.tables, this.name);
    return stored?.source === this.initial.source ? stored : this.initial;
  }

  private async write(status: S): Promise<void> {
    const { writes, clock, logger } = this.collaborators;
    this.writtenAtMs = clock.monotonicMs();
    const value = JSON.stringify(status);
    try {
      await writes.ask({ type: 'entry-set', kind: REPLICATION_STATUS, name: unscoped(this.name), value });
    } catch (error) {
      logger.debug('status of replication not written', { reason: messageOf(error) });
    }
  }

  private now(): string {
    return formatTime(Math.floor(this.collaborators.clock.wallMs() / 1_000) * 1_000);
  }
}
