import { firstOf, type Batch, type Database, type KeyValue } from '../database/database';
import { blocksIn, placeIn, kindKey, recordKey, serviceKey, STATE_KEY } from '../format/keys';
import { BlockWriter, headOf, linesOf, type Line } from '../format/block';
import { EVERYTHING, startOf, type Span } from '../format/place';
import { sizeOfRecord } from '../format/record';
import {
  decodeState,
  EMPTY,
  encodeState,
  withGap,
  withTrimmed,
  type Gap,
  type JournalState,
  type Missing,
  type Trimmed,
} from './state';

/** Per step of a scan. In quiet times, most blocks have one change. */
export const BLOCKS = 256;
/** About 500 changes: a few milliseconds of the event loop. */
const REMOVED_BYTES = 8 << 10;

/** The parts of the state that a write changes. */
export type StateChange = Partial<JournalState>;

/** The database together with its state, which all writes change. They run one after another. */
export class Store {
  state: JournalState = EMPTY;
  /** Is told the records that {@link removeRecords} removes. */
  onRemovedRecords: ((records: readonly KeyValue[]) => void) | undefined;
  private writing: Promise<unknown> = Promise.resolve();

  constructor(readonly database: Database) {}

  /** Removes what may be incomplete: the Raft log has these changes, and they are recorded again. */
  async open(): Promise<void> {
    const bytes = await this.database.get(STATE_KEY);
    if (bytes) this.state = decodeState(bytes);
    const { durable, gaps } = this.state;
    const uncertain = { from: startOf(durable + 1), to: EVERYTHING.to };
    await this.removeAll(uncertain);
    const last = await firstOf(this.database.scan({ ...blocksIn(EVERYTHING), reverse: true }, 1));
    const newest = last ? placeIn(last[0]).revision : 0;
    await this.write(() => ({
      through: durable,
      lastMs: last ? headOf(last[1]).lastMs : 0,
      gaps: gaps.filter(({ from }) => from <= durable).map((gap) => (gap.to < newest ? gap : endless(gap))),
    }));
  }

  /** `fill` adds changes to the batch and returns what they change in the state. If `durable` does, the disk is synchronised. */
  write(fill: (batch: Batch, state: JournalState) => StateChange): Promise<void> {
    return this.exclusively(async () => {
      const batch = this.database.batch();
      const state = { ...this.state, ...fill(batch, this.state) };
      batch.put(STATE_KEY, encodeState(state));
      await batch.write({ sync: state.durable !== this.state.durable });
      this.state = state;
    });
  }

  /** Changes that could not be written. The next write notes it on the disk. */
  lose(missing: Missing): void {
    const { gaps, lastMs } = this.state;
    this.state = { ...this.state, through: missing.to, gaps: withGap(gaps, missing, lastMs) };
  }

  /** All changes of a span that begins and ends with blocks. */
  async removeAll(span: Span): Promise<void> {
    for await (const step of this.database.scan(blocksIn(span), BLOCKS)) {
      for (let at = 0; at < step.length;) {
        const blocks = firstBlocks(step.slice(at));
        await this.removeBlocks(blocks);
        at += blocks.length;
      }
    }
  }

  /** Removes blocks, and the records that they list. Some may have been removed for the number of versions. */
  async removeBlocks(blocks: readonly KeyValue[], change: StateChange = {}): Promise<void> {
    const lines = blocks.flatMap(([, block]) => linesOf(block));
    const keys = lines.map((line) => recordKey(line.entity, line));
    const exists = await this.database.hasMany(keys);
    await this.write((batch, { bytes }) => {
      let freed = 0;
      lines.forEach((line, i) => {
        if (!exists[i]) return;
        freed += line.size;
        batch.remove(keys[i]!);
        for (const other of indexKeysOf(line)) batch.remove(other);
      });
      for (const [key] of blocks) batch.remove(key);
      return { bytes: Math.max(0, bytes - freed), ...change };
    });
  }

  /** Removes some of the changes that these blocks list. The blocks then list only `left`, because their lines need room, too. */
  removeLines(
    blocks: readonly KeyValue[],
    lines: readonly Line[],
    left: readonly Line[],
    trimmed: Trimmed,
  ): Promise<void> {
    const idOf = ({ revision, position }: Line): string => `${revision}.${position}`;
    const ids = new Set(left.map(idOf));
    return this.write((batch, state) => {
      for (const line of lines)
        for (const key of [recordKey(line.entity, line), ...indexKeysOf(line)]) batch.remove(key);
      for (const [key, block] of blocks) {
        const all = linesOf(block);
        const kept = all.filter((line) => ids.has(idOf(line)));
        if (kept.length === all.length) continue;
        if (kept.length === 0) batch.remove(key);
        else batch.put(key, BlockWriter.withLines(block, kept));
      }
      const freed = lines.reduce((sum, { size }) => sum + size, 0);
      return { bytes: Math.max(0, state.bytes - freed), trimmed: withTrimmed(state, trimmed) };
    });
  }

  /** Removes records, and the other keys that lead to them. The blocks that list them stay. */
  removeRecords(records: readonly KeyValue[], otherKeys: readonly Buffer[] = []): Promise<void> {
    this.onRemovedRecords?.(records);
    return this.write((batch, { bytes }) => {
      for (const key of [...records.map(([own]) => own), ...otherKeys]) batch.remove(key);
      const freed = records.reduce((sum, [key, value]) => sum + key.length + sizeOfRecord(value), 0);
      return { bytes: Math.max(0, bytes - freed) };
    });
  }

  async close(): Promise<void> {
    await this.writing;
    await this.database.close();
  }

  private exclusively(work: () => Promise<void>): Promise<void> {
    const done = this.writing.then(work);
    this.writing = done.catch(() => undefined);
    return done;
  }
}

/** As many as can be removed at once, at least one. */
export function firstBlocks(blocks: readonly KeyValue[]): readonly KeyValue[] {
  let bytes = 0;
  const end = blocks.findIndex(([, block], at) => (bytes += block.length) > REMOVED_BYTES && at > 0);
  return end < 0 ? blocks : blocks.slice(0, end);
}

/** The changes behind it are recorded again. */
const endless = ({ from, to, sinceMs }: Gap): Gap => ({ from, to, sinceMs });

/** The keys that lead to a record besides its own. */
export function indexKeysOf(line: Line): readonly Buffer[] {
  if (line.kind === 'kv') return [];
  return [kindKey(line.kind, line), ...line.services.map((service) => serviceKey(service, line))];
}
