import type { Logger } from '@tribune/platform';

/** Logs once when the catalog begins to reject the ACL token of the watches, and once when it accepts it again. */
export class TokenStatus {
  private isRejected = false;

  constructor(private readonly logger: Logger) {}

  rejected(reason: string): void {
    if (!this.isRejected) this.logger.warn('the ACL token for DNS was rejected, queries get SERVFAIL', { reason });
    this.isRejected = true;
  }

  accepted(): void {
    if (this.isRejected) this.logger.info('the ACL token for DNS is accepted again');
    this.isRejected = false;
  }
}
