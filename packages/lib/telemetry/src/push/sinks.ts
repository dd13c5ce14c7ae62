import { createSocket, type Socket as UdpSocket } from 'node:dgram';
import { lookup } from 'node:dns';
import { connect, type Socket } from 'node:net';
import { UnixDatagram } from '@tribune/platform';

export type HostPort = { readonly host: string; readonly port: number };

/** Takes lines and never waits: what its receiver is too slow for is dropped. */
export interface Sink {
  send(lines: readonly string[]): void;
  close(): void;
}

/** With the headers of IP and UDP, a packet fits into an Ethernet frame. */
const PACKET_BYTES_MAX = 1_400;

/** Joins lines to packets. A longer line is left out. */
export function packetsOf(lines: readonly string[]): readonly Buffer[] {
  const packets: Buffer[] = [];
  let packet = '';
  let size = 0;
  for (const line of lines) {
    const length = Buffer.byteLength(line);
    if (length > PACKET_BYTES_MAX) continue;
    if (size + length > PACKET_BYTES_MAX) {
      packets.push(Buffer.from(packet));
      [packet, size] = ['', 0];
    }
    packet += line;
    size += length;
  }
  return packet === '' ? packets : [...packets, Buffer.from(packet)];
}

/** Tells the outcome of each delivery; undefined: it was sent. */
export type Outcome = (error?: Error | null) => void;

/** A host name is resolved for each delivery, and can have an address of either family. */
export class UdpSink implements Sink {
  private readonly sockets = new Map<number, UdpSocket>();
  private isBusy = false;
  private isClosed = false;

  constructor(
    private readonly to: HostPort,
    private readonly outcome: Outcome,
  ) {}

  send(lines: readonly string[]): void {
    if (this.isBusy) return;
    this.isBusy = true;
    lookup(this.to.host || '127.0.0.1', (error, address, family) => {
      this.isBusy = false;
      if (this.isClosed) return;
      if (error) return this.outcome(error);
      for (const packet of packetsOf(lines)) this.socketOf(family).send(packet, this.to.port, address, this.outcome);
    });
  }

  close(): void {
    this.isClosed = true;
    for (const socket of this.sockets.values()) socket.close();
  }

  private socketOf(family: number): UdpSocket {
    const socket = this.sockets.get(family) ?? createSocket(family === 6 ? 'udp6' : 'udp4').on('error', this.outcome);
    this.sockets.set(family, socket);
    return socket.unref();
  }
}

/** The agent of Datadog can listen on a Unix socket. */
export class UnixSink implements Sink {
  private readonly socket;

  constructor(
    path: string,
    private readonly outcome: Outcome,
  ) {
    this.socket = new UnixDatagram(path);
  }

  send(lines: readonly string[]): void {
    try {
      for (const packet of packetsOf(lines)) this.socket.send(packet);
      this.outcome();
    } catch (error) {
      this.outcome(error as Error);
    }
  }

  close(): void {
    this.socket.close();
  }
}

/** Connects again at the next delivery after the connection was lost. */
export class TcpSink implements Sink {
  private socket: Socket | undefined;

  constructor(
    private readonly to: HostPort,
    private readonly outcome: Outcome,
  ) {}

  send(lines: readonly string[]): void {
    const socket = (this.socket ??= this.open());
    if (socket.writableLength === 0) socket.write(lines.join(''), this.outcome);
  }

  close(): void {
    this.socket?.destroy();
  }

  private open(): Socket {
    const socket = connect({ ...this.to }).unref();
    socket.on('error', this.outcome).on('close', () => (this.socket = undefined));
    return socket.resume();
  }
}
