import { firstOf, type Database, type KeyValue } from '../database/database';
import { headOf, linesOf, type Line } from '../format/block';
import { blocksIn, placeIn, recordKey } from '../format/keys';
import { EVERYTHING, startOf, type Place } from '../format/place';
import { readRecord } from '../format/record';

export interface Around {
  readonly before: Place;
  readonly after: Place;
}

interface Start {
  readonly place: Place;
  readonly timeMs: number;
}

/** A block has some hundred revisions. The search aims a little too low, as it sees what comes behind. */
const MARGIN = 1_000;

/** So many changes are read at once anyway. */
const NEAR = 32;

/** Changes before `before` are older than `timeMs`, those from `after` on are not. Few are between. */
export async function aroundTime(database: Database, timeMs: number): Promise<Around> {
  const around = await blockAround(database, timeMs);
  const block = await firstOf(database.scan(blocksIn({ from: around.before, to: around.after }), 1));
  const lines = block ? linesOf(block[1]) : [];
  let [low, high] = [0, lines.length];
  while (high - low > NEAR) {
    const middle = (low + high) >>> 1;
    const foundMs = await timeOf(database, lines[middle]!);
    // Removed for the number of versions.
    if (foundMs === undefined) break;
    if (foundMs < timeMs) low = middle;
    else high = middle;
  }
  return { before: lines[low] ?? around.before, after: lines[high] ?? around.after };
}

async function timeOf(database: Database, line: Line): Promise<number | undefined> {
  const record = await database.get(recordKey(line.entity, line));
  return record && readRecord(record, line.entity)?.timeMs;
}

/**
 * The same by whole blocks. Time never decreases in the journal, and often grows evenly with the revisions: so each second step aims
 * where it should be, and the others halve what is left.
 */
async function blockAround(database: Database, timeMs: number): Promise<Around> {
  const oldest = startIn(await firstOf(database.scan(blocksIn(EVERYTHING), 1)));
  if (!oldest || oldest.timeMs >= timeMs) return { before: EVERYTHING.from, after: oldest?.place ?? EVERYTHING.to };
  const newest = startIn(await firstOf(database.scan({ ...blocksIn(EVERYTHING), reverse: true }, 1)))!;
  if (newest.timeMs < timeMs) return { before: newest.place, after: EVERYTHING.to };
  let [low, high, end] = [oldest, newest, newest.place.revision];
  for (let isAiming = true; low.place.revision + 1 < end; isAiming = !isAiming) {
    const from = low.place.revision + 1;
    const share = isAiming ? (timeMs - low.timeMs) / (high.timeMs - low.timeMs) : 0.5;
    const middle = Math.max(from, Math.floor(from + share * (end - from)) - (isAiming ? MARGIN : 0));
    const [next, following] = await startsFrom(database, middle);
    if (next && next.timeMs < timeMs) {
      if (following!.timeMs >= timeMs) return { before: next.place, after: following!.place };
      low = following!;
    } else {
      high = next ?? high;
      end = middle;
    }
  }
  return { before: low.place, after: high.place };
}

/** The next two blocks. */
async function startsFrom(database: Database, revision: number): Promise<readonly (Start | undefined)[]> {
  const range = blocksIn({ from: startOf(revision), to: EVERYTHING.to });
  const starts: (Start | undefined)[] = [];
  // Large blocks come one by one.
  for await (const step of database.scan(range, 2)) {
    starts.push(...step.map(startIn));
    if (starts.length > 1) break;
  }
  return starts;
}

const startIn = (block: KeyValue | undefined): Start | undefined =>
  block && { place: placeIn(block[0]), timeMs: headOf(block[1]).firstMs };
