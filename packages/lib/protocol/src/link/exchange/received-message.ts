import { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { declareSize } from '@tribune/platform';
import type { StreamedResponse } from '../http-request';

/** A body up to this size is one message. A longer response comes in parts of it, and a longer request takes a tunnel. */
export const PART_BYTES = declareSize({ name: 'protocol.partBytes', default: 64 << 10, min: 256, isShared: true });
/** A server sends this much of a response ahead of the agent's client. */
export const WINDOW_BYTES = 8 * PART_BYTES.value;

/** Neither the name nor the value of a header can contain a line feed. */
export const packHeaders = (headers: readonly string[]): string => headers.join('\n');
export const unpackHeaders = (text: string): string[] => (text === '' ? [] : text.split('\n'));

function headersByName(raw: readonly string[]): Record<string, string> {
  const headers: Record<string, string> = {};
  for (let at = 1; at < raw.length; at += 2) {
    const name = raw[at - 1]!.toLowerCase();
    headers[name] = typeof headers[name] === 'string' ? `${headers[name]}, ${raw[at]}` : raw[at]!;
  }
  return headers;
}

/** A request that has come in one message, for the code that also handles those of `node:http`. */
export class ReceivedRequest extends IncomingMessage {
  override httpVersion = '1.1';
  override httpVersionMajor = 1;
  override httpVersionMinor = 1;
  override complete = true;

  /** @param socket is shared with other requests, so this one neither reads nor closes it */
  constructor(socket: Socket, packedHeaders: string, body: Buffer) {
    super(socket);
    this.rawHeaders = unpackHeaders(packedHeaders);
    this.headers = headersByName(this.rawHeaders);
    if (body.length > 0) this.push(body);
    this.push(null);
  }

  /** As in Node, an error that nobody listens for is dropped. */
  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    done(this.listenerCount('error') > 0 ? error : null);
  }
}

/** A response that comes in parts. The server gets credit for a part when the reader has made room for the next one. */
export class ReceivedResponse extends PassThrough implements StreamedResponse {
  readonly headers: Record<string, string>;
  complete = false;
  private owedBytes = 0;

  constructor(
    readonly statusCode: number,
    readonly statusMessage: string,
    readonly rawHeaders: string[],
    private readonly giveCredit: (bytes: number) => void,
  ) {
    super();
    this.headers = headersByName(rawHeaders);
    // The connection can be lost before the response has a reader, and an error without a listener ends the process.
    this.on('error', () => undefined);
  }

  add(part: Buffer, isLast: boolean): void {
    this.complete = isLast;
    if (isLast) this.end(part);
    else this.write(part, () => this.consumed(part.length));
  }

  private consumed(bytes: number): void {
    this.owedBytes += bytes;
    if (!PART_BYTES.isReachedBy(this.owedBytes) || this.complete || this.destroyed) return;
    this.giveCredit(this.owedBytes);
    this.owedBytes = 0;
  }
}
