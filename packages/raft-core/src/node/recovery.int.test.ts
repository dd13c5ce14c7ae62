import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@tribune/platform';
import { LevelLogStore } from '../storage/level-log-store';
import { entries } from '../testing/log-store-compliance';
import { MemorySnapshotStore } from '../testing/memory-stores';
import { recover } from './recovery';

let directory;
beforeEach(async () => (directory = await mkdtemp(join(tmpdir(), 'raft-commit-'))));
afterEach(() => rm(directory, { recursive: true, force: true }));

const headFile = () => join(directory, 'raft-head');

/** Starts a server's storage, lets `work` use it, and returns what the start has found. */
async function start(work = async () => undefined) {
  const logStore = new LevelLogStore({ directory: join(directory, 'log'), serverId: 'a', headFile: headFile() });
  const state = await recover('a', { logStore, snapshotStore: new MemorySnapshotStore(), logger: silentLogger });
  await work(logStore);
  await logStore.close();
  return state;
}

async function commitInTwoBatches(log) {
  await log.append({ entries: entries(1, 3), missingUpTo: 0 });
  log.noteCommit({ index: 3, term: 1 });
  await log.append({ entries: entries(4, 6) });
  log.noteCommit({ index: 5, term: 1 });
}

test('a start replays what was committed, and not the entries after it', async () => {
  await start(commitInTwoBatches);
  expect(await start()).toMatchObject({ commitIndex: 5, lastIndex: 6, hasAllCommitted: true });
});

test.each([
  ['never reached the disk', (bytes) => bytes.subarray(0, 8192)],
  ['is torn', (bytes) => bytes.fill(7, 8196, 8200)],
])('if the last note %s, the one in the last batch counts', async (_name, damage) => {
  await start(commitInTwoBatches);
  await writeFile(headFile(), damage(await readFile(headFile())));
  expect(await start()).toMatchObject({ commitIndex: 3, lastIndex: 6 });
});

test('a log without any note commits nothing, and is known to lack something', async () => {
  await start((log) => log.append({ entries: entries(1, 3), missingUpTo: 0 }));
  expect(await start()).toMatchObject({ commitIndex: undefined, lastIndex: 3, hasAllCommitted: false });
});

test('a note does not apply to other entries at its index', async () => {
  await start(commitInTwoBatches);
  await rm(join(directory, 'log'), { recursive: true });
  await start((log) => log.append({ entries: entries(1, 6, 2) }));
  expect(await start()).toMatchObject({ commitIndex: undefined, lastIndex: 6, hasAllCommitted: false });
});
