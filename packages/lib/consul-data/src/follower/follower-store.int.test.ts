import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { StateMachine } from '@tribune/state-store';
import { readConsulServer } from '../folder/consul-state';
import { openFollowerStore } from './adopt-log';
import { ConvertedState } from './converted-state';

let folder;
let store;
const open = async (replaced?) => {
  await store?.close();
  return (store = await openFollowerStore(join(folder, 'follower'), replaced));
};
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'follower-'))));
afterEach(async () => {
  await store.close();
  rmSync(folder, { recursive: true });
});

const entry = (index, term) => ({ index, term, kind: 1, data: Buffer.from(`e${index}`), extensions: Buffer.alloc(0) });

test('keeps the vote, replaced entries and a snapshot across a restart', async () => {
  await open();
  await store.saveVote({ term: 3, votedFor: 'a:1' });
  await store.append([entry(1, 1), entry(2, 1), entry(3, 1), entry(4, 1)]);
  await store.append([entry(3, 2)]);
  await open();
  expect([store.vote, store.last]).toEqual([
    { term: 3, votedFor: 'a:1' },
    { index: 3, term: 2 },
  ]);
  const publish = await store.stageSnapshot({ index: 2, term: 1, peers: [], unsupported: [] }, [Buffer.from('rows')]);
  await store.append([entry(4, 2)]);
  await publish();
  await open();
  expect([1, 2, 3, 4, 5].map((index) => store.termAt(index))).toEqual([undefined, 1, 2, 2, undefined]);
  expect((await store.chunksOf('snapshot').next()).value).toEqual(Buffer.from('rows'));
});

test('drops the log that disagrees with a snapshot', async () => {
  await (await open()).append([entry(1, 1), entry(2, 1), entry(3, 1)]);
  await (
    await store.stageSnapshot({ index: 2, term: 2, peers: [], unsupported: [] }, [])
  )();
  expect((await open()).last).toEqual({ index: 2, term: 2 });
});

test('forgives a torn end, but no damage before it', async () => {
  const log = join(folder, 'follower/log-0-0');
  await (await open()).append([entry(1, 1), entry(2, 1)]);
  appendFileSync(log, Buffer.from([0, 0, 0, 99, 1, 2, 3, 4, 5]));
  await (await open()).append([entry(3, 1)]);
  expect((await open()).last.index).toBe(3);
  const bytes = readFileSync(log);
  bytes[10] ^= 1;
  writeFileSync(log, bytes);
  await expect(open()).rejects.toThrow('log-0-0 is damaged: the checksum at byte 0');
});

test.each(['consul-boltdb.tgz', 'consul-acl-log.tgz'])('continues the log of %s', async (name) => {
  execFileSync('tar', ['-xzf', join(__dirname, '../../../../catalog-api/test/vectors', name), '-C', folder]);
  const { machine: imported, end } = await readConsulServer(folder);
  await open({ path: folder, end });
  expect(store.vote.term).toBeGreaterThanOrEqual(end.term);
  expect([store.last, store.peersAt()]).toEqual([{ index: end.index, term: end.term }, end.peers]);
  const machine = new StateMachine();
  await new ConvertedState(machine, store).advance(end.index);
  expect(machine.hash()).toBe(imported.hash());

  await store.append([entry(end.index + 1, end.term)]);
  expect((await open({ path: folder, end })).last.index).toBe(end.index + 1);
  // Consul has run again.
  expect((await open({ path: folder, end: { ...end, term: end.term + 1 } })).last.index).toBe(end.index);
});
