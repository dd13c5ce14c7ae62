import { parseGoDuration } from '@tribune/http-api';
import type { Member, MemberStatus } from '@tribune/model';
import { BoundedMap } from '@tribune/platform';
import type { MemberRecord } from '../core/member-table';
import type { LamportClock } from './lamport-clock';
import type { JoinIntent, LeaveIntent } from './serf-messages';
import { decodeTags, type Tags } from './tags-codec';

/** Stored intents about unknown members; above it the oldest are dropped. */
const RECENT_INTENTS_MAX = 8192;

interface Entry {
  record: MemberRecord;
  tags: Tags;
  status: MemberStatus;
  /** Lamport time of the last status change; orders intents that arrive out of order. */
  statusLtime: number;
  leftAtMs: number;
}

/** A member can say how long it is to be missed (Consul's `advertise_reconnect_timeout`). */
function ownTimeoutMs({ rc_tm: text }: Tags): number | undefined {
  const ns = text === undefined ? undefined : parseGoDuration(text);
  return ns === undefined ? undefined : ns / 1e6;
}

interface RecentIntent {
  readonly kind: 'join' | 'leave';
  readonly ltime: number;
  readonly atMs: number;
}

export type MemberChange = {
  readonly kind: 'join' | 'leave' | 'failed' | 'update' | 'reap';
  readonly member: Member;
};

/**
 * Members with their serf status. SWIM only knows that a member is gone. One that announced its leave (an intent with a
 * Lamport time) becomes `left`, any other `failed`.
 */
export class SerfMembers {
  private readonly entries = new Map<string, Entry>();
  private readonly intents = new BoundedMap<string, RecentIntent>({ sizeMax: RECENT_INTENTS_MAX });

  constructor(
    private readonly clock: LamportClock,
    private readonly changed: (change: MemberChange) => void,
  ) {}

  get size(): number {
    return this.entries.size;
  }

  get(name: string): Member | undefined {
    const entry = this.entries.get(name);
    return entry && toMember(entry);
  }

  all(): Member[] {
    return [...this.entries.values()].map(toMember);
  }

  names(status: MemberStatus): string[] {
    return [...this.entries.values()].filter((entry) => entry.status === status).map(({ record }) => record.name);
  }

  /** Servers that did not say good-bye: they failed, or were removed by others. */
  missingServers(): MemberRecord[] {
    return [...this.entries.values()].filter(isMissingServer).map(({ record }) => record);
  }

  isMissingServer(name: string): boolean {
    const entry = this.entries.get(name);
    return entry !== undefined && isMissingServer(entry);
  }

  /** Members that are leaving are omitted: a peer would take the time of the leave for that of a join. */
  statusLtimes(): Map<string, number> {
    const settled = [...this.entries].filter(([, { status }]) => status !== 'leaving');
    return new Map(settled.map(([name, { statusLtime }]) => [name, statusLtime]));
  }

  joined(record: MemberRecord): void {
    const known = this.entries.get(record.name);
    const entry = known ?? this.addEntry(record);
    Object.assign(entry, { record, tags: decodeTags(record.meta) });
    if (known) Object.assign(entry, { status: 'alive', leftAtMs: 0 });
    this.entries.set(record.name, entry);
    this.changed({ kind: 'join', member: toMember(entry) });
  }

  updated(record: MemberRecord): void {
    const entry = this.entries.get(record.name);
    if (!entry) return;
    Object.assign(entry, { record, tags: decodeTags(record.meta) });
    this.changed({ kind: 'update', member: toMember(entry) });
  }

  departed(record: MemberRecord, nowMs: number): void {
    const entry = this.entries.get(record.name);
    if (entry?.status !== 'leaving' && entry?.status !== 'alive') return;
    // SWIM reports `left` when the member itself announced it, even if its intent did not arrive.
    const hasLeft = entry.status === 'leaving' || record.state === 'left';
    Object.assign(entry, { record, status: hasLeft ? 'left' : 'failed', leftAtMs: nowMs });
    this.changed({ kind: hasLeft ? 'leave' : 'failed', member: toMember(entry) });
  }

  /** True when the intent is new and must be rebroadcast. */
  joinIntent({ node, ltime }: JoinIntent, nowMs: number): boolean {
    this.clock.witness(ltime);
    const entry = this.entries.get(node);
    if (!entry) return this.remember(node, { kind: 'join', ltime, atMs: nowMs });
    if (ltime <= entry.statusLtime) return false;
    entry.statusLtime = ltime;
    if (entry.status === 'leaving') {
      entry.status = 'alive';
      this.changed({ kind: 'update', member: toMember(entry) });
    }
    return true;
  }

  /** Like {@link joinIntent}; `prune` is left to the caller. */
  leaveIntent({ node, ltime }: LeaveIntent, nowMs: number): boolean {
    this.clock.witness(ltime);
    const entry = this.entries.get(node);
    if (!entry) return this.remember(node, { kind: 'leave', ltime, atMs: nowMs });
    if (ltime <= entry.statusLtime) return false;
    entry.statusLtime = ltime;
    if (entry.status === 'alive') entry.status = 'leaving';
    if (entry.status === 'failed') {
      entry.status = 'left';
      this.changed({ kind: 'leave', member: toMember(entry) });
    }
    return true;
  }

  /**
   * Whether the member is gone and has not joined after the intent. A state exchange can deliver the time of an intent before
   * the intent itself, and it advances the time of every member that has left.
   */
  isGoneSince({ node, ltime }: LeaveIntent): boolean {
    const entry = this.entries.get(node);
    return entry?.status === 'left' || (entry?.status === 'failed' && entry.statusLtime <= ltime);
  }

  statusLtime(name: string): number {
    return this.entries.get(name)?.statusLtime ?? 0;
  }

  /** Removes a member at once. */
  erase(name: string): void {
    const entry = this.entries.get(name);
    if (!entry) return;
    this.entries.delete(name);
    this.changed({ kind: 'reap', member: toMember(entry) });
  }

  reap(nowMs: number, timeouts: { failedMs: number; leftMs: number; intentMs: number }): void {
    for (const [name, { status, leftAtMs, tags }] of this.entries) {
      const failedMs = ownTimeoutMs(tags) ?? timeouts.failedMs;
      const timeoutMs = status === 'failed' ? failedMs : status === 'left' ? timeouts.leftMs : Infinity;
      if (nowMs - leftAtMs > timeoutMs) this.erase(name);
    }
    for (const [name, { atMs }] of this.intents) if (nowMs - atMs > timeouts.intentMs) this.intents.delete(name);
  }

  // An intent may arrive before the first message about the member.
  private addEntry(record: MemberRecord): Entry {
    const intent = this.intents.get(record.name);
    const status = intent?.kind === 'leave' ? 'leaving' : 'alive';
    return { record, tags: {}, status, statusLtime: intent?.ltime ?? 0, leftAtMs: 0 };
  }

  private remember(node: string, intent: RecentIntent): boolean {
    const known = this.intents.get(node);
    if (known && intent.ltime <= known.ltime) return false;
    this.intents.set(node, intent);
    return true;
  }
}

const isGone = (status: MemberStatus): boolean => status === 'failed' || status === 'left';

function toMember({ record, tags, status }: Entry): Member {
  const [protocolMin = 0, protocolMax = 0, protocolCurrent = 0, delegateMin = 0, delegateMax = 0, delegateCurrent = 0] =
    record.versions;
  return {
    name: record.name,
    address: record.host,
    port: record.port,
    tags,
    status,
    protocolMin,
    protocolMax,
    protocolCurrent,
    delegateMin,
    delegateMax,
    delegateCurrent,
  };
}

function isMissingServer({ status, record, tags }: Entry): boolean {
  return isGone(status) && record.state === 'dead' && tags.role === 'consul';
}
