import type { Duplex } from 'node:stream';
import { SystemTimer } from '@tribune/platform';
import type { FarMembers } from './far-members';
import { malformed } from './codec/wire-error';

/** A connection without packets is closed after this time. Milliseconds. */
const IDLE_MS = 2 * 60_000;
const LENGTH_BYTES = 4;
/** As much as UDP allows. */
const PACKET_BYTES_MAX = 65_536;
/** Where more waits to be sent, packets are lost, as on a network. */
const UNSENT_BYTES_MAX = 1 << 20;

interface Lane {
  readonly connection: Duplex;
  readonly idle: SystemTimer;
}

/** Sends packets over connections: each has its length before it, in four bytes. */
export class PacketStreams {
  private readonly lanes = new Map<string, Lane>();

  constructor(
    private readonly far: FarMembers,
    private readonly lost: () => void,
  ) {}

  send(member: string, packet: Uint8Array): void {
    try {
      const { connection, idle } = this.lanes.get(member) ?? this.open(member);
      if (connection.writableLength > UNSENT_BYTES_MAX) return this.lost();
      idle.restart();
      const length = Buffer.alloc(LENGTH_BYTES);
      length.writeUInt32BE(packet.length);
      connection.write(Buffer.concat([length, packet]));
    } catch {
      this.lost();
    }
  }

  close(): void {
    for (const { connection } of this.lanes.values()) connection.destroy();
  }

  private open(member: string): Lane {
    const connection = this.far.connect(member, 'packets');
    const idle = new SystemTimer(IDLE_MS, () => connection.destroy());
    const lane = { connection, idle };
    this.lanes.set(member, lane);
    connection.on('error', this.lost).on('close', () => {
      idle.cancel();
      if (this.lanes.get(member) === lane) this.lanes.delete(member);
    });
    // Members answer over connections of their own.
    connection.resume();
    return lane;
  }
}

/** Reads what {@link PacketStreams} of another member sends. Throws if it is something else. */
export class PacketReader {
  private received: Buffer = Buffer.alloc(0);

  *push(chunk: Buffer): Generator<Buffer> {
    this.received = this.received.length === 0 ? chunk : Buffer.concat([this.received, chunk]);
    while (this.received.length >= LENGTH_BYTES) {
      const end = LENGTH_BYTES + this.received.readUInt32BE(0);
      if (end > LENGTH_BYTES + PACKET_BYTES_MAX) throw malformed(`a packet of ${end - LENGTH_BYTES} bytes`);
      if (this.received.length < end) return;
      yield this.received.subarray(LENGTH_BYTES, end);
      this.received = this.received.subarray(end);
    }
  }
}
