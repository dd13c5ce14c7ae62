import { appendFileSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Level } from 'level';
import { tablesInUse } from './level-manifest';

const folder = mkdtempSync(join(tmpdir(), 'manifest-'));
afterAll(() => rmSync(folder, { recursive: true }));

const named = (pattern: RegExp): string[] => readdirSync(folder).filter((name) => pattern.test(name));

test('names the tables that are left after compactions, also if edits cross blocks and the last one is cut off', async () => {
  expect(await tablesInUse(folder)).toBeUndefined();
  const database = new Level(folder) as Level & { compactRange(from: string, to: string): Promise<void> };
  for (let round = 0; round < 8; round++) {
    await database.put(String(round % 5).repeat(9_000), 'value');
    await database.compactRange('0', '9');
  }
  await database.close();
  const manifest = join(folder, named(/^MANIFEST/)[0]!);
  expect(statSync(manifest).size).toBeGreaterThan(65_536);
  const tables = new Set(named(/\.ldb$/).map((name) => parseInt(name, 10)));
  expect(tables.size).toBeGreaterThan(0);
  expect(await tablesInUse(folder)).toEqual(tables);
  appendFileSync(manifest, Buffer.of(0, 0, 0, 0, 50, 0, 1, 7));
  expect(await tablesInUse(folder)).toEqual(tables);
});
