import type { Session } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { entryIndexName } from '../tables/indexes';
import type { ReadTables } from '../tables/tables';
import type { CoordinateRow, EntryRow, SettingRow } from '../view/delta';
import type { Indexed } from '../view/view';
import { indexed } from './indexed';

export function session(tables: ReadTables, id: string): Indexed<Session | undefined> {
  const row = tables.sessions.get(id);
  return indexed(tables.indexes.get('sessions'), row, [`session/${id.toLowerCase()}`]);
}

export function sessions(tables: ReadTables): Indexed<readonly Session[]> {
  return indexed(tables.indexes.get('sessions'), [...tables.sessions.rows()], ['sessions']);
}

export function nodeSessions(tables: ReadTables, node: StoredName): Indexed<readonly Session[]> {
  return indexed(tables.indexes.get('sessions'), tables.sessions.onNode(node), [`node-sessions/${node.toLowerCase()}`]);
}

/** Coordinates of every node, or of one. */
export function coordinates(tables: ReadTables, node?: StoredName): Indexed<readonly CoordinateRow[]> {
  const rows = node === undefined ? [...tables.coordinates.rows()] : tables.coordinates.ofNode(node);
  return indexed(tables.indexes.get('coordinates'), rows, ['coordinates']);
}

export function setting(tables: ReadTables, name: string): Indexed<SettingRow | undefined> {
  const row = tables.settings.get(name);
  return indexed(row ? Math.max(row.modifyIndex, tables.indexes.floor) : tables.indexes.get('settings'), row, [
    'settings',
  ]);
}

/** All entries of a kind, by name. */
export function entries(tables: ReadTables, kind: string): Indexed<readonly EntryRow[]> {
  return indexed(tables.indexes.get(entryIndexName(kind)), tables.entries.ofKind(kind), [`entries/${kind}`]);
}

/** The index of the last change of an entry of these kinds. */
export const latestEntryIndex = (tables: ReadTables, kinds: readonly string[]): number =>
  Math.max(1, ...kinds.map((kind) => tables.indexes.get(entryIndexName(kind))));
