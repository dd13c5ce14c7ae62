import { TOKEN_USES } from '@tribune/model';
import type { EntryRow, EntrySetCommand, ReadTables } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import type { Place } from '../grant';
import { tokenWithAccessor } from './lookup';

export { TOKEN_USES };

/**
 * Entries tell when and from where tokens were last used. Each has the tokens whose accessors begin with the digit that is its
 * name, so that one small command reports many of them.
 */
const DIGITS: readonly string[] = [...'0123456789abcdef'];
/** A later use is worth a write after this time. */
const EXACTNESS_MS = 3_600_000;
/** In one entry. */
const TOKENS_MAX = 4_096;

export interface LastUse {
  /** Milliseconds since the Unix epoch; the last use can be an hour later. */
  readonly atMs: number;
  /** The agent that was asked, and its client; undefined if nobody has told. */
  readonly place?: Place | undefined;
}

/** By accessor. */
export type Uses = ReadonlyMap<string, LastUse>;

interface StoredUses {
  /** Nothing is known about earlier uses. Milliseconds, as all times here. */
  readonly since: number;
  /** Node and address, to which the uses refer by their position: most tokens are used from few places. */
  readonly places: readonly (readonly [node: string, address: string])[];
  readonly uses: Readonly<Record<string, readonly [atMs: number, place: number]>>;
}

interface KnownUses {
  readonly sinceMs: number;
  readonly uses: Uses;
}

/** Rows are immutable, so each is parsed once. */
const parsed = new WeakMap<EntryRow, KnownUses>();

function usesIn(row: EntryRow): KnownUses {
  let known = parsed.get(row);
  if (!known) parsed.set(row, (known = read(JSON.parse(row.value) as StoredUses)));
  return known;
}

function read({ since, places, uses }: StoredUses): KnownUses {
  const known = places.map(([node, address]): Place => ({ node, address }));
  const entries = Object.entries(uses).map(([accessor, [atMs, at]]) => [accessor, { atMs, place: known[at] }] as const);
  return { sinceMs: since, uses: new Map(entries) };
}

const rowOf = ({ entries }: ReadTables, accessor: string): EntryRow | undefined =>
  entries.get(TOKEN_USES, unscoped(accessor.charAt(0).toLowerCase()));

/** Undefined if no use is known. */
export function lastUse(tables: ReadTables, accessor: string): LastUse | undefined {
  const row = rowOf(tables, accessor);
  return row && usesIn(row).uses.get(accessor.toLowerCase());
}

/** The time from which on the token was certainly not used; undefined if nothing is known about its uses. */
export function unusedSinceMs(tables: ReadTables, accessor: string, createdMs: number): number | undefined {
  const row = rowOf(tables, accessor);
  if (!row) return undefined;
  const { sinceMs, uses } = usesIn(row);
  return uses.get(accessor.toLowerCase())?.atMs ?? Math.max(sinceMs, createdMs);
}

/** What is to be stored about these uses; nothing while what is stored is exact enough. */
export function useCommands(tables: ReadTables, uses: Uses, nowMs: number): readonly EntrySetCommand[] {
  return DIGITS.map(unscoped).flatMap((digit) => {
    const row = tables.entries.get(TOKEN_USES, digit);
    const known: KnownUses = row ? usesIn(row) : { sinceMs: nowMs, uses: new Map() };
    const own = [...uses].filter(([accessor]) => accessor.startsWith(digit));
    const isNews = ([accessor, { atMs }]: (typeof own)[number]): boolean =>
      atMs - (known.uses.get(accessor)?.atMs ?? -Infinity) >= EXACTNESS_MS && !!tokenWithAccessor(tables, accessor);
    if (row && !own.some(isNews)) return [];
    const value = JSON.stringify(stored(tables, known, own));
    return [{ type: 'entry-set', kind: TOKEN_USES, name: digit, value, cas: row?.modifyIndex ?? 0 }];
  });
}

/** Without tokens that do not exist any more. */
function stored(tables: ReadTables, { sinceMs, uses }: KnownUses, news: readonly (readonly [string, LastUse])[]) {
  const all = new Map(uses);
  for (const [accessor, use] of news) {
    const before = all.get(accessor);
    if (!before || use.atMs > before.atMs) all.set(accessor, { ...use, place: use.place ?? before?.place });
  }
  const newestFirst = [...all]
    .filter(([accessor]) => tokenWithAccessor(tables, accessor) !== undefined)
    .toSorted(([, a], [, b]) => b.atMs - a.atMs);
  const [forgotten] = newestFirst.splice(TOKENS_MAX);
  const places = new Map<string, readonly [number, Place]>();
  const placeOf = (place: Place = { node: '', address: '' }): number => {
    const name = `${place.node}\n${place.address}`;
    if (!places.has(name)) places.set(name, [places.size, place]);
    return places.get(name)![0];
  };
  const listed = newestFirst.map(([accessor, { atMs, place }]) => [accessor, [atMs, placeOf(place)]] as const);
  return {
    since: Math.max(sinceMs, forgotten?.[1].atMs ?? 0),
    places: [...places.values()].map(([, { node, address }]) => [node, address] as const),
    uses: Object.fromEntries(listed),
  } satisfies StoredUses;
}
