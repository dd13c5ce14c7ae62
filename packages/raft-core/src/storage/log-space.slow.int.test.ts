import { mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { entries } from '../testing/log-store-compliance';
import { LevelLogStore } from './level-log-store';

let root: string;
beforeEach(async () => void (root = await mkdtemp(join(tmpdir(), 'log-space-'))));
afterEach(() => rm(root, { recursive: true, force: true }));

async function logBytes(directory: string): Promise<number> {
  const names = (await readdir(join(directory, 'log'))).filter((name) => name.endsWith('.log'));
  const sizes = await Promise.all(names.map(async (name) => (await stat(join(directory, 'log', name))).size));
  return Math.max(...sizes);
}

test('a write does not change the file size', async () => {
  const log = new LevelLogStore({ directory: root, serverId: 'a' });
  await log.open();
  await log.append({ entries: entries(1, 1) });
  const before = await logBytes(root);
  for (let index = 2; index <= 50; index++) await log.append({ entries: entries(index, index) });
  expect(await logBytes(root)).toBe(before);
  await log.close();
});

test('LevelDB reads every entry, after many extensions and with several files', async () => {
  const log = new LevelLogStore({ directory: root, serverId: 'a' });
  await log.open();
  const data = new Uint8Array(100_000).fill(7);
  const last = 250;
  for (let index = 1; index <= last; index++)
    await log.append({ entries: entries(index, index).map((entry) => ({ ...entry, data })) });
  await log.close();
  const reopened = new LevelLogStore({ directory: root, serverId: 'a' });
  expect(await reopened.open()).toMatchObject({ lastIndex: last, damage: undefined, hasTornTail: false });
  expect(await reopened.read(1, last, Infinity)).toHaveLength(last);
  await reopened.close();
});
