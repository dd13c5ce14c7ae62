import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@tribune/platform';
import { LevelDatabase } from '../database/level-database';
import { recordKey } from '../format/keys';
import { Store } from '../store/store';
import { Purger } from './purges';

const directory = mkdtempSync(join(tmpdir(), 'tribune-purge-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

test('a purged value is in no file of the database', async () => {
  const store = new Store(await LevelDatabase.open(directory));
  await store.write((batch) => {
    batch.put(recordKey('kdb/password', { revision: 1, position: 0 }), Buffer.from('LEAKED'));
    batch.put(recordKey('kother', { revision: 2, position: 0 }), Buffer.from('STAYS'));
    return { through: 2 };
  });
  await new Purger(store, () => [{ prefix: 'db/', throughRevision: 2 }], silentLogger).apply();
  await store.close();
  const files = readdirSync(directory).map((name) => readFileSync(join(directory, name), 'latin1'));
  expect(['LEAKED', 'STAYS'].map((value) => files.some((file) => file.includes(value)))).toEqual([false, true]);
});
