import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { decodeCommand } from '@tribune/state-store';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';

let harness: Harness;
let ask: Ask;
beforeEach(async () => {
  harness = await startHarness({ leaderHoldMs: 200 });
  ask = asking(harness);
});
afterEach(() => harness.stop());

const save = async (): Promise<Buffer> => (await ask('GET /v1/snapshot')).body;

const BLOCK = 512;

/** The files of a tar archive as POSIX has it: a header of one block, whose sum of bytes counts itself as blanks, then the file. */
function untar(archive: Buffer): Map<string, Buffer> {
  const files = new Map<string, Buffer>();
  for (let at = 0; archive[at] !== 0;) {
    const header = archive.subarray(at, at + BLOCK);
    const textAt = (from: number, to: number): string => header.toString('latin1', from, to).split('\0')[0]!;
    const sum = header.reduce((total, byte, i) => total + (i >= 148 && i < 156 ? 0x20 : byte), 0);
    expect([textAt(257, 262), parseInt(textAt(148, 156), 8)]).toEqual(['ustar', sum]);
    const size = parseInt(textAt(124, 136), 8);
    files.set(textAt(0, 100), archive.subarray(at + BLOCK, at + BLOCK + size));
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
  }
  return files;
}

test('a snapshot has the archive format of Consul', async () => {
  await ask('PUT /v1/kv/a', '1');
  const answer = await ask('GET /v1/snapshot');
  expect(answer.headers).toMatchObject({
    'content-type': 'application/x-gzip',
    'x-consul-knownleader': 'true',
    'x-consul-lastcontact': '0',
  });
  const files = untar(gunzipSync(answer.body));
  expect([...files.keys()]).toEqual(['meta.json', 'state.bin', 'SHA256SUMS']);
  const sums = ['meta.json', 'state.bin'].map(
    (name) => `${createHash('sha256').update(files.get(name)!).digest('hex')}  ${name}\n`,
  );
  expect(files.get('SHA256SUMS')!.toString()).toBe(sums.join(''));
  expect(JSON.parse(files.get('meta.json')!.toString())).toMatchObject({
    // Consul refuses this version before it reads the state.
    Version: 1000,
    Index: indexOf(answer),
    Size: files.get('state.bin')!.length,
  });
});

test('restore replaces the whole state; indexes keep increasing', async () => {
  await ask('PUT /v1/kv/kept', 'old');
  await ask('PUT /v1/kv/gone', 'x');
  const file = await save();
  const saved = jsonOf<[{ ModifyIndex: number }]>(await ask('GET /v1/kv/kept'))[0].ModifyIndex;
  await ask('PUT /v1/kv/kept', 'new');
  await ask('DELETE /v1/kv/gone');
  await ask('PUT /v1/kv/later', 'x');
  const before = indexOf(await ask('GET /v1/kv/?recurse'));
  const parked = ask(`GET /v1/kv/kept?index=${indexOf(await ask('GET /v1/kv/kept'))}&wait=10s`);
  const restored = await ask('PUT /v1/snapshot', file);
  expect([restored.status, textOf(restored)]).toEqual([200, '']);
  const seen = await parked;
  expect(jsonOf<[{ ModifyIndex: number; Value: string }]>(seen)[0]).toMatchObject({
    ModifyIndex: saved,
    Value: Buffer.from('old').toString('base64'),
  });
  expect(indexOf(seen)).toBeGreaterThan(before);
  expect(jsonOf(await ask('GET /v1/kv/?keys'))).toEqual(['gone', 'kept']);
  expect(indexOf(await ask('GET /v1/kv/later'))).toBeGreaterThan(before);
});

test('a damaged archive is refused and changes nothing: flipped bytes and truncation', async () => {
  await ask('PUT /v1/kv/a', 'x'.repeat(2_000));
  const file = await save();
  await ask('PUT /v1/kv/witness', '1');
  const revision = harness.state.machine.revision;
  for (let i = 0; i < 1_000; i++) {
    const damaged = Buffer.from(file);
    const at = Math.floor((i * file.length) / 1_000);
    damaged[at]! ^= 1 + (i % 255);
    const answer = await ask('PUT /v1/snapshot', damaged);
    if (answer.status !== 500) throw new Error(`byte ${at} changed by ${1 + (i % 255)}: ${answer.status}`);
  }
  for (let length = 0; length < file.length; length += 10) {
    expect((await ask('PUT /v1/snapshot', file.subarray(0, length))).status).toBe(500);
  }
  expect(harness.state.machine.revision).toBe(revision);
  expect(textOf(await ask('GET /v1/kv/witness?raw'))).toBe('1');
});

test('a backup tells the leader what it needs beside the present data, and a refusal ends the restore', async () => {
  await ask('PUT /v1/kv/kept', 'k'.repeat(5_000));
  await ask('PUT /v1/kv/changed', 'c'.repeat(3_000));
  const file = await save();
  await ask('PUT /v1/kv/changed', 'other');
  const propose = jest.spyOn(harness.state, 'propose');
  propose.mockResolvedValue({ kind: 'refused', reason: 'it does not fit', retryable: false });
  const answer = await ask('PUT /v1/snapshot', file);
  expect([answer.status, textOf(answer)]).toEqual([500, 'failed to restore snapshot: it does not fit']);
  expect(propose.mock.calls.map(([bytes]) => decodeCommand(bytes))).toMatchObject([
    { type: 'restore-begin', needs: { bufferBytes: 3_000 } },
  ]);
});

test('other files get the error text of Consul', async () => {
  const answer = await ask('PUT /v1/snapshot', 'hello');
  expect([answer.status, textOf(answer)]).toEqual([500, 'failed to decompress snapshot: gzip: invalid header']);
});

test('without a leader only a stale snapshot succeeds', async () => {
  harness.state.setLeading(false);
  const answer = await ask('GET /v1/snapshot');
  expect([answer.status, textOf(answer)]).toEqual([500, 'No cluster leader']);
  const stale = await ask('GET /v1/snapshot?stale');
  expect([stale.status, stale.headers['x-consul-knownleader']]).toEqual([200, 'false']);
});

test('another datacenter is an error', async () => {
  for (const line of ['GET /v1/snapshot?dc=zz', 'PUT /v1/snapshot?dc=zz'])
    expect(textOf(await ask(line))).toBe('No path to datacenter');
});
