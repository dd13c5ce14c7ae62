import { BoundedMap, declareSize } from '@tribune/platform';
import { kindOf, rowBefore, type Change } from '@tribune/state-store';
import type { KeyValue } from '../database/database';
import { isIn, kindKey, placeIn, recordsOf, entityIn, type Entity } from '../format/keys';
import { after, EVERYTHING, type Place } from '../format/place';
import { readRecord } from '../format/record';
import type { Store } from '../store/store';

/** Records removed at once. */
const STEP = declareSize({ name: 'journal.removedVersions', default: 64, min: 1 });
/** Entities for which it is remembered where their versions begin. */
const STARTS_MAX = declareSize({ name: 'journal.cachedVersionStarts', default: 1_000, min: 1 });

/**
 * Keeps the newest versions of each key and entry. Their number is not known, and to count them after each change would cost more than
 * the change: it is done after a sample of them. So an entity has some more versions than allowed for a while.
 */
export class VersionLimit {
  /** LevelDB passes removed records slowly until it has compacted them. */
  private readonly starts = new BoundedMap<Entity, Place>({ sizeMax: STARTS_MAX });

  constructor(
    private readonly store: Store,
    private readonly versionsMax: number,
  ) {}

  /** After one of this many changes, whatever the order in which entities are changed. */
  isCounted(revision: number): boolean {
    return (Math.imul(revision, 0x9e3779b1) >>> 8) % this.versionsMax === 0;
  }

  /** @param newest the last change of each entity */
  async count(newest: ReadonlyMap<Entity, Place>): Promise<void> {
    for (const [entity, place] of newest) {
      const end = await this.endOfOld(entity, place);
      if (end) await this.remove(entity, end);
    }
  }

  /**
   * Behind the newest version that can go. Readers take the row before the oldest one left for what was there earlier, since that row's
   * index. So the version before it must have written that row: it has not if it was a deletion, or a restored backup, whose rows keep
   * their old indexes.
   */
  private async endOfOld(entity: Entity, newest: Place): Promise<Place | undefined> {
    const oldest = await this.oldestAllowed(entity, newest);
    if (!oldest) return undefined;
    const range = recordsOf(entity, { from: this.startOf(entity), to: after(oldest) });
    let following: Change | undefined;
    let left = this.versionsMax;
    for await (const [version] of this.store.database.scan({ ...range, reverse: true }, 1)) {
      const [key, record] = version!;
      if (!isIn(key, range)) continue;
      const place = placeIn(key);
      const change = readRecord(record, entity)?.change;
      // A proposal or canary value is among the records of its key, but says nothing about the key's row.
      if (entity.startsWith('k') && change?.table === 'entries') continue;
      if (following && indexBefore(following) === place.revision) return after(place);
      if (left-- === 0) return undefined;
      following = change;
    }
    return undefined;
  }

  /**
   * Undefined if there are fewer versions than allowed. The range ends at a record: to find any later end, LevelDB would pass all
   * removed versions of the next entity.
   */
  private async oldestAllowed(entity: Entity, newest: Place): Promise<Place | undefined> {
    const range = recordsOf(entity, { from: this.startOf(entity), to: newest });
    let left = this.versionsMax - 1;
    if (left === 0) return newest;
    for await (const step of this.store.database.keys({ ...range, reverse: true }, left)) {
      const keys = step.filter((key) => isIn(key, range));
      if (keys.length >= left) return placeIn(keys[left - 1]!);
      left -= keys.length;
    }
    return undefined;
  }

  private async remove(entity: Entity, end: Place): Promise<void> {
    const range = recordsOf(entity, { from: this.startOf(entity), to: end });
    for await (const step of this.store.database.scan(range, STEP.value)) {
      STEP.observe(step.length);
      const records = step.filter(([key]) => isIn(key, range));
      await this.store.removeRecords(records, entity.startsWith('k') ? [] : records.map(keyByKind));
    }
    this.starts.set(entity, end);
  }

  private startOf(entity: Entity): Place {
    return this.starts.get(entity) ?? EVERYTHING.from;
  }
}

function indexBefore(change: Change): number | undefined {
  const row = rowBefore(change);
  return row && 'modifyIndex' in row ? row.modifyIndex : undefined;
}

/** Entries are also found by their kind. */
function keyByKind([key, value]: KeyValue): Buffer {
  return kindKey(kindOf(readRecord(value, entityIn(key))!.change), placeIn(key));
}
