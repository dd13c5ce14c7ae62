import { BoundedMap, CodedError, type Clock } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { topicKey, type WatchKey } from '@tribune/state-store';
import { decodedName } from '@tribune/tenancy';
import { BEFORE_OWN_IDS, idAfter } from './subscription-ids';

export class ReplicaError extends CodedError<{ code: 'REPLICA_UNREACHABLE' } | { code: 'REPLICA_STOPPED' }> {}

export const noServer = (): ReplicaError => new ReplicaError({ code: 'REPLICA_UNREACHABLE' }, 'no server is known');

/** One topic in use. */
export interface Lease {
  readonly id: number;
  readonly topic: Topic;
  usedMs: number;
  /** Requests that read its rows or wait for a change: while there are any, the topic stays. */
  pins: number;
}

/** The topics of a partial view: it subscribes on first use and drops topics that were not used for a while. */
export class TopicLeases {
  private readonly byKey: BoundedMap<string, Lease>;
  private readonly prefixLengths = new Map<number, number>();
  private readonly ids = new Set<number>();
  private lastId = BEFORE_OWN_IDS;

  constructor(
    private readonly limits: { readonly topicsMax: number; readonly idleMs: number },
    private readonly clock: Clock,
    private readonly events: { taken(lease: Lease): void; dropped(lease: Lease): void },
  ) {
    this.byKey = new BoundedMap({
      sizeMax: limits.topicsMax,
      isPinned: (lease) => lease.pins > 0,
      onEvict: (lease) => this.drop(lease),
    });
  }

  get size(): number {
    return this.byKey.size;
  }

  all(): readonly Lease[] {
    return [...this.byKey.values()];
  }

  /** Marks the topic as used now; subscribes to a new one. */
  use(topic: Topic): Lease {
    const key = topicKey(topic);
    let lease = this.byKey.use(key);
    if (lease) {
      lease.usedMs = this.clock.monotonicMs();
      return lease;
    }
    this.ids.add((this.lastId = idAfter(this.lastId, this.ids)));
    lease = { id: this.lastId, topic, usedMs: this.clock.monotonicMs(), pins: 0 };
    this.byKey.set(key, lease);
    this.countPrefix(lease, 1);
    this.events.taken(lease);
    return lease;
  }

  /** Keeps these topics until the returned function is called. */
  hold(topics: readonly Topic[]): () => void {
    return this.pin(topics.map((topic) => this.use(topic)));
  }

  /** The same for all topics that these keys belong to. */
  holdKeys(keys: readonly WatchKey[]): () => void {
    const leases = new Set<Lease>();
    for (const key of keys) for (const topic of this.covering(key)) leases.add(topic);
    return this.pin([...leases]);
  }

  private pin(leases: readonly Lease[]): () => void {
    for (const lease of leases) lease.pins++;
    let isHeld = true;
    return () => {
      if (!isHeld) return;
      isHeld = false;
      for (const lease of leases) {
        lease.pins--;
        lease.usedMs = this.clock.monotonicMs();
      }
    };
  }

  /** There may be thousands of topics, so they are found by name. */
  private *covering(key: WatchKey): Generator<Lease> {
    for (const name of topicKeysCovering(key, this.prefixLengths.keys())) {
      const lease = this.byKey.get(name);
      if (lease) yield lease;
    }
  }

  dropIdle(): void {
    const beforeMs = this.clock.monotonicMs() - this.limits.idleMs;
    for (const lease of this.all()) if (lease.pins === 0 && lease.usedMs <= beforeMs) this.drop(lease);
  }

  /** Number of topics by length of their KV prefix. */
  private countPrefix({ topic }: Lease, step: 1 | -1): void {
    if (topic.kind !== 'kvPrefix') return;
    const { length } = topic.prefix;
    const count = (this.prefixLengths.get(length) ?? 0) + step;
    if (count > 0) this.prefixLengths.set(length, count);
    else this.prefixLengths.delete(length);
  }

  private drop(lease: Lease): void {
    this.byKey.delete(topicKey(lease.topic));
    this.ids.delete(lease.id);
    this.countPrefix(lease, -1);
    this.events.dropped(lease);
  }
}

/** Names of the topics that include this watch key; for KV prefixes only those with lengths that are in use. */
export function* topicKeysCovering(key: WatchKey, prefixLengths: Iterable<number>): Generator<string> {
  const slash = key.indexOf('/');
  const [table, name] = slash < 0 ? [key, ''] : [key.slice(0, slash), key.slice(slash + 1)];
  if (CATALOG_KEYS.has(table)) yield topicKey({ kind: 'catalog' });
  if (SESSION_KEYS.has(table)) yield topicKey({ kind: 'sessions' });
  if (table === 'node') yield topicKey({ kind: 'node', node: decodedName(name) });
  if (table === 'service' || table === 'connect') yield topicKey({ kind: 'service', service: decodedName(name) });
  if (table === 'entries') yield topicKey({ kind: 'entries', of: name });
  if (table !== 'kv' && table !== 'kv-prefix') return;
  for (const length of prefixLengths) {
    if (length <= name.length) yield topicKey({ kind: 'kvPrefix', prefix: decodedName(name.slice(0, length)) });
  }
}

const CATALOG_KEYS: ReadonlySet<string> = new Set([
  ...['nodes', 'services', 'checks', 'coordinates'],
  ...['node', 'service', 'connect'],
]);
const SESSION_KEYS: ReadonlySet<string> = new Set(['sessions', 'session', 'node-sessions']);
