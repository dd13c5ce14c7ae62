import type { AuditSink } from '@tribune/catalog-api';
import { declareSize, messageOf, type Logger } from '@tribune/platform';
import { WAITING_MAX } from '../../host/audit-files';

const BATCH_CHARACTERS = declareSize({ name: 'launcher.auditBatchLength', default: 256 << 10, min: 1_024 });

/** Sends the events of the audit log to the owner, and keeps them while it is away. A lost stream can repeat a batch. */
export class OwnerAudit implements AuditSink {
  private readonly lines: string[] = [];
  private waiting = 0;
  private dropped = 0;
  private sending: Promise<void> | undefined;
  private failure = '';

  constructor(
    private readonly send: (lines: string) => Promise<unknown>,
    private readonly logger: Logger,
  ) {}

  write(line: string): void {
    if (this.waiting > WAITING_MAX) {
      if (this.dropped++ === 0) this.logger.error('audit log too slow, dropping events');
      return;
    }
    if (this.dropped > 0) this.logger.warn('audit log dropped events', { events: this.dropped });
    this.dropped = 0;
    this.lines.push(line);
    this.waiting += line.length;
    if (this.failure === '') void this.flush();
  }

  /** It never rejects: the lines stay for the next call. */
  flush(): Promise<void> {
    return (this.sending ??= this.sendAll().finally(() => (this.sending = undefined)));
  }

  private async sendAll(): Promise<void> {
    try {
      while (this.lines.length > 0) {
        let [batch, count] = ['', 0];
        while (count < this.lines.length && !BATCH_CHARACTERS.isReachedBy(batch.length)) batch += this.lines[count++]!;
        await this.send(batch);
        this.lines.splice(0, count);
        this.waiting -= batch.length;
      }
      this.failure = '';
    } catch (error) {
      if (this.failure === '') this.logger.error('audit log not written, retrying', { reason: messageOf(error) });
      this.failure = messageOf(error);
    }
  }
}
