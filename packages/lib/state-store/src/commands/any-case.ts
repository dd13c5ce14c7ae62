import { ANY_CASE, CONFIG_ENTRY_KINDS } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';
import type { EntryRow } from '../view/delta';

type Entries = Pick<ReadTables, 'entries'>;

/**
 * Whether names of entries have no letter case for commands. Earlier versions tell them apart, and all servers have to apply
 * a command alike.
 */
export const ignoresCase = ({ entries }: Entries): boolean => entries.get(ANY_CASE.kind, ANY_CASE.name) !== undefined;

/** The entry with this name, as commands find it. */
export const entryNamed = (tables: Entries, kind: string, name: StoredName): EntryRow | undefined =>
  tables.entries.get(kind, name) ?? (ignoresCase(tables) ? tables.entries.named(kind, name) : undefined);

/** The configuration entries that a new one with this name replaces, besides the one with the same spelling. */
export const otherSpellings = (tables: Entries, { kind, name }: Pick<EntryRow, 'kind' | 'name'>): readonly EntryRow[] =>
  CONFIG_ENTRY_KINDS.includes(kind) && ignoresCase(tables)
    ? tables.entries.spellings(kind, name).filter((row) => row.name !== name)
    : [];
