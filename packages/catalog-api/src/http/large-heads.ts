import type { IncomingMessage, ServerResponse } from 'node:http';
import { withinHeap } from '@tribune/platform';

type Head = Pick<IncomingMessage, 'url' | 'rawHeaders'>;

/** The limits for the number of requests bound the memory of heads up to this size. */
const SMALL_BYTES = 2_048;

/** Returns by how much the URL and the headers of a request exceed the usual size. */
export function excessBytesOf({ url = '', rawHeaders }: Head): number {
  let bytes = url.length;
  for (const text of rawHeaders) bytes += text.length;
  return Math.max(0, bytes - SMALL_BYTES);
}

/** Bounds the URLs and headers of the requests in progress. Their parts are the keys under which requests wait or are shared. */
export class LargeHeads {
  constructor(private freeBytes: number = withinHeap(128 << 20, 1 / 32)) {}

  /** Returns false if there is no room. Otherwise the request has its room until its response closes. */
  admit(request: IncomingMessage, response: ServerResponse): boolean {
    const bytes = excessBytesOf(request);
    if (bytes === 0) return true;
    const { socket } = request;
    if (bytes > this.freeBytes || socket.destroyed) return false;
    this.freeBytes -= bytes;
    let isHeld = true;
    const release = (): void => {
      if (isHeld) this.freeBytes += bytes;
      isHeld = false;
      socket.off('close', release);
    };
    response.once('close', release);
    // A pipelined response that is still queued is not closed with its connection.
    if (!response.socket) socket.setMaxListeners(0).once('close', release);
    return true;
  }
}
