import { connect, type Socket } from 'node:net';
import { foregroundClock } from '@tribune/platform/clock';

const RESPONSE_MS = 10_000;
const LENGTH_BYTES = 2;

/** Sends DNS queries over TCP, where a response has all its records. Each connection carries one query at a time. */
export class DnsConnections {
  private readonly idle: Socket[] = [];

  constructor(private readonly server: { readonly host: string; readonly port: number }) {}

  /** Servers close a connection after some queries or seconds, so a failure on a used one is no error. */
  async exchange(message: Uint8Array): Promise<Uint8Array> {
    const used = this.idle.pop();
    const response = used?.writable ? await this.exchangeOn(used, message).catch(() => undefined) : undefined;
    return (
      response ??
      this.exchangeOn(
        connect(this.server).on('error', () => undefined),
        message,
      )
    );
  }

  close(): void {
    for (const socket of this.idle.splice(0)) socket.destroy();
  }

  private async exchangeOn(socket: Socket, message: Uint8Array): Promise<Uint8Array> {
    const timer = foregroundClock.setTimer(RESPONSE_MS, () =>
      socket.destroy(new Error(`no response in ${RESPONSE_MS / 1000} s`)),
    );
    try {
      socket.write(Buffer.concat([Buffer.of(message.length >> 8, message.length & 0xff), message]));
      let received = Buffer.alloc(0);
      for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
        received = Buffer.concat([received, chunk as Buffer]);
        if (received.length < LENGTH_BYTES || received.length < LENGTH_BYTES + received.readUInt16BE()) continue;
        this.idle.push(socket);
        return received.subarray(LENGTH_BYTES);
      }
      throw new Error('the server has closed the connection');
    } finally {
      timer.cancel();
    }
  }
}
