import { createReadStream } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import { renameFile, syncDirectory } from '@tribune/platform/system';
import { ByteReader } from '../archive/byte-reader';
import { ConsulFolderError } from '../folder/consul-folder-error';

/** Each record begins with its length and its CRC-32, both u32 and big-endian. A record is never empty. */
const HEAD_BYTES = 8;

export type Records = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

export function framedRecord(record: Uint8Array): Buffer {
  const head = Buffer.alloc(HEAD_BYTES);
  head.writeUInt32BE(record.length, 0);
  head.writeUInt32BE(crc32(record), 4);
  return Buffer.concat([head, record]);
}

/** The records of a stream of `size` bytes. Unless `mayBeTorn`, an incomplete last record is an error. */
export async function* recordsIn(
  bytes: AsyncIterable<Uint8Array>,
  size: number,
  name: string,
  mayBeTorn = false,
): AsyncGenerator<Buffer> {
  const reader = new ByteReader(bytes);
  let at = 0;
  try {
    while (at + HEAD_BYTES <= size) {
      const head = await reader.take(HEAD_BYTES);
      const length = head.readUInt32BE(0);
      const end = at + HEAD_BYTES + length;
      if (length === 0 || end > size) break;
      const record = await reader.take(length);
      if (crc32(record) !== head.readUInt32BE(4)) {
        if (end === size) break;
        throw new ConsulFolderError(`${name} is damaged: the checksum at byte ${at} does not match`);
      }
      at = end;
      yield record;
    }
  } finally {
    await reader.close();
  }
  if (at < size && !mayBeTorn) throw new ConsulFolderError(`${name} is damaged: it is incomplete from byte ${at}`);
}

export async function* readRecords(path: string, mayBeTorn = false): AsyncGenerator<Buffer> {
  const { size } = await stat(path);
  yield* recordsIn(createReadStream(path, { highWaterMark: 1 << 20 }), size, path, mayBeTorn);
}

/** Makes a file visible under its name, durably. */
export type Publish = () => Promise<void>;

/** Writes a file under a temporary name. */
export async function stageRecords(path: string, records: Records, suffix = 'tmp'): Promise<Publish> {
  const staged = `${path}.${suffix}`;
  const file = await open(staged, 'w', 0o600);
  try {
    for await (const record of records) await file.writeFile(framedRecord(record));
    await file.sync();
  } finally {
    await file.close();
  }
  return async () => {
    await renameFile(staged, path);
    await syncDirectory(dirname(path));
  };
}

export async function writeRecords(path: string, records: Records): Promise<void> {
  const publish = await stageRecords(path, records);
  await publish();
}
