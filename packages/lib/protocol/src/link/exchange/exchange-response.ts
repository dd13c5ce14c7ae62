import { ServerResponse, type IncomingMessage } from 'node:http';
import { arePlain, headerValue, validHeaders } from '@tribune/platform/http';
import type { Sent, TunnelProto } from '../../grpc/messages';
import { packHeaders, PART_BYTES, WINDOW_BYTES } from './received-message';

export type ResponsePart = Partial<Sent<TunnelProto['Response']>>;

/** The stream that carries a response. */
export interface Outlet {
  send(part: ResponsePart): void;
  /** The response has a part, which the stream takes when it has room. */
  offer(response: ExchangeResponse): void;
  forget(response: ExchangeResponse): void;
}

const bytesOf = (chunk: unknown): Uint8Array =>
  chunk instanceof Uint8Array ? chunk : Buffer.from(typeof chunk === 'string' ? chunk : '');

/** A response without a socket. It goes to the agent as one message, or in parts if it is long or streams. */
export class ExchangeResponse extends ServerResponse {
  override headersSent = false;
  override writableEnded = false;
  override writableLength = 0;
  override closed = false;
  /** This is undefined once the head has been sent. */
  private packedHeaders: string | undefined = '';
  private readonly unsent: Uint8Array[] = [];
  private creditBytes = WINDOW_BYTES;

  constructor(
    request: IncomingMessage,
    readonly id: number,
    private readonly outlet: Outlet,
  ) {
    super(request);
  }

  /** The headers must be a list of names and values. */
  override writeHead(status: number, ...rest: unknown[]): this {
    const headers = (rest.at(-1) ?? []) as readonly string[];
    this.statusCode = status;
    this.headersSent = true;
    this.packedHeaders = packHeaders(arePlain(headers) ? headers : validHeaders(headers).map(headerValue));
    return this;
  }

  override flushHeaders(): void {
    if (this.packedHeaders !== undefined && !this.destroyed) this.sendHead(undefined);
  }

  override write(chunk: unknown): boolean {
    if (this.destroyed || this.writableEnded) return false;
    this.enqueue(bytesOf(chunk));
    return !PART_BYTES.isReachedBy(this.writableLength);
  }

  override end(chunk?: unknown): this {
    if (this.destroyed || this.writableEnded) return this;
    const body = bytesOf(chunk);
    this.writableEnded = true;
    if (this.packedHeaders === undefined || PART_BYTES.isExceededBy(body.length)) this.enqueue(body);
    else {
      this.sendHead(body);
      this.finish();
    }
    return this;
  }

  override destroy(): this {
    if (!this.destroyed) this.outlet.send({ id: this.id, aborted: true });
    this.finish();
    return this;
  }

  /** The agent's client has read this many further bytes. */
  credit(bytes: number): void {
    this.creditBytes += bytes;
    this.offer();
  }

  nextPart(): ResponsePart {
    const body = this.take();
    const more = !this.writableEnded || this.unsent.length > 0;
    this.creditBytes -= body.length;
    this.writableLength -= body.length;
    if (more) this.offer();
    else this.finish();
    if (more && this.unsent.length === 0) process.nextTick(() => this.emit('drain'));
    return { id: this.id, body: body as Buffer, more };
  }

  /** The response is complete, or nobody waits for it any more. */
  finish(): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.outlet.forget(this);
    process.nextTick(() => {
      this.closed = true;
      this.emit('close');
    });
  }

  private sendHead(whole: Uint8Array | undefined): void {
    const { id, statusCode: status, statusMessage: reason, packedHeaders: headers } = this;
    this.packedHeaders = undefined;
    this.outlet.send({ id, status, reason, headers, body: whole as Buffer | undefined, more: !whole });
  }

  private enqueue(bytes: Uint8Array): void {
    this.flushHeaders();
    this.unsent.push(bytes);
    this.writableLength += bytes.length;
    this.offer();
  }

  private offer(): void {
    if (this.unsent.length > 0 && this.creditBytes > 0) this.outlet.offer(this);
  }

  private take(): Uint8Array {
    const { unsent } = this;
    if (!PART_BYTES.isExceededBy(this.writableLength))
      return unsent.length === 1 ? unsent.pop()! : Buffer.concat(unsent.splice(0));
    const first = unsent.shift()!;
    if (PART_BYTES.isExceededBy(first.length)) unsent.unshift(first.subarray(PART_BYTES.value));
    return first.subarray(0, PART_BYTES.value);
  }
}
