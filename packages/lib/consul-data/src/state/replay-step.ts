import type { Command, EntryRow, ForeignTransaction, ReadTables } from '@tribune/state-store';
import type { ReplayNotes } from './replay-notes';

/** Consul commits a request first, and validates it while it applies it. This one has failed there, so it has no effect. */
export class Rejection extends Error {}

export function rejectIf(isRejected: boolean): void {
  if (isRejected) throw new Rejection();
}

export type EntryContent = Pick<EntryRow, 'kind' | 'name' | 'value'> & Partial<Pick<EntryRow, 'session'>>;

/** The effects of one request in Consul's log. A {@link Rejection} undoes all of them. */
export class ReplayStep {
  /** The names of its objects that have no place here. */
  readonly leftOut: string[] = [];

  constructor(
    readonly transaction: ForeignTransaction,
    public notes: ReplayNotes,
  ) {}

  get tables(): ReadTables {
    return this.transaction.read;
  }

  note(changed: ReplayNotes): void {
    this.notes = { ...this.notes, ...changed };
  }

  leaveOut(name: string | undefined): void {
    if (name !== undefined) this.leftOut.push(name);
  }

  /** Runs a command whose rules are the same as Consul's. */
  run(command: Command): void {
    const problem = this.transaction.run(command);
    if (problem !== undefined) throw new Rejection(problem);
  }

  /** As in Consul, the index rises even if nothing changes. Later requests can have that index as their condition. */
  set({ kind, name, value, session = '' }: EntryContent, former = this.tables.entries.get(kind, name)): void {
    const { index } = this.transaction;
    if (former && former.name !== name) this.transaction.removeEntry(former);
    const createIndex = former?.createIndex ?? index;
    this.transaction.putEntry({ kind, name, value, session, createIndex, modifyIndex: index });
  }

  /** The same for a setting. */
  setSetting(name: string, value: string): void {
    const { transaction } = this;
    const createIndex = this.tables.settings.get(name)?.createIndex ?? transaction.index;
    transaction.put('settings', { name, value, createIndex, modifyIndex: transaction.index });
    transaction.touch('settings');
  }

  remove(row: EntryRow | undefined): void {
    if (row) this.transaction.removeEntry(row);
  }
}
