import { createSocket } from 'node:dgram';
import { seededRandom } from '@tribune/platform';
import { type Message, PacketCodec, Keyring } from '@tribune/gossip/testing';
import { startProcessPool, seesAlive } from './process-pool';

const KEY = Buffer.alloc(32, 1);
const WRONG_KEY = Buffer.alloc(32, 2);
/** Number of packets after which the agent must have read all. */
const BATCH = 500;
const PACKET_BYTES_MAX = 1400;

/** Reports a missing member as alive and a live one as dead: outdated messages that are sent again. */
const NEWS: readonly Message[] = [
  { kind: 'suspect', incarnation: 0, node: 'n1', from: 'n2' },
  { kind: 'dead', incarnation: 0, node: 'n1', from: 'n2' },
];

/**
 * Random bytes, packets encrypted with a wrong key, and repeated packets for an encrypted agent: their effect on its
 * memory.
 */
export async function runMalformedPackets(packets: number): Promise<void> {
  const pool = await startProcessPool(3, ['--profile=brisk', `--encrypt=${KEY.toString('base64')}`]);
  const [victim] = pool;
  const socket = createSocket('udp4');
  const next = packetsOf();
  try {
    const before = victim!.cost().residentMiB;
    let most = before;
    for (let sent = 0; sent < packets; sent += BATCH) {
      for (let i = 0; i < BATCH; i++) socket.send(next(sent + i), victim!.ports.lanPort, '127.0.0.1');
      // The answer means that all earlier packets were read or dropped.
      await victim!.membership.localMember();
      most = Math.max(most, victim!.cost().residentMiB);
    }
    await seesAlive(victim!, 3);
    const members = await victim!.membership.members('lan');
    const cells = [`${packets} packets`, `${members.length} members, all alive`];
    process.stdout.write(`| ${[...cells, `memory +${(most - before).toFixed(1)} MiB at most`].join(' | ')} |\n`);
  } finally {
    socket.close();
    await Promise.all(pool.map((agent) => agent.kill()));
  }
}

/**
 * In turn: random bytes, messages with a wrong key, an encrypted packet with a flipped bit, and the same packet
 * repeatedly.
 */
function packetsOf(): (index: number) => Buffer {
  const random = seededRandom(1);
  const sealedWith = (key: Buffer): Buffer => {
    const security = { label: '', keyring: new Keyring([key]), verifyIncoming: true, verifyOutgoing: true };
    return new PacketCodec({ ...security, defaultPort: 1 }).encode(NEWS, true);
  };
  const [replayed, wrong] = [sealedWith(KEY), sealedWith(WRONG_KEY)];
  const flipped = (): Buffer => {
    const packet = Buffer.from(replayed);
    packet[random.integer(packet.length)]! ^= 1 << random.integer(8);
    return packet;
  };
  return (index) => {
    const kinds = [
      () => Buffer.from(random.bytes(1 + random.integer(PACKET_BYTES_MAX))),
      () => wrong,
      flipped,
      () => replayed,
    ];
    return kinds[index % kinds.length]!();
  };
}
