import type { KeyValue } from '../database/database';
import { headOf, linesOf, type Line } from '../format/block';
import { blocksIn, entityIn, placeIn, recordKey } from '../format/keys';
import { after, comparePlaces, EVERYTHING, startOf, type Place } from '../format/place';
import { readRecord, sizeOfRecord } from '../format/record';
import { shareOf, shareOfLine, type Share } from '../format/share';
import { BLOCKS, firstBlocks, type Store } from '../store/store';

/** The sizes are counted again when their sum is off by this part, as after changes were copied from another server. */
const DRIFT_MAX = 1 / 8;

interface Listed {
  readonly line: Line;
  readonly share: Share;
}

/**
 * Makes room in a full journal by removing the oldest changes of its largest shares, so that a busy namespace loses only its own history.
 * The sizes are not stored. They are counted when the journal is first full, and kept up to date from then on.
 */
export class Shares {
  private readonly sizes = new Map<Share, number>();
  /** The blocks before this place are counted. */
  private counted = EVERYTHING.from;
  /** A share has no changes before its place. */
  private readonly starts = new Map<Share, Place>();

  constructor(
    private readonly store: Store,
    private readonly isStopped: () => boolean,
  ) {
    store.onRemovedRecords = (records) => this.forgetRecords(records);
  }

  async trimTo(bytesMax: number): Promise<void> {
    const { store } = this;
    const excess = (await this.countAll()) - bytesMax;
    const level = levelWithout(excess, [...this.sizes.values()]);
    const isLarge = (share: Share): boolean => (this.sizes.get(share) ?? 0) > level;
    while (!this.isStopped() && store.state.bytes > bytesMax) {
      const large = [...this.sizes.keys()].filter(isLarge);
      if (large.length === 0) return;
      await this.trimStep(large, isLarge);
    }
  }

  /** These blocks are about to be removed with all their changes. */
  async forgetBlocks(blocks: readonly KeyValue[]): Promise<void> {
    const counted = blocks.filter(([key]) => this.isCounted(placeIn(key)));
    if (counted.length > 0) for (const { line, share } of await this.listedIn(counted)) this.add(share, -line.size);
  }

  private forgetRecords(records: readonly KeyValue[]): void {
    for (const [key, record] of records) {
      const change = this.isCounted(placeIn(key)) ? readRecord(record, entityIn(key))?.change : undefined;
      if (change) this.add(shareOf(change), -key.length - sizeOfRecord(record));
    }
  }

  /** Returns the size of the journal at the moment that the sizes describe. */
  private async countAll(): Promise<number> {
    let bytes = await this.countNew();
    const sum = [...this.sizes.values()].reduce((total, size) => total + size, 0);
    if (Math.abs(sum - bytes) > bytes * DRIFT_MAX) {
      this.sizes.clear();
      this.starts.clear();
      this.counted = EVERYTHING.from;
      bytes = await this.countNew();
    }
    return bytes;
  }

  private async countNew(): Promise<number> {
    const { database, state } = this.store;
    for await (const step of database.scan(blocksIn({ from: this.counted, to: EVERYTHING.to }), BLOCKS))
      for (let rest = step; rest.length > 0 && !this.isStopped();) {
        const blocks = firstBlocks(rest);
        for (const { line, share } of await this.listedIn(blocks)) this.add(share, line.size);
        this.counted = endOf(blocks);
        rest = rest.slice(blocks.length);
      }
    return state.bytes;
  }

  /** Removes changes from the oldest blocks that can have any of the large shares. */
  private async trimStep(large: readonly Share[], isLarge: (share: Share) => boolean): Promise<void> {
    const { store } = this;
    const startOfShare = (share: Share): Place => this.starts.get(share) ?? startOf(store.state.removed);
    const from = large.map(startOfShare).reduce((a, b) => (comparePlaces(a, b) < 0 ? a : b));
    const blocks = await this.blocksFrom(from);
    if (blocks.length === 0) return void large.forEach((share) => this.add(share, -Infinity));
    const [removed, left]: [Line[], Line[]] = [[], []];
    const trimmed: Record<Share, number> = {};
    for (const { line, share } of await this.listedIn(blocks)) {
      if (!isLarge(share)) left.push(line);
      else {
        removed.push(line);
        trimmed[share] = line.revision;
        this.add(share, -line.size);
      }
    }
    await store.removeLines(blocks, removed, left, trimmed);
    const end = endOf(blocks);
    for (const share of large.filter(isLarge))
      if (comparePlaces(startOfShare(share), end) < 0) this.starts.set(share, end);
  }

  private async blocksFrom(from: Place): Promise<readonly KeyValue[]> {
    if (!this.isCounted(from)) return [];
    for await (const step of this.store.database.scan(blocksIn({ from, to: this.counted }), BLOCKS))
      return firstBlocks(step);
    return [];
  }

  /** Returns the changes of these blocks whose records still exist. */
  private async listedIn(blocks: readonly KeyValue[]): Promise<readonly Listed[]> {
    const { database } = this.store;
    const all = blocks.flatMap(([, block]) => linesOf(block));
    const exists = await database.hasMany(all.map((line) => recordKey(line.entity, line)));
    const listed: Listed[] = [];
    for (const line of all.filter((_, at) => exists[at]))
      listed.push({ line, share: shareOfLine(line) ?? (await this.shareInRecord(line)) });
    return listed;
  }

  private async shareInRecord(line: Line): Promise<Share> {
    const record = await this.store.database.get(recordKey(line.entity, line));
    const change = record && readRecord(record, line.entity)?.change;
    return change ? shareOf(change) : '';
  }

  private isCounted(place: Place): boolean {
    return comparePlaces(place, this.counted) < 0;
  }

  private add(share: Share, bytes: number): void {
    const size = (this.sizes.get(share) ?? 0) + bytes;
    if (size > 0) return void this.sizes.set(share, size);
    this.sizes.delete(share);
    this.starts.delete(share);
  }
}

const endOf = (blocks: readonly KeyValue[]): Place => after(headOf(blocks.at(-1)![1]).last);

/** Returns the size to which the largest shares must be cut to free `excess` bytes. */
function levelWithout(excess: number, sizes: number[]): number {
  sizes.sort((a, b) => b - a);
  let sum = 0;
  for (const [at, size] of sizes.entries()) {
    sum += size;
    const level = (sum - excess) / (at + 1);
    if (level >= (sizes[at + 1] ?? 0)) return level;
  }
  return 0;
}
