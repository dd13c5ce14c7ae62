import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';
import { Spool } from './spool';

test('without a directory for temporary files, a snapshot passes through data_dir and leaves nothing there', async () => {
  const dataDir = mkdtempSync(join(os.tmpdir(), 'data-'));
  const missing = jest.spyOn(os, 'tmpdir').mockReturnValue(join(dataDir, 'missing'));
  const spool = await Spool.create(dataDir).finally(() => missing.mockRestore());
  await spool.append(Buffer.from('rows'));
  await spool.flush();
  expect(String((await spool.read().next()).value)).toBe('rows');
  expect(readdirSync(dataDir)).toEqual([]);
  await spool.close();
  rmSync(dataDir, { recursive: true });
});
