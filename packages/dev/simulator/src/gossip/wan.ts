import { PROFILES } from '@tribune/gossip';
import { SimPool } from '@tribune/gossip/testing';
import { seededRandom } from '@tribune/platform';

/** The servers of many datacenters in one pool, as the WAN pool connects them. */
export interface WanOptions {
  readonly datacenters: number;
  readonly serversEach: number;
  readonly seed: number;
  /** Share of packets that are lost. */
  readonly loss?: number;
}

/** One way between the datacenters that are farthest away from one another. Milliseconds. */
const FARTHEST_MS = 150;
const SETTLE_MS = 10_000;
const MINUTE_MS = 60_000;

/** Datacenters are spread over a square. Server `n7` of 5 each is in the second one. */
function wanPool({ datacenters, serversEach, seed, loss = 0 }: WanOptions): SimPool {
  const random = seededRandom(seed);
  const places = Array.from({ length: datacenters }, () => [random.next(), random.next()] as const);
  const placeOf = (name: string) => places[Math.floor(Number(name.slice(1)) / serversEach)]!;
  const distanceMs = (from: string, to: string): number => {
    const [[x, y], [u, v]] = [placeOf(from), placeOf(to)];
    return (Math.hypot(x - u, y - v) / Math.SQRT2) * FARTHEST_MS;
  };
  const pool = new SimPool({ seed, knobs: PROFILES.wan, loss, distanceMs });
  pool.addConverged(datacenters * serversEach);
  pool.run(SETTLE_MS);
  return pool;
}

export interface WanResult {
  /** Packets and bytes that a server sends in a second without any change. */
  readonly packets: number;
  readonly bytes: number;
  /** Until every server knows a change of one. Milliseconds. */
  readonly spreadMs: number;
  /** Until the first and every server knows that one has crashed. Milliseconds. */
  readonly firstMs: number;
  readonly detectedMs: number;
}

export function runWan(options: WanOptions): WanResult {
  const pool = wanPool(options);
  const others = pool.nodes.size - 1;
  for (const node of pool.nodes.values()) Object.assign(node, { packetsSent: 0, bytesSent: 0 });
  pool.run(MINUTE_MS);
  const nodes = [...pool.nodes.values()];
  const perSecond = (of: 'packetsSent' | 'bytesSent'): number =>
    nodes.reduce((sum, node) => sum + node[of], 0) / nodes.length / (MINUTE_MS / 1000);
  const [packets, bytes] = [perSecond('packetsSent'), perSecond('bytesSent')];
  const spread = heardBy(pool, 'updated', others, () => pool.setMeta('n0', 'news'));
  const detected = heardBy(pool, 'departed', others, () => pool.kill('n0'));
  return { packets, bytes, spreadMs: spread.at(-1)!, firstMs: detected[0]!, detectedMs: detected.at(-1)! };
}

/** When each of the others learned what `change` does to the first server, in milliseconds after it. */
function heardBy(pool: SimPool, kind: 'updated' | 'departed', others: number, change: () => void): readonly number[] {
  const beganMs = pool.nowMs;
  const heard = new Map<string, number>();
  pool.observe = ({ atMs, node, fact }) => {
    if (fact.kind === kind && fact.member.name === 'n0' && node !== 'n0') heard.set(node, atMs - beganMs);
  };
  change();
  while (heard.size < others && pool.nowMs < beganMs + 10 * MINUTE_MS) pool.run(100);
  return heard.size < others ? [Infinity] : [...heard.values()].sort((a, b) => a - b);
}

/** Servers that run and were declared dead by another one in this time. */
export function falselyDead(options: WanOptions, minutes: number): number {
  const pool = wanPool(options);
  let count = 0;
  pool.observe = ({ fact }) => {
    if (fact.kind === 'departed') count += 1;
  };
  pool.run(minutes * MINUTE_MS);
  return count;
}
