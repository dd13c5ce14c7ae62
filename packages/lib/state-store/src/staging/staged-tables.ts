import { keyChangeIn, STAGED_KEY, type KeyChange, type KvEntry } from '@tribune/model';
import { tenantOf, type StoredName } from '@tribune/tenancy';
import { entryIndexName } from '../tables/indexes';
import { coversKey } from '../tables/key-prefix';
import { frozenTables, type ReadTables } from '../tables/tables';
import { WrappedTables } from '../tables/wrapped-tables';
import type { EntryRow } from '../view/delta';
import { isFirst, type KeyReader } from './first-clients';

/** No answer about keys has a lower index: clients can have seen a staged value that has gone back. */
export const STAGED_INDEX = entryIndexName(STAGED_KEY);

interface Staged {
  readonly change: KeyChange;
  /** The stored entry, and what the first clients see in its place. */
  shown?: { readonly of: KvEntry; readonly entry: KvEntry };
}

/** Rows are immutable, so each is parsed once. */
const parsed = new WeakMap<EntryRow, Staged>();

function stagedIn(row: EntryRow): Staged | undefined {
  let staged = parsed.get(row);
  if (!staged) {
    const change = keyChangeIn(row.value);
    if (change) parsed.set(row, (staged = { change }));
  }
  return staged;
}

/** Whether some clients have another value for a key that begins like this. Here the empty prefix includes all tenants. */
export const hasStaged = ({ indexes, entries }: ReadTables, prefix: StoredName): boolean =>
  indexes.get(STAGED_INDEX) > 0 &&
  entries.ofKind(STAGED_KEY).some(({ name }) => prefix === '' || coversKey(prefix, name));

/** The entry as this client sees it. A later write of the key is for everybody, and ends the staged value at once. */
function entryFor(tables: ReadTables, entry: KvEntry, reader: KeyReader): KvEntry {
  const row = tables.entries.get(STAGED_KEY, entry.key);
  const staged = row && stagedIn(row);
  if (!staged) return entry;
  const { Value, Flags, Base, First = [], Ended } = staged.change;
  if (Ended !== undefined || Value === undefined || Base !== entry.modifyIndex) return entry;
  if (!isFirst(First, reader, tables, tenantOf(entry.key).partition)) return entry;
  if (staged.shown?.of !== entry) {
    const value = new Uint8Array(Buffer.from(Value, 'base64'));
    // With the index of the stored value, a check-and-set that is based on this one would publish it to everybody.
    staged.shown = { of: entry, entry: { ...entry, value, flags: BigInt(Flags), modifyIndex: row.modifyIndex } };
  }
  return staged.shown.entry;
}

/** The state as one client sees it: queries run on it unchanged, and find the values that some clients get first. */
export class StagedTables extends WrappedTables implements ReadTables {
  readonly kv: ReadTables['kv'];

  constructor(
    all: ReadTables,
    private readonly reader: KeyReader,
  ) {
    super(all);
    const { kv } = all;
    const shown = (entry: KvEntry): KvEntry => entryFor(all, entry, reader);
    const one = (entry: KvEntry | undefined): KvEntry | undefined => entry && shown(entry);
    this.kv = {
      size: kv.size,
      find: (like) => one(kv.find(like)),
      *rows(after) {
        for (const entry of kv.rows(after)) yield shown(entry);
      },
      get: (key) => one(kv.get(key)),
      withPrefix: (prefix) => kv.withPrefix(prefix).map(shown),
      eachWithPrefix: (prefix, visit) => kv.eachWithPrefix(prefix, (entry) => visit(shown(entry))),
      heldBy: (session) => kv.heldBy(session).map(shown),
    };
  }

  get nodes(): ReadTables['nodes'] {
    return this.all.nodes;
  }

  get services(): ReadTables['services'] {
    return this.all.services;
  }

  get checks(): ReadTables['checks'] {
    return this.all.checks;
  }

  get sessions(): ReadTables['sessions'] {
    return this.all.sessions;
  }

  get coordinates(): ReadTables['coordinates'] {
    return this.all.coordinates;
  }

  /** For `frozenTables`. */
  clone(): StagedTables {
    return new StagedTables(frozenTables(this.all), this.reader);
  }
}
