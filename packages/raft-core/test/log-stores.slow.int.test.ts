import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seededRandom } from '@tribune/platform';
import type { Entry } from '../src/core/message';
import { LevelDatabase } from '../src/storage/level-database';
import { LevelLogStore } from '../src/storage/level-log-store';
import type { LogStore } from '../src/storage/log-store';
import { entries, entry, logStoreCompliance } from '../src/testing/log-store-compliance';
import { MemoryDisk, MemoryLogStore } from '../src/testing/memory-stores';

logStoreCompliance('MemoryLogStore', async () => {
  const disk = new MemoryDisk();
  return { open: () => new MemoryLogStore(disk), destroy: async () => undefined };
});

logStoreCompliance('LevelLogStore', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'raft-log-'));
  return {
    open: () => new LevelLogStore({ directory, serverId: 'a' }),
    destroy: () => rm(directory, { recursive: true, force: true }),
  };
});

describe('large entries', () => {
  const large = (index: number, term = 1): Entry => ({
    ...entry({ index, term }),
    data: Buffer.alloc(100_000, `entry ${index} of term ${term}`),
  });
  let directory: string;
  beforeEach(async () => (directory = await mkdtemp(join(tmpdir(), 'raft-large-'))));
  afterEach(() => rm(directory, { recursive: true, force: true }));

  async function storedBytes(): Promise<number> {
    const database = await LevelDatabase.open(join(directory, 'log'));
    let bytes = 0;
    for await (const runs of database.runs(1)) for (const run of runs) bytes += run.bytes.length;
    await database.close();
    return bytes;
  }

  it('are compressed, and are read, cut and compacted like others', async () => {
    const log = new LevelLogStore({ directory, serverId: 'a' });
    await log.open();
    await log.append({ entries: [large(1), large(2)] });
    await log.append({ entries: [large(3), entry({ index: 4 }), large(5), large(6)] });
    await log.append({ entries: [large(6, 2)] });
    await log.close();
    expect(Math.floor((await storedBytes()) / 100_000)).toBe(0);

    const reopened = new LevelLogStore({ directory, serverId: 'a' });
    expect(await reopened.open()).toMatchObject({ lastIndex: 6, damage: undefined });
    const shown = (all: readonly Entry[]) => all.map((one) => ({ ...one, data: Buffer.from(one.data).toString() }));
    const expected = [large(1), large(2), large(3), entry({ index: 4 }), large(5), large(6, 2)];
    expect(shown(await reopened.read(1, 6, 1e9))).toEqual(shown(expected));
    await reopened.compact(3);
    // The limit of a read counts the entries as they are in memory.
    expect(shown(await reopened.read(4, 6, 150_000))).toEqual(shown(expected.slice(3, 5)));
    await reopened.close();
  });
});

describe('LevelDB and memory store the same log', () => {
  let directory: string;
  beforeEach(async () => (directory = await mkdtemp(join(tmpdir(), 'raft-logs-'))));
  afterEach(() => rm(directory, { recursive: true, force: true }));

  const plain = (entries: readonly Entry[]): Entry[] =>
    entries.map((entry) => ({ ...entry, data: Uint8Array.from(entry.data) }));

  it.each(Array.from({ length: 8 }, (_, seed) => seed))('after random operations (seed %d)', async (seed) => {
    const random = seededRandom(seed);
    const disk = new MemoryDisk();
    let stores: LogStore[] = [];
    const open = async (): Promise<unknown[]> => {
      stores = [new LevelLogStore({ directory, serverId: 'a' }), new MemoryLogStore(disk)];
      return Promise.all(stores.map((store) => store.open()));
    };
    const both = (work: (store: LogStore) => Promise<unknown>): Promise<unknown[]> => Promise.all(stores.map(work));
    const expectAlike = ([level, memory]: unknown[]): void => expect(level).toEqual(memory);
    const read = async (): Promise<void> => {
      const base = disk.base.index;
      const length = disk.entries.length;
      if (length === 0) return;
      const from = base + 1 + random.integer(length);
      const to = from + random.integer(base + length + 1 - from);
      expectAlike(await both(async (store) => plain(await store.read(from, to, 1e9))));
    };
    let term = 1;
    const append = async (): Promise<void> => {
      const { base, entries } = disk;
      const end = base.index + entries.length;
      const isReplaced = random.integer(4) === 0 && entries.length > 0;
      const first = isReplaced ? base.index + 1 + random.integer(entries.length) : end + 1;
      if (isReplaced) term++;
      const text = (): string => 'x'.repeat(random.integer(10) === 0 ? random.integer(90_000) : random.integer(200));
      const count = 1 + random.integer(12);
      const added = Array.from({ length: count }, (_, i) => entry({ index: first + i, term, text: text() }));
      await both((store) => store.append({ entries: added }));
    };
    const compact = async (): Promise<void> => {
      if (disk.entries.length === 0) return;
      const index = disk.base.index + 1 + random.integer(disk.entries.length);
      await both((store) => store.compact(index));
    };
    const reset = async (): Promise<void> => {
      const index = disk.base.index + 1 + random.integer(disk.entries.length + 5);
      const next = [entry({ index: index + 1, term }), entry({ index: index + 2, term })];
      const entries = random.integer(2) === 0 ? next : [];
      await both((store) => store.append({ reset: { index, term }, entries }));
    };
    const reopen = async (): Promise<void> => {
      await both((store) => store.close());
      expectAlike(await open());
    };
    await open();
    const steps = [append, append, append, append, read, read, compact, reopen];
    for (let step = 0; step < 80; step++) await (random.integer(30) === 0 ? reset : steps[random.integer(8)]!)();
    await reopen();
    await both((store) => store.close());
  });
});

describe('a read from LevelDB during changes', () => {
  /** The lookup of the first run; other operations may run during it. */
  const lookup = LevelDatabase.prototype as unknown as { startOf(index: number, ...rest: unknown[]): Promise<number> };
  let directory: string;
  beforeEach(async () => (directory = await mkdtemp(join(tmpdir(), 'raft-race-'))));
  afterEach(() => rm(directory, { recursive: true, force: true }));
  afterEach(() => jest.restoreAllMocks());

  it('finds nothing, as does a compaction, while a snapshot is replacing the log', async () => {
    const store = new LevelLogStore({ directory, serverId: 'a' });
    await store.open();
    await store.append({ entries: [entry({ index: 1, term: 1 }), entry({ index: 2, term: 1 })] });
    const { batch } = LevelDatabase.prototype;
    let read;
    jest.spyOn(LevelDatabase.prototype, 'batch').mockImplementationOnce(function () {
      const changes = batch.call(this);
      const write = changes.write.bind(changes);
      changes.write = (head) => write(head).then(() => void (read = store.read(1, 2, 1_000)));
      return changes;
    });
    await Promise.all([store.append({ reset: { index: 9, term: 2 }, entries: [] }), store.compact(1)]);
    expect(await read).toEqual([]);
    await store.close();
  });

  it.each([
    ['compacted', 10, (log: LogStore) => log.compact(50)],
    ['truncated', 90, (log: LogStore) => log.append({ entries: entries(60, 61, 2) })],
  ])('returns the entries from its start: %s', async (_what, from, change) => {
    const log = new LevelLogStore({ directory, serverId: 'a' });
    await log.open();
    for (let i = 0; i < 20; i++) await log.append({ entries: entries(i * 5 + 1, i * 5 + 5) });
    const { startOf } = lookup;
    let changed: Promise<void> | undefined;
    jest.spyOn(lookup, 'startOf').mockImplementationOnce(async function (this: unknown, ...args) {
      const found = await startOf.apply(this as typeof lookup, args);
      await changed;
      return found;
    });
    const reading = log.read(from, from + 5, 1e9);
    await (changed = change(log));
    expect(await reading).toEqual(entries(from, from + 5));
    await log.close();
  });
});
