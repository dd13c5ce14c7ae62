import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

/** One connection through proxies, on which a request is answered every now and then. */
export class LastingConnection {
  /** Why it has ended; undefined while it is open. */
  end: string | undefined;

  private constructor(private readonly socket: Socket) {
    socket.on('error', ({ message }) => (this.end ??= message));
    socket.on('close', () => (this.end ??= 'closed by the proxy'));
  }

  static async open(port: number): Promise<LastingConnection> {
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
    return new LastingConnection(socket);
  }

  /** The first line of the answer to a request. */
  async ask(): Promise<string> {
    if (this.end !== undefined) return this.end;
    this.socket.write('GET / HTTP/1.1\r\nHost: db\r\n\r\n');
    const [answer] = (await Promise.race([
      once(this.socket, 'data'),
      once(this.socket, 'close').then(() => [this.end ?? 'closed']),
    ])) as [Buffer | string];
    return String(answer).split('\r\n')[0]!;
  }

  close(): void {
    this.socket.destroy();
  }
}
