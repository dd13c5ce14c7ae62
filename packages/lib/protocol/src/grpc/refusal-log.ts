import type { Socket } from 'node:net';
import { systemClock, unmappedAddress, type Logger } from '@tribune/platform';

/** Time between two log lines about refused connections. */
const REPORT_INTERVAL_MS = 10_000;

/** Tells why connections are refused, without a line for each: anybody can open many. */
export class RefusalLog {
  private nextReportMs = 0;

  constructor(private readonly logger: Logger) {}

  refuse(socket: Socket, reason: string): void {
    const client = socket.remoteAddress && unmappedAddress(socket.remoteAddress);
    socket.destroy();
    this.report(client, reason);
  }

  report(client: string | undefined, reason: string): void {
    const nowMs = systemClock.monotonicMs();
    if (nowMs < this.nextReportMs) return;
    this.nextReportMs = nowMs + REPORT_INTERVAL_MS;
    this.logger.warn('connection refused', { client, reason });
  }
}
