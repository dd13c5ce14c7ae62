import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { partitionOfPool } from '@tribune/model';
import { listenDualStack, type Count } from '@tribune/platform';
import type { Endpoint, Message, Ping, StateExchange } from '../core/messages';
import type { StreamPingOutcome } from '../core/prober';
import type { Packet } from '../core/ready';
import type { GossipMetrics } from '../metrics';
import { labelHeader, labelOf } from './codec/label';
import { decodeMessage, encodeMessage } from './codec/message-codec';
import { MessageType } from './codec/message-types';
import { PacketCodec } from './codec/packet-codec';
import {
  decodeExchange,
  decodeStreamError,
  decodeUserStream,
  encodeExchange,
  encodeStreamError,
  decryptStreamMessage,
  encryptStream,
  type StreamSecurity,
} from './codec/stream-codec';
import { malformed } from './codec/wire-error';
import { DatagramSocket, plainHost } from './datagram-socket';
import { callStream } from './stream-client';
import type { FarConnection, FarMembers } from './far-members';
import { PacketReader, PacketStreams } from './packet-streams';
import { StreamServer } from './stream-server';
import { inTurns } from './turns';

export interface PoolTransportOptions extends StreamSecurity {
  readonly pool: string;
  /** Own name: pings over TCP must contain it. */
  readonly name: string;
  readonly bindAddress: string;
  readonly port: number;
  readonly streamTimeoutMs: number;
  readonly connectionsMax: number;
  /** @default all members answer at their address */
  readonly far?: FarMembers | undefined;
  /** The pool whose port this one shares. Their labels tell their messages apart. @default it has its own port */
  readonly host?: PoolTransport | undefined;
}

export interface TransportHandlers {
  message(message: Message, from: Endpoint): void;
  /** After all messages of a packet. */
  packetEnd(): void;
  /** A peer sent its state; resolves with this member's state from before the merge. */
  exchange(remote: StateExchange): Promise<StateExchange>;
  malformed(error: unknown, from: Endpoint): void;
  /** This server has refused the pool of a partition, because the cluster has tenancy disabled. */
  tenancyOff?: ((server: Endpoint, hasJoined: boolean) => void) | undefined;
}

type Traffic = Readonly<Record<'packets' | 'udpBytes' | 'tcpBytes', Count>>;

/** How many ports to try when the system selects one for TCP that is in use for UDP. */
const BIND_ATTEMPTS = 10;

/** Packets over UDP, state exchanges and fallback pings over TCP, on the same port. */
export class PoolTransport {
  /** Agents that ask for the pool of a partition are told so. */
  isTenancyOff = false;
  /** Whether this member has exchanged its state with another one since it started. */
  private hasJoined = false;
  private datagrams: DatagramSocket | undefined;
  private streams: StreamServer | undefined;
  private packets: PacketCodec;
  private readonly farPackets: PacketStreams | undefined;
  /** The pools that share this port, by their labels. */
  private readonly guests = new Map<string, PoolTransport>();
  private readonly sent: Traffic;
  private readonly received: Traffic;
  private boundPort = 0;
  private read = 0;
  private readonly stopped = new AbortController();

  constructor(
    private readonly options: PoolTransportOptions,
    private readonly handlers: TransportHandlers,
    private readonly metrics: GossipMetrics,
  ) {
    this.packets = this.packetCodec(options.port);
    const { pool } = options;
    this.sent = trafficOf(pool, metrics.packetsSent, metrics.bytesSent);
    this.received = trafficOf(pool, metrics.packetsReceived, metrics.bytesReceived);
    const lost = (): void => metrics.ignored.inc({ pool, reason: 'unreachable' });
    this.farPackets = options.far && new PacketStreams(options.far, lost);
  }

  get port(): number {
    return this.boundPort;
  }

  /** Number of packets read so far. */
  get packetsRead(): number {
    return this.options.host?.read ?? this.read;
  }

  /** Bytes of a packet that are not messages. */
  get overheadBytes(): number {
    return this.packets.overheadBytes;
  }

  async open(): Promise<void> {
    const { host, label } = this.options;
    if (host) {
      Object.assign(this, { boundPort: host.port, packets: this.packetCodec(host.port) });
      return void host.guests.set(label, this);
    }
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.bind();
      } catch (error) {
        if (this.options.port !== 0 || attempt === BIND_ATTEMPTS) throw error;
      }
    }
  }

  async close(): Promise<void> {
    this.stopped.abort();
    this.options.host?.guests.delete(this.options.label);
    this.farPackets?.close();
    await Promise.all([this.datagrams?.close(), this.streams?.close()]);
    this.datagrams = undefined;
  }

  send({ to, messages, checksum }: Packet): void {
    const bytes = this.packets.encode(messages, checksum);
    this.sent.packets.count++;
    this.sent.udpBytes.count += bytes.length;
    if (this.isFar(to)) this.farPackets!.send(to.name!, bytes);
    else (this.options.host ?? this).datagrams?.send(bytes, to);
  }

  /** A connection of a member that this one cannot reach either. */
  accept(socket: Socket, kind: FarConnection): void {
    if (!this.streams || !this.datagrams) return void socket.destroy();
    if (kind === 'stream') return this.streams.accept(socket);
    const from = { host: plainHost(socket.remoteAddress ?? ''), port: socket.remotePort ?? 0 };
    const reader = new PacketReader();
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk: Buffer) => {
      try {
        for (const packet of reader.push(chunk)) this.packetReceived(packet, from);
      } catch (error) {
        this.handlers.malformed(error, from);
        socket.destroy();
      }
    });
  }

  private isFar({ name }: Endpoint): boolean {
    return name !== undefined && this.options.far?.isFar(name) === true;
  }

  private dial(to: Endpoint): Duplex {
    if (this.isFar(to)) return this.options.far!.connect(to.name!, 'stream');
    return connect({ host: to.host, port: to.port, noDelay: true });
  }

  /** Sends `local` and returns the state of the other member. */
  async exchange(to: Endpoint, local: StateExchange): Promise<StateExchange> {
    const answer = await this.call(to, await inTurns(encodeExchange(local)), this.options.streamTimeoutMs);
    if (answer[0] === MessageType.error) {
      const reason = decodeStreamError(answer);
      if (reason === TENANCY_OFF && partitionOfPool(this.options.label) !== undefined)
        this.handlers.tenancyOff?.(to, this.hasJoined);
      throw malformed(`remote error: ${reason}`);
    }
    if (answer[0] !== MessageType.pushPull)
      throw malformed(`unexpected message type ${answer[0]} in the answer to a push/pull`);
    return this.readExchange(answer);
  }

  /** Whether the member answers over TCP. */
  async ping(to: Endpoint, ping: Ping, timeoutMs: number): Promise<StreamPingOutcome> {
    try {
      const member = { ...to, name: ping.node };
      const answer = decodeMessage(await this.call(member, encodeMessage(ping), timeoutMs), this.boundPort);
      return answer.kind === 'ack' && answer.seqNo === ping.seqNo ? 'reached' : 'silent';
    } catch (error) {
      const cause = (error as Error).cause as NodeJS.ErrnoException | undefined;
      return cause?.code === 'ECONNREFUSED' ? 'refused' : 'silent';
    }
  }

  private async bind(): Promise<void> {
    const { bindAddress: address, label, streamTimeoutMs: timeoutMs, connectionsMax, pool } = this.options;
    const streams = new StreamServer(
      { address, label, timeoutMs, connectionsMax, isGuest: (other) => this.guests.has(other) },
      {
        received: (body, { host, port }, of) => {
          const from = { host: plainHost(host), port };
          return this.guests.get(of)?.streamReceived(body, from) ?? this.streamReceived(body, from);
        },
        failed: (error, from, of) =>
          this.guests.get(of)?.streamFailed(error, from, of) ?? this.streamFailed(error, from, of),
        refused: () => this.metrics.ignored.inc({ pool, reason: 'connectionLimit' }),
      },
    );
    const port = await streams.open(this.options.port);
    try {
      const datagrams = await listenDualStack(address, (host) => this.openDatagrams(host, port));
      Object.assign(this, { streams, datagrams, boundPort: port, packets: this.packetCodec(port) });
    } catch (error) {
      await streams.close();
      throw error;
    }
  }

  private async openDatagrams(host: string, port: number): Promise<DatagramSocket> {
    const datagrams = new DatagramSocket(
      host,
      (packet, from) => this.packetReceived(packet, from),
      () => this.metrics.ignored.inc({ pool: this.options.pool, reason: 'unreachable' }),
    );
    try {
      await datagrams.open(port);
      return datagrams;
    } catch (error) {
      await datagrams.close();
      throw error;
    }
  }

  private packetCodec(defaultPort: number): PacketCodec {
    return new PacketCodec({ ...this.options, defaultPort });
  }

  private packetReceived(packet: Buffer, from: Endpoint): void {
    const { pool } = this.options;
    this.read += 1;
    const guest = this.guests.size > 0 ? this.guests.get(labelOf(packet)) : undefined;
    if (guest) return guest.packetReceived(packet, from);
    this.received.packets.count++;
    this.received.udpBytes.count += packet.length;
    const malformed = (error: unknown): void => {
      this.metrics.malformed.inc({ pool, transport: 'udp' });
      this.handlers.malformed(error, from);
    };
    try {
      for (const message of this.packets.decode(packet, malformed)) this.handlers.message(message, from);
    } catch (error) {
      malformed(error);
    }
    this.handlers.packetEnd();
  }

  private async streamReceived(bytes: Buffer, from: Endpoint): Promise<Buffer | undefined> {
    this.received.tcpBytes.count += bytes.length;
    const body = await inTurns(decryptStreamMessage(bytes, this.options));
    switch (body[0]) {
      case MessageType.pushPull:
        return this.wrap(await inTurns(encodeExchange(await this.handlers.exchange(await this.readExchange(body)))));
      case MessageType.ping:
        return this.answerPing(body);
      case MessageType.user:
        this.handlers.message({ kind: 'user', body: decodeUserStream(body) }, from);
        this.handlers.packetEnd();
        return undefined;
      default:
        throw malformed(`message type ${body[0]} is not allowed on a stream`);
    }
  }

  // A ping over TCP only tests whether this member runs: it gets its ack here and changes nothing.
  private answerPing(body: Buffer): Buffer | undefined {
    const ping = decodeMessage(body, this.boundPort);
    if (ping.kind !== 'ping' || (ping.node !== '' && ping.node !== this.options.name)) return undefined;
    return this.wrap(encodeMessage({ kind: 'ack', seqNo: ping.seqNo, payload: new Uint8Array() }));
  }

  private streamFailed(error: unknown, from: Endpoint, label: string): Buffer | undefined {
    this.metrics.malformed.inc({ pool: this.options.pool, transport: 'tcp' });
    this.handlers.malformed(error, from);
    const partition = label === this.options.label ? undefined : partitionOfPool(label);
    if (partition === undefined)
      return this.wrap(encodeStreamError(error instanceof Error ? error.message : 'malformed'));
    const reason = this.isTenancyOff ? TENANCY_OFF : noPool(partition);
    // The agent can decrypt the reason only if it is sent with the agent's own label.
    return encryptStream(encodeStreamError(reason), { ...this.options, label });
  }

  private async call(to: Endpoint, body: Buffer, timeoutMs: number): Promise<Buffer> {
    const { label } = this.options;
    const { signal } = this.stopped;
    // Only the side that opens a stream sends the label header; the label is authenticated both ways.
    const request = Buffer.concat([labelHeader(label), this.wrap(body)]);
    const answer = await callStream({ to, open: () => this.dial(to), request, timeoutMs, signal });
    this.received.tcpBytes.count += answer.length;
    return inTurns(decryptStreamMessage(answer, this.options));
  }

  private wrap(body: Buffer): Buffer {
    const bytes = encryptStream(body, this.options);
    this.sent.tcpBytes.count += bytes.length;
    return bytes;
  }

  private readExchange(body: Buffer): Promise<StateExchange> {
    this.hasJoined = true;
    return inTurns(decodeExchange(body, this.boundPort));
  }
}

/** Agents compare this text, so it must not change. */
const TENANCY_OFF = 'no gossip pool for partitions here: namespaces and admin partitions are not enabled';

const noPool = (partition: string): string =>
  `no gossip pool for partition ${JSON.stringify(partition)} here: join a server, and create the partition without DisableGossip`;

const trafficOf = (
  pool: string,
  packets: GossipMetrics['packetsSent'],
  bytes: GossipMetrics['bytesSent'],
): Traffic => ({
  packets: packets.of({ pool }),
  udpBytes: bytes.of({ pool, transport: 'udp' }),
  tcpBytes: bytes.of({ pool, transport: 'tcp' }),
});
