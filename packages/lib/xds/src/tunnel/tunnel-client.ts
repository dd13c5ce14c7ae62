import { connect, type Socket } from 'node:net';
import type { Clock } from '@tribune/platform';
import type { OfferedStream } from '@tribune/protocol';
import { END, FrameWriter, MESSAGE, OPEN, readFrames, type Caller, type Ending, type FrameType } from './frames';

export type EnvoyCall = OfferedStream['call'];

/** These are gRPC statuses. */
export const RESOURCE_EXHAUSTED = 8;
const UNAVAILABLE = 14;

const RETRY_MS = 50;
/** While more than this waits for the worker, no further requests of proxies are read. */
const BACKLOG_BYTES_MAX = 8 << 20;
/** Envoy gets one response of each kind at a time, so only a client that does not read can have more unsent ones. */
const UNSENT_MAX = 32;

/**
 * Carries the streams of Envoy proxies to one worker, over one Unix socket. A stream costs the agent much less than a gRPC call would.
 * Streams wait without a deadline while the worker starts, and end when it goes away.
 */
export class TunnelClient {
  private readonly calls = new Map<number, EnvoyCall>();
  private readonly paused = new Set<EnvoyCall>();
  private readonly frames = new FrameWriter(() => this.flush());
  private socket: Socket | undefined;
  private isConnected = false;
  private isClosed = false;
  private lastId = 0;

  constructor(
    private readonly path: () => string,
    private readonly clock: Clock,
  ) {}

  get streams(): number {
    return this.calls.size;
  }

  /** @param first the request that was already read from the call */
  open(call: EnvoyCall, caller: Caller, first: Buffer): void {
    const id = ++this.lastId;
    this.calls.set(id, call);
    if (!this.socket) this.connect();
    this.frames.add(id, OPEN, Buffer.from(JSON.stringify(caller)));
    this.pass(id, call, first);
    call.on('data', (request: Buffer) => this.pass(id, call, request));
    const ended = (): void => {
      this.paused.delete(call);
      if (this.calls.delete(id)) this.frames.add(id, END);
    };
    call.on('end', ended).on('error', ended).on('close', ended);
  }

  close(): void {
    this.isClosed = true;
    this.socket?.destroy();
  }

  private pass(id: number, call: EnvoyCall, request: Buffer): void {
    if (!this.calls.has(id)) return;
    this.frames.add(id, MESSAGE, request);
    if (this.frames.bytes + (this.socket?.writableLength ?? 0) > BACKLOG_BYTES_MAX) this.paused.add(call.pause());
  }

  private flush(): void {
    if (this.isConnected && this.frames.bytes > 0) this.socket!.write(this.frames.take(), () => this.resume());
  }

  private resume(): void {
    if ((this.socket?.writableLength ?? 0) > BACKLOG_BYTES_MAX) return;
    for (const call of this.paused) call.resume();
    this.paused.clear();
  }

  private connect(): void {
    if (this.isClosed) return;
    const socket = (this.socket = connect(this.path()));
    socket.on('connect', () => {
      this.isConnected = true;
      this.flush();
    });
    // The event `close` follows each error.
    socket.on('error', () => undefined).on('close', () => this.disconnected());
    readFrames(socket, (id, type, payload) => this.receive(id, type, payload));
  }

  private disconnected(): void {
    // Nothing was sent while the worker was not listening, so the streams can wait for it.
    if (!this.isConnected && this.calls.size > 0 && this.frames.bytes <= 2 * BACKLOG_BYTES_MAX)
      return void this.clock.setTimer(RETRY_MS, () => this.connect());
    this.isConnected = false;
    this.socket = undefined;
    for (const id of [...this.calls.keys()])
      this.refuse(id, { code: UNAVAILABLE, details: 'the process that configures proxies is not running' });
    this.frames.take();
  }

  private receive(id: number, type: FrameType, payload: Buffer): void {
    const call = this.calls.get(id);
    if (!call) return;
    if (type === END) return this.refuse(id, JSON.parse(payload.toString()) as Ending);
    if (call.writableLength < UNSENT_MAX) return void call.write(payload);
    call.emit('error', { code: RESOURCE_EXHAUSTED, details: 'the proxy does not read its responses' });
  }

  private refuse(id: number, ending: Ending): void {
    const call = this.calls.get(id)!;
    this.calls.delete(id);
    call.emit('error', ending);
  }
}
