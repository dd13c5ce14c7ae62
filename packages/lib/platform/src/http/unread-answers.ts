import type { ServerResponse } from 'node:http';
import { withinMemory } from '../memory/memory-limit';
import { withinTimerRange } from '../clock/clock';

/** If a client reads nothing of its answer for this time, the connection is closed to free memory. Milliseconds. */
export const STALLED_READER_MS = 60_000;

/** Sends a body after its headers, and closes the connection of a client that does not read it. */
export function endBody(response: ServerResponse, bytes: string | Buffer, stalledMs: number): void {
  response.end(bytes);
  if (response.writableLength === 0) return;
  cutOffWhenStalled(response, stalledMs);
  if (typeof bytes !== 'string') unsent.add(bytes, response);
}

/** Memory of answers that clients have not read yet. Shared bytes are counted once. */
export class UnsentBodies {
  private readonly readers = new Map<Buffer, number>();
  private bytes = 0;

  constructor(private readonly bytesMax: number) {}

  /** Closes the connection if the limit is exceeded. */
  add(body: Buffer, response: Pick<ServerResponse, 'once' | 'destroy'>): void {
    const readers = this.readers.get(body) ?? 0;
    if (readers === 0) this.bytes += body.length;
    this.readers.set(body, readers + 1);
    response.once('close', () => this.remove(body));
    if (this.bytes > this.bytesMax) response.destroy();
  }

  private remove(body: Buffer): void {
    const readers = this.readers.get(body)! - 1;
    if (readers > 0) return void this.readers.set(body, readers);
    this.readers.delete(body);
    this.bytes -= body.length;
  }
}

const unsent = new UnsentBodies(withinMemory(512 * 1_048_576, 1 / 8));

/** Until the answer has been sent. */
export function cutOffWhenStalled(response: ServerResponse, stalledMs: number): void {
  const { socket } = response;
  if (!socket) return;
  const cutOff = (): void => void socket.destroy();
  socket.setTimeout(withinTimerRange(stalledMs), cutOff);
  response.once('close', () => {
    socket.setTimeout(0);
    socket.removeListener('timeout', cutOff);
  });
}
