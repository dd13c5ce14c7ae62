import { firstOf, type Database, type KeyValue, type Range } from '../database/database';
import { headOf, linesOf, type Line } from '../format/block';
import { blocksIn, isIn, placeIn, recordKey, recordsOf, recordsUnder, entityIn, type Entity } from '../format/keys';
import { after, comparePlaces, EVERYTHING, isWithin, type Place, type Span } from '../format/place';
import { merge } from './merge';

/** Where a change is: its record has both in its key. */
export interface Reference {
  readonly place: Place;
  readonly entity: Entity;
}

export interface Found extends Reference {
  readonly record: Buffer;
}

/** What a search has looked at in one turn of the event loop. */
export interface Step {
  readonly found: readonly Found[];
  /** The last place that it has passed. */
  readonly through: Place;
}

export interface Direction {
  readonly span: Span;
  readonly reverse: boolean;
}

/** Records per step. */
const RECORDS = 64;
/** Blocks per step, most of which have few changes in quiet times. */
const BLOCKS = 64;
/** On disk, compressed. Most are smaller. */
const RECORD_BYTES_MAX = 256;
/** Keys per step, which are small. */
const KEYS = 1_024;

/** The changes of one entity: its records stand together. */
export async function* changesOf(
  database: Database,
  entity: Entity,
  { span, reverse }: Direction,
): AsyncIterable<Step> {
  const range = recordsOf(entity, span);
  for await (const step of database.scan({ ...range, reverse }, RECORDS)) {
    const found = step.filter(([key]) => isIn(key, range)).map(([key, record]) => ({ ...referenceIn(key), record }));
    yield { found, through: placeIn(step.at(-1)![0]) };
  }
}

/** The changes to which the keys of some ranges lead, in their order. */
export async function* changesBy(database: Database, ranges: readonly Range[], reverse: boolean): AsyncIterable<Step> {
  const sign = reverse ? -1 : 1;
  const streams = ranges.map((range) => referencesIn(database, { ...range, reverse }));
  for await (const step of merge(streams, (a, b) => sign * comparePlaces(a.place, b.place), RECORDS))
    yield { found: await recordsAt(database, step), through: step.at(-1)!.place };
}

async function* referencesIn(database: Database, range: Range): AsyncIterable<readonly Reference[]> {
  const referred = ([key, entity]: KeyValue): Reference => ({ place: placeIn(key), entity: String(entity) });
  for await (const step of database.scan(range, RECORDS)) {
    const references = step.filter(([key]) => isIn(key, range)).map(referred);
    if (references.length > 0) yield references;
  }
}

/** What a search wants to see of the changes that a block lists. */
export interface Selection {
  readonly line: (line: Line) => boolean;
  readonly author: (author: string) => boolean;
}

/** All changes in their order. Reads only the records of those that are wanted. */
export async function* changesListed(
  database: Database,
  { span, reverse }: Direction,
  wanted: Selection,
): AsyncIterable<Step> {
  // The first change can be in the middle of a block.
  const start = await firstOf(
    database.keys({ ...blocksIn({ from: EVERYTHING.from, to: after(span.from) }), reverse: true }, 1),
  );
  const blocks = blocksIn({ from: start ? placeIn(start) : span.from, to: span.to });
  const wantedIn = ([, block]: KeyValue): Reference[] => {
    const lines = linesOf(block, wanted.author).filter((line) => isWithin(line, span) && wanted.line(line));
    const references = lines.map((line) => ({ place: line, entity: line.entity }));
    return reverse ? references.reverse() : references;
  };
  for await (const step of database.scan({ ...blocks, reverse }, BLOCKS)) {
    yield* recordSteps(database, step.flatMap(wantedIn));
    const [key, block] = step.at(-1)!;
    yield { found: [], through: reverse ? placeIn(key) : headOf(block).last };
  }
}

/**
 * The changes of all entities whose text begins like this, in the order of changes. Undefined if there are more than `max`: then a
 * search through all changes soon finds some.
 */
export async function changesUnder(
  database: Database,
  entity: Entity,
  { span, reverse }: Direction,
  max: number,
): Promise<AsyncIterable<Step> | undefined> {
  // Reading the keys takes as long as reading everything.
  if ((await database.sizeOf(recordsUnder(entity))) > max * RECORD_BYTES_MAX) return undefined;
  const references: Reference[] = [];
  let seen = 0;
  for await (const step of database.keys(recordsUnder(entity), KEYS)) {
    if ((seen += step.length) > max) return undefined;
    for (const key of step) if (isWithin(placeIn(key), span)) references.push(referenceIn(key));
  }
  references.sort((a, b) => comparePlaces(a.place, b.place));
  return recordSteps(database, reverse ? references.reverse() : references);
}

async function* recordSteps(database: Database, references: readonly Reference[]): AsyncIterable<Step> {
  for (let at = 0; at < references.length; at += RECORDS) {
    const step = references.slice(at, at + RECORDS);
    yield { found: await recordsAt(database, step), through: step.at(-1)!.place };
  }
}

/** Without those that were removed for the number of versions. */
async function recordsAt(database: Database, references: readonly Reference[]): Promise<readonly Found[]> {
  const records = await database.getMany(references.map(({ entity, place }) => recordKey(entity, place)));
  return references.flatMap((reference, i) => (records[i] ? [{ ...reference, record: records[i] }] : []));
}

const referenceIn = (key: Buffer): Reference => ({ place: placeIn(key), entity: entityIn(key) });
