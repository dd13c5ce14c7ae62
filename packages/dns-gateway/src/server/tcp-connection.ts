import type { Socket } from 'node:net';
import type { Clock, Timer } from '@tribune/platform';
import type { DnsBounds } from '../options';
import type { Answering } from './answering';
import type { TurnQueue } from './turn-queue';

export type ConnectionBounds = Pick<DnsBounds, 'tcpIdleMs' | 'tcpMessageMs' | 'tcpPipelineMax'>;

/** With more unsent data the client is not reading; no further query is answered until it does. */
const UNSENT_BYTES_MAX = 256 * 1024;
const LENGTH_BYTES = 2;

/**
 * One client on TCP (RFC 7766): length-prefixed messages, several concurrent queries, answered in any order. Two
 * timeouts: one for idle time between messages, and one for the rest of a message that has begun.
 */
export class TcpConnection {
  private received: Buffer = Buffer.alloc(0);
  private pending = 0;
  private ended = false;
  private idle: Timer | undefined;
  private message: Timer | undefined;

  constructor(
    private readonly socket: Socket,
    private readonly bounds: ConnectionBounds,
    private readonly collaborators: {
      readonly handler: Answering;
      readonly clock: Clock;
      readonly turns: TurnQueue;
      readonly active: () => void;
    },
  ) {
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => this.take(chunk));
    socket.on('end', () => this.finish());
    socket.on('drain', () => this.proceed());
    socket.on('error', () => socket.destroy());
    socket.on('close', () => this.cancelTimers());
    this.restartIdle();
  }

  close(): void {
    this.socket.destroy();
  }

  /** Closes when everything received is answered. */
  finish(): void {
    this.ended = true;
    this.endWhenDone();
  }

  private take(chunk: Buffer): void {
    this.received = this.received.length === 0 ? chunk : Buffer.concat([this.received, chunk]);
    this.proceed();
  }

  private proceed(): void {
    if (this.mayProceed() && this.hasMessage()) this.collaborators.turns.add(this.step);
    else this.await();
  }

  /** Answers one complete message. */
  private readonly step = (): boolean => {
    if (!this.socket.destroyed && this.mayProceed() && this.hasMessage()) {
      const end = LENGTH_BYTES + this.received.readUInt16BE(0);
      const packet = Buffer.from(this.received.subarray(LENGTH_BYTES, end));
      this.received = this.received.subarray(end);
      this.message?.cancel();
      this.message = undefined;
      this.restartIdle();
      this.collaborators.active();
      this.answer(packet);
    }
    if (!this.socket.destroyed && this.mayProceed() && this.hasMessage()) {
      this.socket.pause();
      return true;
    }
    this.await();
    this.endWhenDone();
    return false;
  };

  /** Reads on when there is room for more. The rest of a message has a timeout. */
  private await(): void {
    if (this.socket.destroyed) return;
    if (this.mayProceed()) this.socket.resume();
    else this.socket.pause();
    const hasPart = this.received.length > 0 && !this.hasMessage();
    if (hasPart) this.message ??= this.collaborators.clock.setTimer(this.bounds.tcpMessageMs, () => this.close());
  }

  private mayProceed(): boolean {
    return this.pending < this.bounds.tcpPipelineMax && this.socket.writableLength < UNSENT_BYTES_MAX;
  }

  private hasMessage(): boolean {
    return this.received.length >= LENGTH_BYTES && this.received.length >= LENGTH_BYTES + this.received.readUInt16BE(0);
  }

  private answer(packet: Buffer): void {
    const response = this.collaborators.handler.handle(packet, 'tcp', this.socket.remoteAddress ?? '');
    // Not a DNS query.
    if (!response) return this.close();
    if (!(response instanceof Promise)) return this.send(response);
    this.pending++;
    void response.then((later) => {
      this.pending--;
      if (later) this.send(later);
      this.proceed();
      this.endWhenDone();
    });
  }

  private send(response: Buffer): void {
    if (!this.socket.writable) return;
    const length = Buffer.allocUnsafe(LENGTH_BYTES);
    length.writeUInt16BE(response.length);
    this.socket.cork();
    this.socket.write(length);
    this.socket.write(response);
    this.socket.uncork();
  }

  private endWhenDone(): void {
    if (this.ended && this.pending === 0 && !this.hasMessage()) this.socket.destroySoon();
  }

  private restartIdle(): void {
    this.idle?.cancel();
    this.idle = this.collaborators.clock.setTimer(this.bounds.tcpIdleMs, () => this.close());
  }

  private cancelTimers(): void {
    this.idle?.cancel();
    this.message?.cancel();
  }
}
