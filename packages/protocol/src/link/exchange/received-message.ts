import { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';

/** A body up to this size is one message. A longer response comes in parts of it, and a longer request takes a tunnel. */
export const PART_BYTES = 64 << 10;
/** A server sends this much of a response ahead of the agent's client. */
export const WINDOW_BYTES = 8 * PART_BYTES;

/** Neither the name nor the value of a header can contain a line feed. */
export const packHeaders = (headers: readonly string[]): string => headers.join('\n');
export const unpackHeaders = (text: string): string[] => (text === '' ? [] : text.split('\n'));

/** A request or a response that has come in messages, for the code that also handles those of `node:http`. */
export class ReceivedMessage extends IncomingMessage {
  override httpVersion = '1.1';
  override httpVersionMajor = 1;
  override httpVersionMinor = 1;

  /** @param socket is shared with other messages, so this one neither reads nor closes it */
  constructor(
    socket: Socket | undefined,
    packedHeaders: string,
    private readonly source?: { resume(): void; cancel(): void },
  ) {
    super(socket as Socket);
    const raw = (this.rawHeaders = unpackHeaders(packedHeaders));
    const headers: Record<string, string> = {};
    for (let at = 1; at < raw.length; at += 2) {
      const name = raw[at - 1]!.toLowerCase();
      headers[name] = typeof headers[name] === 'string' ? `${headers[name]}, ${raw[at]}` : raw[at]!;
    }
    this.headers = headers;
  }

  /** Adds a part of the body. */
  add(bytes: Buffer, isLast: boolean): void {
    this.complete = isLast;
    if (bytes.length > 0) this.push(bytes);
    if (isLast) this.push(null);
  }

  override _read(): void {
    this.source?.resume();
  }

  /** As in Node, an error that nobody listens for is dropped. */
  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.source?.cancel();
    done(this.listenerCount('error') > 0 ? error : null);
  }
}
