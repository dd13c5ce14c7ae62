/**
 * Checks LevelDB's table files before LevelDB reads them. LevelDB writes a checksum behind every block but, as it is
 * built into classic-level, never looks at it: a flipped byte is returned as data, or trips an assertion that ends the
 * process. Layout: leveldb/doc/table_format.md. Blocks of our tables are not compressed.
 *
 *   data blocks … · meta blocks … · index block · footer (48 bytes: two handles, padding, magic)
 *   block = contents · type u8 · masked crc32c u32, little-endian, over contents and type
 */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32c } from '@tribune/platform/crc32c';
import { VarintReader } from '@tribune/platform/varints';
import { tablesInUse } from './level-manifest';
import { asDamage } from './storage-error';

const FOOTER_BYTES = 48;
const TRAILER_BYTES = 5;
const MAGIC = Buffer.from('57fb808b247547db', 'hex');
const MASK_DELTA = 0xa282ead8;

interface BlockHandle {
  readonly offset: number;
  readonly size: number;
}

/**
 * The first damaged table in a LevelDB folder, if there is one. A process that ends while LevelDB writes a table leaves half of it.
 * That is no damage: the manifest does not name it yet, its entries are still in the older files, and LevelDB deletes it.
 */
export async function findDamagedTable(directory: string): Promise<string | undefined> {
  const names = await readdir(directory).catch(() => [] as string[]);
  const inUse = await tablesInUse(directory);
  for (const name of names.filter((name) => /\.(ldb|sst)$/.test(name))) {
    if (inUse && !inUse.has(parseInt(name, 10))) continue;
    // A table has a few MiB. Reading it block by block would wait for the event loop a thousand times.
    if (!isSound(await readFile(join(directory, name)))) return name;
  }
  return undefined;
}

function isSound(table: Buffer): boolean {
  if (table.byteLength < FOOTER_BYTES || !table.subarray(-MAGIC.byteLength).equals(MAGIC)) return false;
  try {
    const footer = new VarintReader(table.subarray(-FOOTER_BYTES));
    const meta = validBlock(table, handleIn(footer));
    const index = validBlock(table, handleIn(footer));
    if (!index || !meta) return false;
    for (const handle of handlesIn(index)) if (!validBlock(table, handle)) return false;
    return true;
  } catch (error) {
    // A table that cannot be parsed is damaged.
    asDamage(error);
    return false;
  }
}

function validBlock(table: Buffer, { offset, size }: BlockHandle): Buffer | undefined {
  if (offset + size + TRAILER_BYTES > table.byteLength - FOOTER_BYTES) return undefined;
  const block = table.subarray(offset, offset + size + TRAILER_BYTES);
  const stored = (block.readUInt32LE(size + 1) - MASK_DELTA) >>> 0;
  const unmasked = ((stored >>> 17) | (stored << 15)) >>> 0;
  return crc32c(block.subarray(0, size + 1)) === unmasked ? block.subarray(0, size) : undefined;
}

/** The values of an index block: one handle per data block. */
function* handlesIn(index: Buffer): Iterable<BlockHandle> {
  const restarts = index.readUInt32LE(index.byteLength - 4);
  const reader = new VarintReader(index.subarray(0, index.byteLength - 4 * (restarts + 1)));
  while (!reader.isAtEnd) {
    reader.number();
    const keyBytes = reader.number();
    reader.number();
    reader.slice(keyBytes);
    yield handleIn(reader);
  }
}

const handleIn = (reader: VarintReader): BlockHandle => ({ offset: reader.number(), size: reader.number() });
