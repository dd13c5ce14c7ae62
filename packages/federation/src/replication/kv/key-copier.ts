import type { KvEntry } from '@tribune/model';
import type { Command } from '@tribune/state-store';
import { DEFAULT_TENANT, qualify, type StoredName } from '@tribune/tenancy';
import type { KeyStore } from '../../datacenters/remote-state';
import { timeOf } from './change-times';
import { changeTimes } from './change-times-task';
import { fingerprint, winnerOf, type Side } from './merge';
import type { ReadableKeys } from './readable-keys';
import type { ReplicationRule } from './rule';
import type { SyncedKeys } from './synced-keys';

export interface ReplicatedChange {
  readonly datacenter: string;
  readonly key: string;
  readonly action: 'set' | 'delete';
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
    const winner = winnerOf({ ...prints, last }, this.rule, () => this.newest(name, entries));
    if (!winner) {
      if (this.rule.bothWays && !this.rule.dryRun) synced.set(name, prints.source);
      return undefined;
    }
    if (!entries.source && (await this.isHidden(name))) return undefined;
    const loser = winner === 'source' ? 'destination' : 'source';
    const { datacenter, write } = stores[loser];
    const key = this.keyIn(loser, name);
    const change: ReplicatedChange = { datacenter, key, action: entries[winner] ? 'set' : 'delete' };
    if (this.rule.dryRun) return change;
    // If the key changes meanwhile, it is compared again.
    if (!(await write(replacing(key, entries[loser], entries[winner])))) return undefined;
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

  /** The time of a deletion is known for a while; after that, the other change counts. */
  private newest(name: string, entries: Readonly<Record<Side, KvEntry | undefined>>): Side {
    const changedMs = (side: Side): number => {
      const { tables } = this.collaborators.stores[side].view;
      const index = entries[side]?.modifyIndex ?? tables.tombstones.get(this.keyIn(side, name))?.index;
      return index === undefined ? 0 : timeOf(changeTimes(tables), index, tables.indexes.floor);
    };
    return changedMs('destination') > changedMs('source') ? 'destination' : 'source';
  }
}

function replacing(key: StoredName, present: KvEntry | undefined, wanted: KvEntry | undefined): Command {
  const index = present?.modifyIndex ?? 0;
  const operation = wanted
    ? ({ verb: 'cas', key, value: wanted.value, flags: wanted.flags, index } as const)
    : ({ verb: 'delete-cas', key, index } as const);
  return { type: 'kv', operation };
}
