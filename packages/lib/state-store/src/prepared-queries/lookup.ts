import type { PreparedQuery } from '@tribune/http-api';
import { PREPARED_QUERY } from '@tribune/model';
import { unscoped } from '@tribune/tenancy';
import { malformedUuid } from '../commands/uuid';
import { entries } from '../queries/records';
import type { ReadTables } from '../tables/tables';
import type { EntryRow } from '../view/delta';
import { compileTemplate, isTemplate, type Render } from './template';

/** A stored query with its row. */
export interface StoredQuery {
  readonly query: PreparedQuery;
  readonly row: EntryRow;
}

interface Parsed {
  readonly query: PreparedQuery;
  render?: Render;
}

/** Rows are immutable, so each is parsed, and its template compiled, once. */
const parsedRows = new WeakMap<EntryRow, Parsed>();

function parsed(row: EntryRow): Parsed {
  let known = parsedRows.get(row);
  if (!known) parsedRows.set(row, (known = { query: JSON.parse(row.value) as PreparedQuery }));
  return known;
}

export const stored = (row: EntryRow): StoredQuery => ({ query: parsed(row).query, row });

/** By id, or by name, or else the template with the longest name that the given name starts with. */
export function findQuery(tables: ReadTables, idOrName: string, segment = ''): StoredQuery | undefined {
  if (idOrName === '') throw new Error('Missing Query ID');
  const byId = malformedUuid(idOrName) === undefined && tables.entries.get(PREPARED_QUERY, unscoped(idOrName));
  if (byId) {
    if (isTemplate(parsed(byId).query))
      throw new Error('prepared query templates can only be resolved up by name, not by ID');
    return stored(byId);
  }
  const row = rowNamed(tables, idOrName);
  if (!row) return undefined;
  const known = parsed(row);
  if (!isTemplate(known.query)) return stored(row);
  known.render ??= compileTemplate(known.query);
  return { query: known.render(idOrName, segment), row };
}

/** Made once per change of the queries. */
interface Names {
  readonly index: number;
  readonly byName: ReadonlyMap<string, EntryRow>;
  /** What follows a dot in a name: `b.c` and `c` for `a.b.c`. */
  readonly above: ReadonlySet<string>;
  /** Longest name first. */
  readonly templates: readonly (readonly [name: string, row: EntryRow])[];
}

const namesOf = new WeakMap<ReadTables, Names>();

function namesIn(tables: ReadTables): Names {
  const { index, value: rows } = entries(tables, PREPARED_QUERY);
  const known = namesOf.get(tables);
  if (known?.index === index) return known;
  const named = rows.map((row) => [parsed(row).query.Name.toLowerCase(), row] as const);
  const templates = named.filter(([, row]) => isTemplate(parsed(row).query));
  templates.sort(([a], [b]) => b.length - a.length);
  const above = new Set(named.flatMap(([name]) => suffixesOf(name)));
  const names: Names = { index, byName: new Map(named.filter(([name]) => name !== '')), above, templates };
  namesOf.set(tables, names);
  return names;
}

/** DNS cannot ask for a longer name. */
const DNS_NAME_MAX = 255;

const suffixesOf = (name: string): readonly string[] =>
  name.length > DNS_NAME_MAX || !name.includes('.')
    ? []
    : Array.from(name.matchAll(/\./g), ({ index }) => name.slice(index + 1));

/** Whether the name of a query ends with a dot and this name. */
export const isAboveQuery = (tables: ReadTables, name: string): boolean =>
  namesIn(tables).above.has(name.toLowerCase());

function rowNamed(tables: ReadTables, name: string): EntryRow | undefined {
  const wanted = name.toLowerCase();
  const { byName, templates } = namesIn(tables);
  return byName.get(wanted) ?? templates.find(([prefix]) => wanted.startsWith(prefix))?.[1];
}

/** Why a query may not be stored beside the others, in Consul's words. */
export function conflictOf(tables: ReadTables, query: PreparedQuery): string | undefined {
  const { byName, templates } = namesIn(tables);
  const isOther = (row: EntryRow | undefined): boolean => row !== undefined && row.name !== query.ID;
  const name = query.Name.toLowerCase();
  if (name === '') {
    const isTaken = isTemplate(query) && templates.some(([prefix, row]) => prefix === '' && isOther(row));
    return isTaken ? 'a query template with an empty name already exists' : undefined;
  }
  if (isOther(byName.get(name))) return `name '${query.Name}' aliases an existing query name`;
  return tables.entries.get(PREPARED_QUERY, unscoped(name))
    ? `name '${query.Name}' aliases an existing query ID`
    : undefined;
}
