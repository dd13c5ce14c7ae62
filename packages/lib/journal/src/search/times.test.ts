import { seededRandom } from '@tribune/platform';
import { MemoryDatabase } from '../database/memory-database';
import { BlockWriter } from '../format/block';
import { ByteWriter } from '../format/bytes';
import { blockKey } from '../format/keys';
import { aroundTime } from './times';

interface Block {
  readonly revision: number;
  readonly timeMs: number;
}

async function databaseOf(blocks: readonly Block[]): Promise<MemoryDatabase> {
  const database = new MemoryDatabase();
  const batch = database.batch();
  for (const { revision, timeMs } of blocks) {
    const [block, bytes] = [new BlockWriter(), new ByteWriter()];
    block.add({ revision, position: 0, entity: 'k', kind: 'kv', size: 1, author: '', services: [] }, timeMs);
    block.finish(bytes);
    batch.put(blockKey({ revision, position: 0 }), bytes.bytes);
  }
  await batch.write({ sync: false });
  return database;
}

test('a time is found between the blocks around it, however revisions and times are spread', async () => {
  const random = seededRandom(1);
  const below = (max: number): number => Math.floor(random.next() * max);
  for (let round = 0; round < 500; round++) {
    let [revision, atMs] = [0, 100];
    const blocks = Array.from({ length: below(60) }, () => {
      return { revision: (revision += 1 + below(3_000)), timeMs: (atMs += below(50)) };
    });
    const timeMs = below(2_000);
    const { before, after } = await aroundTime(await databaseOf(blocks), timeMs);
    const older = blocks.filter((block) => block.timeMs < timeMs);
    expect(before.revision).toBe(older.at(-1)?.revision ?? 0);
    expect(after.revision).toBe(blocks[older.length]?.revision ?? Number.MAX_SAFE_INTEGER);
  }
});
