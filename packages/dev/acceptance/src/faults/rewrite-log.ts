import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LevelLogStore } from '@tribune/raft-core/testing';

/**
 * Replaces a text in one entry of a stopped server's log by another one of the same length, with valid checksums: the
 * server will apply another command than the others. Throws when no entry contains the text.
 */
export async function rewriteLog(dataFolder: string, text: string, other: string): Promise<void> {
  const log = new LevelLogStore({
    directory: join(dataFolder, 'raft/log'),
    serverId: readFileSync(join(dataFolder, 'node-id'), 'utf8').trim(),
    headFile: join(dataFolder, 'raft-head'),
  });
  const { base, lastIndex } = await log.open();
  try {
    const entries = await log.read(base.index + 1, lastIndex, Infinity);
    const at = entries.findIndex(({ data }) => Buffer.from(data).includes(text));
    if (at < 0) throw new Error(`${text} is not in the log of ${dataFolder}`);
    const { data, ...entry } = entries[at]!;
    const changed = Buffer.from(data);
    changed.write(other, changed.indexOf(text));
    await log.append({ entries: [{ ...entry, data: changed }, ...entries.slice(at + 1)] });
  } finally {
    await log.close();
  }
}
