import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

/** Connections that are opened at the same time. */
const OPENING_MAX = 100;

/** Many clients with an event stream each, and no more memory than their sockets. */
export class StreamClients {
  private readonly sockets: Socket[] = [];
  /** Events other than heartbeats, from all streams. */
  events = 0;
  bytes = 0;
  private expected: { left: number; readonly done: () => void } | undefined;

  constructor(private readonly port: number) {}

  /** Resolves when every stream has sent its snapshot. */
  async open(paths: readonly string[]): Promise<void> {
    for (let from = 0; from < paths.length; from += OPENING_MAX)
      await Promise.all(paths.slice(from, from + OPENING_MAX).map((path) => this.openOne(path)));
  }

  /** Resolves after this many further events. */
  next(count: number): Promise<void> {
    return new Promise((done) => (this.expected = { left: count, done }));
  }

  close(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  private async openOne(path: string): Promise<void> {
    const socket = connect(this.port, '127.0.0.1');
    this.sockets.push(socket);
    await once(socket, 'connect');
    const snapshot = new Promise<void>((resolve, reject) => {
      const fail = (reason: string): void => reject(new Error(`GET ${path} failed: ${reason}`));
      socket.on('error', reject).on('close', () => fail('the agent closed the connection'));
      socket.once('data', (head: Buffer) => {
        if (!head.toString().startsWith('HTTP/1.1 200')) fail(head.toString());
      });
      socket.on('data', (chunk: Buffer) => {
        this.bytes += chunk.length;
        const events = chunk.toString('latin1').split('event: ').length - 1;
        if (events === 0) return;
        resolve();
        this.received(events);
      });
    });
    socket.write(`GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`);
    await snapshot;
  }

  private received(events: number): void {
    this.events += events;
    const { expected } = this;
    if (!expected) return;
    expected.left -= events;
    if (expected.left > 0) return;
    this.expected = undefined;
    expected.done();
  }
}
