import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { declareSize } from '@tribune/platform';
import { syncDirectory } from '@tribune/platform/system';
import type { LogEntry } from '../folder/log-entry';
import { RaftFolder } from '../folder/raft-folder';
import { convertSnapshot } from './converted-snapshot';
import { FollowerStore, type Position } from './follower-store';

/** Stands for a vote that Consul's server may have given. No candidate has this address. */
const UNKNOWN_CANDIDATE = '?';
const BATCH_ENTRIES = declareSize({ name: 'consul-data.adoptedEntries', default: 1_024, min: 2 });

/** The Raft directory of the Consul server that this one replaces, and the end of its log. */
export interface ConsulLog {
  readonly path: string;
  readonly end: Position;
}

/**
 * Opens the store of a follower. It begins as a copy of the term and the log of the replaced server, so that it keeps the promises
 * which that one has made as a voter. It begins anew if Consul has written to its log since. Consul's directory is only read.
 */
export async function openFollowerStore(directory: string, replaced?: ConsulLog): Promise<FollowerStore> {
  const marker = join(directory, 'copied-from');
  const origin = replaced && `${replaced.end.index}-${replaced.end.term}`;
  if (origin === undefined || (existsSync(marker) && (await readFile(marker, 'utf8')) === origin))
    return FollowerStore.open(directory);
  await rm(directory, { recursive: true, force: true });
  const store = await FollowerStore.open(directory);
  await copyLog(await RaftFolder.open(replaced!.path), store);
  await writeFile(marker, origin, { flush: true });
  await syncDirectory(directory);
  return store;
}

async function copyLog(folder: RaftFolder, store: FollowerStore): Promise<void> {
  const { index, term, peers } = folder.end;
  if (index > 0) {
    const { chunks, ...rest } = await convertSnapshot(folder.state());
    const publish = await store.stageSnapshot({ index, term, peers, ...rest }, chunks);
    await publish();
  }
  let batch: LogEntry[] = [];
  for await (const entry of folder.log()) {
    if (!BATCH_ENTRIES.isReachedBy(batch.push(entry))) continue;
    await store.append(batch);
    batch = [];
  }
  await store.append(batch);
  await store.saveVote({ term: Math.max(await folder.currentTerm(), store.last.term), votedFor: UNKNOWN_CANDIDATE });
}
