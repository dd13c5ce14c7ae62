import { MapReading } from '@tribune/http-api';
import { hasTenants } from '@tribune/model';
import { isQualified, QUALIFIED_RANGE, type StoredName } from '@tribune/tenancy';
import type { Entries } from './entries';
import type { Entry, Kind, Stored } from './kind';
import { kindNamed } from './kinds';
import { printedWithTenants, qualifiedEntry } from './tenancy/qualified-entry';
import { TenantReading } from './tenancy/tenant-reading';

/** An entry as it is stored: `value` is its JSON. */
export interface EntryText {
  readonly kind: string;
  readonly name: StoredName;
  readonly value: string;
}

/** Rows are immutable, so each is read once. */
const known = new WeakMap<EntryText, Entry>();

export function entryOf(row: EntryText): Entry {
  let entry = known.get(row);
  if (!entry) {
    const kind = kindNamed(row.kind)!;
    const stored = JSON.parse(row.value) as object;
    // Entries from before the switch can have members such as `Namespace` in their references, which mean nothing.
    const namesTenants = isQualified(row.name) || 'Partition' in stored;
    const reading = namesTenants ? new TenantReading() : new MapReading();
    // Members that only later versions know are left out.
    const read = kind.type.read(stored, reading);
    if (reading.summary !== undefined)
      throw new Error(`stored entry ${row.kind}/${row.name} is invalid: ${reading.summary}`);
    known.set(row, (entry = { ...(namesTenants ? qualifiedEntry(kind, read, row.name) : read), Kind: row.kind }));
  }
  return entry;
}

export const storedOf = <E extends Entry>(row: EntryText & Omit<Stored<E>, 'entry'>): Stored<E> => ({
  ...row,
  entry: entryOf(row) as E,
});

/** An entry that concerns only the default tenant is stored without tenants, as earlier versions store it. */
export function textOf(entry: Entry): string {
  const kind = kindNamed(entry.Kind)!;
  const plain = storedText(entry.Kind, kind.type.print(entry, false) as Readonly<Record<string, unknown>>);
  const namesTenants = isQualified(entry.Name) || containsQualified(plain);
  return namesTenants ? storedText(entry.Kind, printedWithTenants(kind, entry)) : plain;
}

/** Whether a string in this JSON text begins with the marker of qualified names. */
export const containsQualified = (json: string): boolean => json.includes(QUALIFIED_STRING);

const QUALIFIED_STRING = JSON.stringify(QUALIFIED_RANGE[0]).slice(0, -1);

function storedText(kind: string, printed: Readonly<Record<string, unknown>>): string {
  const unset = unsetMembers(kind);
  const isStored = ([name, value]: readonly [string, unknown]): boolean =>
    !(name in unset) || JSON.stringify(value) !== JSON.stringify(unset[name]);
  return JSON.stringify(Object.fromEntries(Object.entries(printed).filter(isStored)));
}

const NONE: Readonly<Record<string, unknown>> = {};

/** What is not stored, because earlier versions do not know it, as long as it has these values. */
export function unsetMembers(kind: string): Readonly<Record<string, unknown>> {
  const { type, added } = kindNamed(kind) ?? {};
  if (!type || !added) return NONE;
  const empty = type.print(type.zero, false) as Readonly<Record<string, unknown>>;
  return Object.fromEntries(added.map((name) => [name, empty[name]]));
}

/** The entries of a table. */
export const entriesIn = (
  rows: {
    get(kind: string, name: StoredName): EntryText | undefined;
    ofKind(kind: string): readonly EntryText[];
  },
  isOn = hasTenants({ entries: rows }),
): Entries => ({
  hasTenants: isOn,
  get: <E extends Entry>({ kind }: Kind<E>, name: StoredName) => {
    const row = rows.get(kind, name);
    return row && (entryOf(row) as E);
  },
  ofKind: <E extends Entry>({ kind }: Kind<E>) => rows.ofKind(kind).map((row) => entryOf(row) as E),
});
