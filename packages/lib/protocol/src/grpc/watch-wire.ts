import { declareSize } from '@tribune/platform';
import { invalidArgument } from '../api/api-error';
import type { WatchEvent, WatchOptions } from '../api/catalog';
import { safeFromWire, type Uint64 } from './wire-fields';

/** One message of a watch: a whole event, or a part of a large one. */
export interface WatchPart<Item, Key> {
  readonly kind: 'snapshot' | 'delta';
  readonly revision: number;
  readonly items: readonly Item[];
  readonly removals: readonly Key[];
  readonly more: boolean;
  readonly history: string;
  readonly missingPermission?: string | undefined;
  /** Its estimated size, if it was cut here. */
  readonly bytes?: number;
}

/** Size of one message: bounds the memory per slow client and stays below the default receive limit (4 MiB). */
export const PART_BYTES = declareSize({ name: 'protocol.watchPartBytes', default: 1 << 16, min: 128 });

/** Cuts an event into parts. `bytesOf` need only be about right. */
export function* partsOf<Item, Key>(
  event: WatchEvent<Item, Key>,
  bytesOf: (item: Item) => number,
  itemsMax = Infinity,
): Generator<WatchPart<Item, Key>> {
  const { kind, revision, history, missingPermission } = event;
  const all = kind === 'snapshot' ? event.items : event.upserts;
  const removals = kind === 'snapshot' ? [] : event.removals;
  // Removals are names of at most a few hundred bytes each.
  const removalsPerPart = Math.ceil(PART_BYTES.value / 512);
  let from = 0;
  let removed = 0;
  do {
    let to = from;
    const end = Math.min(all.length, from + itemsMax);
    let bytes = 0;
    for (; to < end && (to === from || !PART_BYTES.isExceededBy(bytes + bytesOf(all[to]!))); to++)
      bytes += bytesOf(all[to]!);
    const gone = removals.slice(removed, removed + Math.min(removalsPerPart, itemsMax - (to - from)));
    removed += gone.length;
    const more = to < all.length || removed < removals.length || event.more === true;
    yield { kind, revision, items: all.slice(from, to), removals: gone, more, history, missingPermission, bytes };
    from = to;
  } while (from < all.length || removed < removals.length);
}

/** Converts the keys of the items that a part removes. */
export const withRemovals = <Item, Key, Other>(
  part: WatchPart<Item, Key>,
  convert: (key: Key) => Other,
): WatchPart<Item, Other> => ({
  ...part,
  removals: part.removals.map(convert),
});

/** Assembles an event from its parts. */
export class PartAssembler<Item, Key> {
  private readonly items: Item[] = [];
  private readonly removals: Key[] = [];

  /** The event, after its last part. */
  add(part: WatchPart<Item, Key>): WatchEvent<Item, Key> | undefined {
    if (!part.more && this.items.length + this.removals.length === 0) return eventOf(part);
    this.items.push(...part.items);
    this.removals.push(...part.removals);
    return part.more ? undefined : eventOf({ ...part, items: this.items.splice(0), removals: this.removals.splice(0) });
  }
}

/** Returns a part as an event that the next one may continue. */
export const relayedEvent = <Item, Key>(part: WatchPart<Item, Key>): WatchEvent<Item, Key> =>
  part.more ? { ...eventOf(part), more: true } : eventOf(part);

const eventOf = <Item, Key>({
  kind,
  revision,
  items,
  removals,
  history,
  missingPermission,
}: WatchPart<Item, Key>): WatchEvent<Item, Key> =>
  kind === 'snapshot'
    ? { kind, revision, items, history, missingPermission }
    : { kind, revision, upserts: items, removals, history, missingPermission };

/** The two-case form that Catalog.Watch and KV.Watch share; `list` names the items in a snapshot. */
export interface WireWatchEvent<WireItem, WireKey, List extends string> {
  snapshot?: ({ revision: Uint64; more: boolean } & Record<List, readonly WireItem[]>) | null;
  delta?: { revision: Uint64; upserts: readonly WireItem[]; removals: readonly WireKey[]; more: boolean } | null;
  history: string;
  missingPermission?: string | undefined;
}

export function partToWire<Item, Key, WireItem, List extends string>(
  part: WatchPart<Item, Key>,
  list: List,
  itemToWire: (item: Item) => WireItem,
): WireWatchEvent<WireItem, Key, List> {
  const { more, history, removals, missingPermission } = part;
  const revision = String(part.revision);
  const items = part.items.map(itemToWire);
  if (part.kind === 'delta') return { delta: { revision, upserts: items, removals, more }, history, missingPermission };
  return {
    snapshot: { revision, more, [list]: items } as WireWatchEvent<WireItem, Key, List>['snapshot'],
    history,
    missingPermission,
  };
}

export function partFromWire<Item, Key, WireItem, List extends string>(
  wire: WireWatchEvent<WireItem, Key, List>,
  list: List,
  itemFromWire: (wire: WireItem) => Item,
): WatchPart<Item, Key> {
  const { snapshot, delta, history, missingPermission } = wire;
  if (snapshot) {
    const items = (snapshot[list] as readonly WireItem[]).map(itemFromWire);
    const revision = safeFromWire(snapshot.revision, 'snapshot.revision');
    return { kind: 'snapshot', revision, items, removals: [], more: snapshot.more, history, missingPermission };
  }
  if (!delta) throw invalidArgument('event', 'is of an unknown kind');
  const revision = safeFromWire(delta.revision, 'delta.revision');
  return {
    kind: 'delta',
    revision,
    items: delta.upserts.map(itemFromWire),
    removals: delta.removals,
    more: delta.more,
    history,
    missingPermission,
  };
}

/** The flat form that Catalog.WatchServices and WatchNodes share. */
export interface WireListEvent<WireItem> {
  revision: Uint64;
  snapshot: boolean;
  upserts: readonly WireItem[];
  removals: readonly string[];
  more: boolean;
  history: string;
  missingPermission?: string | undefined;
}

export const listPartToWire = <Item, WireItem>(
  part: WatchPart<Item, string>,
  itemToWire: (item: Item) => WireItem,
): WireListEvent<WireItem> => ({
  revision: String(part.revision),
  snapshot: part.kind === 'snapshot',
  upserts: part.items.map(itemToWire),
  removals: part.removals,
  more: part.more,
  history: part.history,
  missingPermission: part.missingPermission,
});

export const listPartFromWire = <Item, WireItem>(
  wire: WireListEvent<WireItem>,
  itemFromWire: (wire: WireItem) => Item,
): WatchPart<Item, string> => ({
  kind: wire.snapshot ? 'snapshot' : 'delta',
  revision: safeFromWire(wire.revision, 'revision'),
  items: wire.upserts.map(itemFromWire),
  removals: wire.removals,
  more: wire.more,
  history: wire.history,
  missingPermission: wire.missingPermission,
});

export const watchOptionsToWire = ({ fromRevision = 0, history = '' }: WatchOptions) => ({
  fromRevision: String(fromRevision),
  history,
});

export const watchOptionsFromWire = (wire: { fromRevision: Uint64; history: string }): WatchOptions => ({
  fromRevision: safeFromWire(wire.fromRevision, 'from_revision'),
  ...(wire.history === '' ? {} : { history: wire.history }),
});
