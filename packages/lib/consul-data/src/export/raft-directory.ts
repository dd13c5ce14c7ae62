import { mkdir, open, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ArchiveMeta } from '../archive/snapshot-archive';
import { Crc64 } from '../folder/crc64';

/** Consul starts from a directory with one snapshot and no log. It reads the servers of the cluster from `meta.json`. */
export async function writeRaftDirectory(
  path: string,
  meta: Omit<ArchiveMeta, 'Version'>,
  state: AsyncIterable<Uint8Array>,
): Promise<void> {
  const directory = join(path, 'snapshots', meta.ID);
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const crc = new Crc64();
  const file = await open(join(directory, 'state.bin'), 'wx', 0o600);
  try {
    for await (const piece of state) {
      crc.update(piece);
      await file.writeFile(piece);
    }
    await file.sync();
  } finally {
    await file.close();
  }
  const complete = { ...meta, Version: 1, ConfigurationIndex: meta.Index, CRC: crc.digest().toString('base64') };
  await writeFile(join(directory, 'meta.json'), JSON.stringify(complete), { mode: 0o600, flush: true });
}
