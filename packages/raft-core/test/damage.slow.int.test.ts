/** Faults that LevelDB alone does not report: flipped bytes, lost batches, incomplete and failed writes (S1–S4, S6). */
import { cp, mkdtemp, open, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import zlib, { crc32 } from 'node:zlib';
import { seededRandom } from '@tribune/platform';
import { encodeConfiguration } from '../src/core/configuration-codec';
import { entriesOf, type Run, RunWriter } from '../src/storage/entry-run';
import { LevelBatch, LevelDatabase } from '../src/storage/level-database';
import { LevelLogStore } from '../src/storage/level-log-store';
import type { RestoredLog } from '../src/storage/log-store';
import { entries } from '../src/testing/log-store-compliance';

/** RAFT_FLIPS increases the number of positions. */
const FLIPS = Number(process.env['RAFT_FLIPS'] ?? 24);
const BATCHES = 30;
const BATCH = 5;
const LAST = BATCHES * BATCH;
const realCrc32 = crc32;
const hardState = { term: 4, votedFor: 'b' };

/** Larger than the log of a test. */
const SPACE_BYTES = 512 * 1024;

/** Without the zeros of the reserved space. */
async function contentBytes(path: string): Promise<number> {
  return (await readFile(path)).findLastIndex((byte) => byte !== 0) + 1;
}

/** The same run with another version in its first record, otherwise valid. */
function ofVersion(version: number, { first, bytes }: Run): Run {
  const changed = Buffer.from(bytes);
  changed[0] = version;
  const data = changed.subarray(32, 32 + changed.readUInt32BE(20));
  changed.writeUInt32BE(crc32(data, crc32(changed.subarray(0, 28))), 28);
  return { first, bytes: changed };
}

describe('a damaged log', () => {
  let root: string;
  let scratch = 0;
  beforeEach(async () => void (root = await mkdtemp(join(tmpdir(), 'raft-damage-'))));
  afterEach(() => rm(root, { recursive: true, force: true }));

  const store = (directory: string): LevelLogStore => new LevelLogStore({ directory, serverId: 'a' });
  const copyOf = async (directory: string): Promise<string> => {
    const copy = join(root, `copy-${++scratch}`);
    await cp(directory, copy, { recursive: true, filter: (path) => !path.endsWith('LOCK') });
    return copy;
  };
  /** A log of 150 acknowledged entries after kill -9. */
  const killedImage = async ({ compacted = false } = {}): Promise<string> => {
    const directory = join(root, 'original');
    const log = store(directory);
    await log.open();
    await log.append({ hardState, entries: [], missingUpTo: 0 });
    for (let i = 0; i < BATCHES; i++) await log.append({ entries: entries(i * BATCH + 1, (i + 1) * BATCH, 4) });
    if (compacted) await log.compact(20);
    const image = await copyOf(directory);
    await log.close();
    return image;
  };
  const flip = async (path: string, offset: number, bit: number): Promise<void> => {
    const file = await open(path, 'r+');
    const byte = Buffer.alloc(1);
    await file.read(byte, 0, 1, offset);
    byte[0]! ^= 1 << bit;
    await file.write(byte, 0, 1, offset);
    await file.close();
  };
  /** Either all entries exist, or the loss is detected and the remaining entries are right. */
  const expectHonest = async (log: LevelLogStore, restored: RestoredLog): Promise<void> => {
    expect(restored.hardState).toEqual(hardState);
    if (restored.lastIndex < LAST) expect(restored.missingUpTo).toBe(LAST);
    else expect(restored).toMatchObject({ missingUpTo: undefined, lastIndex: LAST });
    const from = restored.base.index + 1;
    if (restored.lastIndex < from) return;
    expect(await log.read(from, restored.lastIndex, 1e9)).toEqual(entries(from, restored.lastIndex, 4));
  };

  it.each(['.log', '.ldb'])(
    'a flipped byte in a %s file is always detected, and the log can be restored',
    async (suffix) => {
      const image = await killedImage({ compacted: suffix === '.ldb' });
      const random = seededRandom(7);
      let found = 0;
      for (let i = 0; i < FLIPS; i++) {
        const directory = await copyOf(image);
        const files = (await readdir(join(directory, 'log'))).filter((name) => name.endsWith(suffix));
        const path = join(directory, 'log', files[random.integer(files.length)]!);
        const size = await contentBytes(path);
        if (size === 0) continue;
        await flip(path, random.integer(size), random.integer(8));
        const log = store(directory);
        const restored = await log.open();
        await expectHonest(log, restored);
        if (restored.missingUpTo !== undefined) {
          found++;
          await log.append({ entries: entries(restored.lastIndex + 1, LAST, 4), missingUpTo: 0 });
          await log.close();
          const healed = store(directory);
          await expectHonest(healed, await healed.open());
          await healed.close();
        } else {
          await log.close();
        }
        await rm(directory, { recursive: true });
      }
      expect(found).toBeGreaterThan(FLIPS / 20);
    },
  );

  it.each([0, 0.5])('a table that LevelDB was writing when the process ended is no damage: %d of it', async (share) => {
    const image = await killedImage({ compacted: true });
    const [name] = (await readdir(join(image, 'log'))).filter((file) => file.endsWith('.ldb'));
    const table = await readFile(join(image, 'log', name!));
    await writeFile(join(image, 'log', '000099.ldb'), table.subarray(0, share * table.length));
    const log = store(image);
    expect(await log.open()).toMatchObject({ lastIndex: LAST, missingUpTo: undefined, damage: undefined });
    expect(await log.read(21, LAST, 1e9)).toEqual(entries(21, LAST, 4));
    await log.close();
  });

  it('is not assumed when a function of Node fails, at whichever call', async () => {
    const image = await killedImage();
    const missing = new TypeError('crc32 is not a function');
    const checksums = jest.spyOn(zlib, 'crc32');
    try {
      // The first calls read the heads, and the later ones the entries.
      for (const working of [0, 1, 2, 3, 4, 50]) {
        let calls = 0;
        checksums.mockImplementation((...words) => {
          if (calls++ >= working) throw missing;
          return realCrc32(...words);
        });
        const log = store(image);
        await expect(log.open()).rejects.toBe(missing);
        await log.close();
      }
    } finally {
      checksums.mockRestore();
    }
    const log = store(image);
    expect(await log.open()).toMatchObject({ hardState, lastIndex: LAST, missingUpTo: undefined });
    await log.close();
    expect(await readdir(image)).not.toContain('log-damaged');
  });

  it('a flipped byte in the newest batch is detected, although LevelDB drops the batch silently', async () => {
    const image = await killedImage();
    const [name] = (await readdir(join(image, 'log'))).filter((file) => file.endsWith('.log'));
    const path = join(image, 'log', name!);
    await flip(path, (await contentBytes(path)) - 20, 3);
    const log = store(image);
    expect(await log.open()).toMatchObject({ lastIndex: LAST - BATCH, missingUpTo: LAST, hardState });
    await log.close();
  });

  it('an incomplete batch that never became durable is removed, at every length', async () => {
    const directory = join(root, 'torn');
    const log = store(directory);
    await log.open();
    await log.append({ hardState, entries: entries(1, 3, 4), missingUpTo: 0 });
    const [name] = (await readdir(join(directory, 'log'))).filter((file) => file.endsWith('.log'));
    const before = await contentBytes(join(directory, 'log', name!));
    const head = await readFile(join(directory, 'head'));
    await log.append({ entries: entries(4, 6, 4) });
    const image = await copyOf(directory);
    await log.close();
    const after = await contentBytes(join(image, 'log', name!));
    expect(after).toBeGreaterThan(before);
    // Power failure: the second copy of the head was not written either.
    await writeFile(join(image, 'head'), head);
    const openTornAt = async (size: number): Promise<void> => {
      const torn = await copyOf(image);
      await truncate(join(torn, 'log', name!), size);
      // The space that was reserved for the file remains.
      if (size % 2 === 0) await truncate(join(torn, 'log', name!), SPACE_BYTES);
      const opened = store(torn);
      expect(await opened.open()).toMatchObject({ lastIndex: 3, missingUpTo: undefined, hardState });
      await opened.close();
      await rm(torn, { recursive: true });
    };
    // Each mostly waits for the disk, so several run together.
    const sizes = Array.from({ length: after - before }, (_, at) => before + at);
    while (sizes.length > 0) await Promise.all(sizes.splice(0, 8).map(openTornAt));
  });

  it('invalid data after the end is removed', async () => {
    const image = await killedImage();
    const database = await LevelDatabase.open(join(image, 'log'));
    const head = await database.head();
    const strays = database.batch();
    new RunWriter().write(entries(LAST + 2, LAST + 4, 4), 0, (run) => strays.put(run));
    await strays.write(head!);
    await database.close();
    const log = store(image);
    expect(await log.open()).toMatchObject({ lastIndex: LAST, hasTornTail: true, missingUpTo: undefined });
    await log.append({ entries: entries(LAST + 1, LAST + 1, 4) });
    await log.close();
    const reopened = store(image);
    expect(await reopened.open()).toMatchObject({ lastIndex: LAST + 1, hasTornTail: false });
    await reopened.close();
  });

  it('a log of version 1, with one entry per value, is read and continued', async () => {
    const image = await killedImage();
    const database = await LevelDatabase.open(join(image, 'log'));
    const head = await database.head();
    head![0] = 1;
    const old = database.batch();
    for await (const runs of database.runs(1)) {
      for (const run of runs) {
        let link = run.bytes.readUInt32BE(24);
        const split = new RunWriter();
        for (const { entry } of entriesOf(run, run.first)) link = split.write([entry], link, (one) => old.put(one));
      }
    }
    await old.write(head!);
    expect(await database.startsFrom(1)).toHaveLength(LAST);
    await database.close();
    await rm(join(image, 'head'));
    const log = store(image);
    await expectHonest(log, await log.open());
    await log.append({ entries: entries(LAST - 1, LAST, 4) });
    await log.compact(7);
    await log.close();
    const reopened = store(image);
    const restored = await reopened.open();
    expect(restored.base.index).toBe(7);
    await expectHonest(reopened, restored);
    await reopened.close();
  });

  it.each(['head', 'entry'])('a %s of a later version is refused and stays unchanged', async (what) => {
    const image = await killedImage();
    const database = await LevelDatabase.open(join(image, 'log'));
    const head = await database.head();
    const changes = database.batch();
    if (what === 'head') head![0] = 99;
    else changes.put(ofVersion(99, (await database.runAt(LAST))!));
    await changes.write(head!);
    await database.close();
    const log = store(image);
    await expect(log.open()).rejects.toMatchObject({ code: 'RAFT_FORMAT_UNKNOWN' });
    await log.close();
    expect(await readdir(image)).not.toContain('log-damaged');
  });

  it('a missing LevelDB folder is a loss, not an empty log', async () => {
    const image = await killedImage();
    await rm(join(image, 'log'), { recursive: true });
    const log = store(image);
    expect(await log.open()).toMatchObject({ lastIndex: 0, missingUpTo: LAST, hardState });
    await log.close();
  });

  describe('with a second head outside of its folder', () => {
    const identity = (): string => join(root, 'identity', 'raft-head');
    const server = (directory = join(root, 'raft')): LevelLogStore =>
      new LevelLogStore({ directory, serverId: 'a', headFile: identity() });
    const write = async (): Promise<string> => {
      const log = server();
      await log.open();
      await log.append({ hardState, entries: entries(1, 9, 4), missingUpTo: 0 });
      const older = await copyOf(join(root, 'raft'));
      await log.append({ entries: entries(10, LAST, 4) });
      await log.close();
      return older;
    };

    it('is known to be missing when the whole folder is gone', async () => {
      await write();
      await rm(join(root, 'raft'), { recursive: true });
      const log = server();
      expect(await log.open()).toMatchObject({ isNew: false, lastIndex: 0, missingUpTo: LAST, hardState });
      await log.close();
    });

    it('is known to be incomplete when an older copy of the folder was restored', async () => {
      const older = await write();
      const log = server(older);
      expect(await log.open()).toMatchObject({ lastIndex: 9, missingUpTo: LAST, hardState });
      await log.close();
    });

    it('remembers that this server was the only voter', async () => {
      const log = server();
      await log.open();
      const data = encodeConfiguration({ voters: [{ id: 'a', address: 'a:1' }], outgoing: [], learners: [] });
      await log.append({ entries: [{ index: 1, term: 1, kind: 'configuration', data }], missingUpTo: 0 });
      await log.close();
      await rm(join(root, 'raft'), { recursive: true });
      const reopened = server();
      expect(await reopened.open()).toMatchObject({ isSoleVoter: true, missingUpTo: 1, isNew: false });
      await reopened.close();
    });

    it('uses the head that earlier versions kept in the folder', async () => {
      const image = await killedImage();
      await rm(join(image, 'log'), { recursive: true });
      const log = server(image);
      expect(await log.open()).toMatchObject({ lastIndex: 0, missingUpTo: LAST, hardState });
      await log.close();
      expect(await readdir(image)).not.toContain('head');
    });
  });

  it('refuses a folder that another process uses, and leaves it unchanged', async () => {
    const directory = join(root, 'shared');
    const log = store(directory);
    await log.open();
    await log.append({ hardState, entries: entries(1, 3, 4), missingUpTo: 0 });
    const other = store(directory);
    await expect(other.open()).rejects.toMatchObject({ code: 'RAFT_FOLDER_IN_USE' });
    await other.close();
    await log.append({ entries: entries(4, 6, 4) });
    await log.close();
    const reopened = store(directory);
    expect(await reopened.open()).toMatchObject({ lastIndex: 6, missingUpTo: undefined });
    await reopened.close();
  });

  it('does not rebuild a log that another process uses, although one of its tables cannot be read', async () => {
    const directory = join(root, 'compacting');
    const log = store(directory);
    await log.open();
    await log.append({ hardState, entries: entries(1, 3, 4), missingUpTo: 0 });
    await log.close();
    // The second start moves the entries into a table.
    await log.open();
    const table = (await readdir(join(directory, 'log'))).find((name) => name.endsWith('.ldb'))!;
    await writeFile(join(directory, 'log', table), 'half');
    const before = await readdir(directory);
    const other = store(directory);
    await expect(other.open()).rejects.toMatchObject({ code: 'RAFT_FOLDER_IN_USE' });
    await other.close();
    expect(await readdir(directory)).toEqual(before);
    await log.close();
  });

  it('does not open without term and vote', async () => {
    const image = await killedImage();
    await rm(join(image, 'head'));
    for (const name of await readdir(join(image, 'log'))) {
      if (name === 'CURRENT') await writeFile(join(image, 'log', name), 'nonsense');
    }
    await expect(store(image).open()).rejects.toMatchObject({ code: 'RAFT_LOG_UNUSABLE' });
  });

  it('refuses a folder of another server', async () => {
    const image = await killedImage();
    const log = new LevelLogStore({ directory: image, serverId: 'z' });
    await expect(log.open()).rejects.toMatchObject({ code: 'RAFT_IDENTITY_MISMATCH' });
  });

  it('writes nothing after a failed write', async () => {
    const directory = join(root, 'poisoned');
    const log = store(directory);
    await log.open();
    await log.append({ entries: entries(1, 1) });
    const write = jest.spyOn(LevelBatch.prototype, 'write').mockRejectedValueOnce(new Error('input/output error'));
    await expect(log.append({ entries: entries(2, 2) })).rejects.toMatchObject({ code: 'RAFT_STORAGE_POISONED' });
    await expect(log.append({ entries: entries(2, 2) })).rejects.toMatchObject({ code: 'RAFT_STORAGE_POISONED' });
    expect(write).toHaveBeenCalledTimes(1);
    write.mockRestore();
    await log.close();
  });
});
