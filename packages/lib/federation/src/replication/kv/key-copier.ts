import type { KvEntry } from '@tribune/model';
import type { Command } from '@tribune/state-store';
import { DEFAULT_TENANT, qualify, type StoredName } from '@tribune/tenancy';
import type { KeyStore } from '../../datacenters/remote-state';
import { changeTimeOf, newerSide, type ChangeTime } from './change-times';
import { fingerprint, undecided, winnerOf, type Side } from './merge';
import type { ReadableKeys } from './readable-keys';
import type { ReplicationRule } from './rule';
import type { SyncedKeys } from './synced-keys';

export interface ReplicatedChange {
  readonly datacenter: string;
  readonly key: string;
  /** In a `conflict`, both sides keep their values, because the times of their changes are not known. */
  readonly action: 'set' | 'delete' | 'conflict';
}

export interface KeyCopierCollaborators {
  readonly stores: Readonly<Record<Side, KeyStore>>;
  readonly synced: Pick<SyncedKeys, 'get' | 'set'>;
  /** In the source. */
  readonly readable: Pick<ReadableKeys, 'areAll' | 'include'>;
}

/** Makes single keys of two datacenters the same. Locks are not copied: their sessions belong to one datacenter. */
export class KeyCopier {
  /** Whether the source shows all keys. It is asked once, when the first one is missing there. */
  private showsAll: Promise<boolean> | undefined;

  constructor(
    private readonly rule: ReplicationRule,
    private readonly collaborators: KeyCopierCollaborators,
  ) {}

  /** `name` is the part behind the prefixes. Returns the change, which is not made in a dry run; undefined for none. */
  async copy(name: string): Promise<ReplicatedChange | undefined> {
    const { stores, synced } = this.collaborators;
    const entries = { source: this.entry('source', name), destination: this.entry('destination', name) };
    const prints = { source: fingerprint(entries.source), destination: fingerprint(entries.destination) };
    const last = this.rule.bothWays ? synced.get(name) : undefined;
    const times = { source: this.timeIn('source', name), destination: this.timeIn('destination', name) };
    const winner = winnerOf({ ...prints, last }, this.rule, () => newerSide(times));
    if (!winner) {
      if (this.rule.bothWays && !this.rule.dryRun) synced.set(name, prints.source);
      return undefined;
    }
    if (!entries.source && (await this.isHidden(name))) return undefined;
    if (winner === 'neither') {
      if (!this.rule.dryRun) synced.set(name, undecided(prints));
      return { datacenter: stores.destination.datacenter, key: this.keyIn('destination', name), action: 'conflict' };
    }
    const loser = winner === 'source' ? 'destination' : 'source';
    const { datacenter, write } = stores[loser];
    const key = this.keyIn(loser, name);
    const change: ReplicatedChange = { datacenter, key, action: entries[winner] ? 'set' : 'delete' };
    if (this.rule.dryRun) return change;
    // If the key changes meanwhile, it is compared again.
    if (!(await write(replacing(key, entries[loser], entries[winner], times[winner])))) return undefined;
    if (this.rule.bothWays) synced.set(name, prints[winner]);
    return change;
  }

  /** A key that the token may not read looks as if it was deleted. */
  private async isHidden(name: string): Promise<boolean> {
    const { readable } = this.collaborators;
    this.showsAll ??= readable.areAll(this.rule.prefix);
    return !(await this.showsAll) && !(await readable.include(this.keyIn('source', name)));
  }

  private keyIn(side: Side, name: string): StoredName {
    return qualify(DEFAULT_TENANT, (side === 'source' ? this.rule.prefix : this.rule.destination) + name);
  }

  private entry(side: Side, name: string): KvEntry | undefined {
    return this.collaborators.stores[side].view.tables.kv.get(this.keyIn(side, name));
  }

  private timeIn(side: Side, name: string): ChangeTime {
    return changeTimeOf(this.collaborators.stores[side].view.tables, this.keyIn(side, name));
  }
}

/** The copy keeps the time of the original, so that it does not win over a newer change in a third datacenter. */
function replacing(
  key: StoredName,
  present: KvEntry | undefined,
  wanted: KvEntry | undefined,
  { latestMs }: ChangeTime,
): Command {
  const where = { key, index: present?.modifyIndex ?? 0, ...(latestMs < Infinity && { changedMs: latestMs }) };
  const operation = wanted
    ? ({ verb: 'cas', ...where, value: wanted.value, flags: wanted.flags } as const)
    : ({ verb: 'delete-cas', ...where } as const);
  return { type: 'kv', operation };
}
