import type { AddressInfo } from 'node:net';
import { Duplex } from 'node:stream';
import { systemError } from './errors';
import type { Machine } from './machine';
import type { SimProcess } from './process';
import { Timeout, TURN_MS } from './timers';

/** Linux's times for repeating what got no answer. The pause doubles with each attempt. */
const RETRY = { synMs: 1_000, synLimitMs: 127_000, dataMs: 200, dataLimitMs: 924_000, pauseMsMax: 120_000 };

/** This is the default of Node's streams. */
const HIGH_WATER_MARK = 64 << 10;

/** Node stops reading after a short read, so it finds the end of a connection only in a later turn than the data before it. */
const END_DELAY_MS = 2 * TURN_MS;

type Segment = Buffer | 'fin' | 'reset';
type Done = (error?: Error | null) => void;

/** What listens on a port. */
export interface Acceptor {
  readonly owner: SimProcess;
  readonly allowHalfOpen: boolean;
  accept(socket: TcpSocket): void;
}

/** A socket of `node:net` on the simulated network. A write waits while the buffers of both sides are full. */
export class TcpSocket extends Duplex {
  connecting = false;
  bytesRead = 0;
  bytesWritten = 0;
  localPort: number | undefined;
  remotePort: number | undefined;
  remoteAddress: string | undefined;
  readonly remoteFamily = 'IPv4';
  private peer: TcpSocket | undefined;
  private readonly outbox: Segment[] = [];
  /** The bytes that have arrived, and that the process has not taken yet. */
  private unreadBytes = 0;
  private isReading = true;
  private blockedWrite: Done | undefined;
  private isSending = false;
  private wanDelayMs = 0;
  private hasSentFin = false;
  /** The machine lost power, and with it all knowledge of this connection. */
  private isForgotten = false;
  private isStalled = false;
  private idle: Timeout | undefined;
  private readonly forget: () => void;

  constructor(
    private readonly owner: SimProcess,
    allowHalfOpen = false,
    private readonly buffers = owner.machine.network.buffersAt(owner),
  ) {
    super({ allowHalfOpen, highWaterMark: Math.min(HIGH_WATER_MARK, buffers.bytes) });
    owner.sockets.add(this);
    this.forget = owner.atExit(() => {
      this.isForgotten = !owner.machine.isOn;
      this.destroy();
    });
  }

  get localAddress(): string {
    return this.owner.machine.address;
  }

  address(): Partial<AddressInfo> {
    return { address: this.localAddress, port: this.localPort, family: 'IPv4' };
  }

  /** @param port a number, or the path of a Unix socket */
  connect(port: number | string, host: string): this {
    const { machine } = this.owner;
    const target = machine.network.machineAt(host, machine);
    this.connecting = true;
    if (target) this.wanDelayMs = machine.network.wan.delayMs(machine, target);
    const isAnswered = (): boolean =>
      !!target &&
      machine.network.verdictOn(machine, target) !== 'drop' &&
      machine.network.carries(machine, target) &&
      machine.network.carries(target, machine);
    this.persist(RETRY.synMs, RETRY.synLimitMs, isAnswered, () => this.reach(target!, port, host));
    return this;
  }

  /** The machine at the other end, once the connection is open. */
  get remote(): Machine | undefined {
    return this.peer?.owner.machine;
  }

  /** Drops the packets of only this connection, as a middlebox does that has forgotten it. Returns what lets them pass again. */
  stall(): () => void {
    this.isStalled = true;
    return () => void (this.isStalled = false);
  }

  setTimeout(ms: number, listener?: () => void): this {
    this.idle?.close();
    this.idle = ms > 0 && !this.destroyed ? new Timeout(this.owner, ms, () => this.emit('timeout')) : undefined;
    if (listener) this[ms > 0 ? 'once' : 'off']('timeout', listener);
    return this;
  }

  destroySoon(): void {
    if (this.writableFinished) this.destroy();
    else this.end().once('finish', () => this.destroy());
  }

  readonly setNoDelay = (): this => this;
  readonly setKeepAlive = (): this => this;
  readonly ref = (): this => this;
  readonly unref = (): this => this;

  override _read(): void {
    this.isReading = true;
    this.peer?.flush();
  }

  override _writev(chunks: { chunk: Buffer }[], done: Done): void {
    const bytes = Buffer.concat(chunks.map(({ chunk }) => chunk));
    this.bytesWritten += bytes.length;
    this.idle?.refresh();
    if (this.owner.isAlive && bytes.length > 0) this.send(bytes);
    if (this.isOutboxFull) this.blockedWrite = done;
    else done();
  }

  override _final(done: Done): void {
    this.finish();
    done();
  }

  override _destroy(error: Error | null, done: Done): void {
    this.owner.sockets.delete(this);
    this.idle?.close();
    this.forget();
    if (this.isForgotten) this.outbox.length = 0;
    else this.finish();
    this.peer?.flush();
    this.unblock();
    done(error);
  }

  private get isOutboxFull(): boolean {
    return this.outbox.reduce((sum, { length }) => sum + length, 0) > this.buffers.bytes;
  }

  private get hasRoom(): boolean {
    return this.destroyed || (this.isReading && this.unreadBytes < this.buffers.bytes);
  }

  private unblock(): void {
    const done = this.blockedWrite;
    this.blockedWrite = undefined;
    if (done) this.owner.after(0, done);
  }

  private finish(): void {
    if (!this.hasSentFin) this.send('fin');
    this.hasSentFin = true;
  }

  private reach(target: Machine, port: number | string, host: string): void {
    if (this.destroyed || !this.owner.isAlive) return;
    const acceptor = target.network.tcp.at({ address: target.address, port, host }) as Acceptor | undefined;
    if (!acceptor?.owner.isAlive || target.network.verdictOn(this.owner.machine, target))
      return this.break(systemError('ECONNREFUSED', 'connect', `${target.address}:${port}`));
    const accepted = new TcpSocket(acceptor.owner, acceptor.allowHalfOpen, { ...this.buffers, readDelayMs: 0 });
    [this.peer, accepted.peer] = [accepted, this];
    accepted.wanDelayMs = this.wanDelayMs;
    if (typeof port === 'number') {
      this.localPort = accepted.remotePort = target.network.freePort();
      this.remotePort = accepted.localPort = port;
      [this.remoteAddress, accepted.remoteAddress] = [target.address, this.localAddress];
    }
    acceptor.owner.after(0, () => acceptor.accept(accepted));
    this.owner.after(0, () => {
      this.connecting = false;
      if (!this.destroyed) this.emit('connect');
    });
    this.flush();
  }

  private send(segment: Segment): void {
    const { timeline, machine } = this.owner;
    timeline.record(
      `tcp ${machine.name} ${this.remoteAddress} ${typeof segment === 'string' ? segment : segment.length}`,
    );
    this.outbox.push(segment);
    this.flush();
  }

  /** Sends as much as the buffer holds as one flight. Later segments wait for it, which keeps their order. */
  private flush(): void {
    const { peer } = this;
    if (!peer || this.isSending || this.outbox.length === 0) return;
    if (!peer.hasRoom && typeof this.outbox[0] !== 'string') return;
    const { machine } = this.owner;
    this.isSending = true;
    const { length } = this.outbox[0]!;
    const arrives = (): boolean =>
      !this.isStalled && !peer.isStalled && machine.network.carries(machine, peer.owner.machine, length);
    this.persist(RETRY.dataMs, RETRY.dataLimitMs, arrives, () => {
      this.isSending = false;
      peer.receive(this.takeFlight());
      if (!this.isOutboxFull) this.unblock();
      this.flush();
    });
  }

  private takeFlight(): Segment[] {
    const flight: Segment[] = [];
    for (let room = this.buffers.bytes; room > 0 && this.outbox.length > 0; room -= flight.at(-1)!.length) {
      const segment = this.outbox.shift()!;
      const fits = typeof segment === 'string' || segment.length <= room;
      flight.push(fits ? segment : segment.subarray(0, room));
      if (!fits) this.outbox.unshift(segment.subarray(room));
    }
    return flight;
  }

  private receive(segments: readonly Segment[]): void {
    const data = Buffer.concat(segments.filter((segment) => typeof segment !== 'string'));
    if (this.destroyed) return void (data.length > 0 && this.reset());
    this.unreadBytes += data.length;
    const take = (): void => {
      if (this.destroyed) return;
      if (data.length > 0) this.takeData(data);
      if (segments.includes('fin')) this.owner.after(END_DELAY_MS, () => this.destroyed || this.takeEnd());
      if (segments.includes('reset'))
        this.owner.after(END_DELAY_MS, () => this.destroy(systemError('ECONNRESET', 'read')));
    };
    if (this.buffers.readDelayMs > 0) this.owner.after(this.buffers.readDelayMs, take);
    else this.owner.enter(take);
  }

  /** A reset does not wait behind data that the peer has no room for. */
  private reset(): void {
    if (!this.peer!.hasRoom) this.outbox.length = 0;
    this.send('reset');
  }

  private takeData(bytes: Buffer): void {
    this.bytesRead += bytes.length;
    this.idle?.refresh();
    this.unreadBytes -= bytes.length;
    this.isReading = this.push(bytes);
    this.peer!.flush();
  }

  private takeEnd(): void {
    this.push(null);
    // As in Node, a socket without unread data ends even if nobody reads it.
    this.read(0);
  }

  /** Tries until the packet gets through, with growing pauses, or gives the connection up. */
  private persist(firstMs: number, limitMs: number, getsThrough: () => boolean, arrived: () => void): void {
    const { timeline, machine } = this.owner;
    const endMs = timeline.nowMs + limitMs;
    const attempt = (pauseMs: number): void => {
      if (getsThrough()) timeline.after(machine.network.latencyMs() + this.wanDelayMs, arrived);
      else if (timeline.nowMs >= endMs) this.break(systemError('ETIMEDOUT', this.connecting ? 'connect' : 'read'));
      else timeline.after(pauseMs, () => attempt(Math.min(2 * pauseMs, RETRY.pauseMsMax)));
    };
    attempt(firstMs);
  }

  private break(error: Error): void {
    this.owner.enter(() => this.destroy(error));
  }
}
