/**
 * LevelDB's manifest says which tables belong to the database. It is a log (leveldb/doc/log_format.md) of edits, each of which adds
 * and removes tables. LevelDB verifies its checksums itself.
 *
 *   block of 32 KiB = fragments · padding        fragment = crc32c u32 · length u16, little-endian · type u8 · bytes
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { VarintReader } from '@tribune/platform/varints';

const BLOCK_BYTES = 32 * 1024;
const HEADER_BYTES = 7;
const FRAGMENT = { whole: 1, first: 2, last: 4 } as const;

const REMOVED_TABLE = 6;
const ADDED_TABLE = 7;
/** By the tag of a field in an edit: how many numbers follow, and then how many texts. Of a table: level, number, size, two keys. */
const FIELDS: Readonly<Record<number, readonly [numbers: number, texts: number]>> = {
  1: [0, 1],
  2: [1, 0],
  3: [1, 0],
  4: [1, 0],
  5: [1, 1],
  [REMOVED_TABLE]: [2, 0],
  [ADDED_TABLE]: [3, 2],
  9: [1, 0],
};

/** The numbers of the tables in a LevelDB folder that hold its data. Undefined if there is no manifest that can be read. */
export async function tablesInUse(directory: string): Promise<ReadonlySet<number> | undefined> {
  try {
    const name = (await readFile(join(directory, 'CURRENT'), 'utf8')).trim();
    const tables = new Set<number>();
    for (const edit of editsIn(await readFile(join(directory, name)))) apply(edit, tables);
    return tables;
  } catch {
    return undefined;
  }
}

/** Like LevelDB, it ignores an edit that was not written to its end. */
function* editsIn(manifest: Buffer): Iterable<Buffer> {
  let fragments: Buffer[] = [];
  for (let at = 0; at + HEADER_BYTES <= manifest.length;) {
    const end = at + HEADER_BYTES + manifest.readUInt16LE(at + 4);
    if (end > manifest.length) return;
    const type = manifest[at + 6];
    if (type === FRAGMENT.whole || type === FRAGMENT.first) fragments = [];
    fragments.push(manifest.subarray(at + HEADER_BYTES, end));
    if (type === FRAGMENT.whole || type === FRAGMENT.last) yield Buffer.concat(fragments);
    const left = BLOCK_BYTES - (end % BLOCK_BYTES);
    at = left < HEADER_BYTES ? end + left : end;
  }
}

/** A table that moves to another level is removed first, and then added. */
function apply(edit: Buffer, tables: Set<number>): void {
  const reader = new VarintReader(edit);
  while (!reader.isAtEnd) {
    const tag = reader.number();
    const field = FIELDS[tag];
    if (!field) throw new RangeError(`the manifest has the unknown tag ${tag}`);
    const [numbers, texts] = field;
    const [, table] = Array.from({ length: numbers }, () => reader.number());
    for (let text = 0; text < texts; text++) reader.slice();
    if (tag === REMOVED_TABLE) tables.delete(table!);
    if (tag === ADDED_TABLE) tables.add(table!);
  }
}
