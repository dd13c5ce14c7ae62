import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { withNetworkArea } from '@tribune/consul-data/testing';
import { VIRTUAL_ADDRESS } from '@tribune/model';
import { parseJson } from '@tribune/http-api';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, textOf, type Ask } from './harness/ask';

const vector = (name: string): Buffer => readFileSync(join(__dirname, 'vectors', name));
const file = vector('consul.archive');
/** What Consul answered when it saved the file. */
const answers = parseJson(withoutHash(vector('consul.json').toString())) as Readonly<Record<string, unknown>>;

/** The hash of a configuration entry is that of its structure in Go. API gateways have TLS of their own only in Consul 2. */
function withoutHash(text: string): string {
  return text.replace(/"Hash":\d+,/g, '').replace(/,"TLS":\{"Enabled":false\}|"TLS":\{"Enabled":false\},/g, '');
}

let harness: Harness;
let ask: Ask;
beforeEach(async () => {
  harness = await startHarness({ dev: false });
  ask = asking(harness);
  // A log that is as long as Consul's.
  harness.state.machine.skipTo(1_000);
});
afterEach(() => harness.stop());

test('every answer is the one that Consul gave, with all indexes', async () => {
  const restored = await ask('PUT /v1/snapshot?partial', file);
  expect([restored.status, textOf(restored)]).toEqual([200, '']);
  for (const [path, expected] of Object.entries(answers)) {
    const answer = textOf(await ask(`GET /v1/${path}`));
    expect([path, answer === '' ? null : parseJson(withoutHash(answer))]).toEqual([path, expected]);
  }
});

test('services keep their virtual addresses, and new ones get others', async () => {
  await ask('PUT /v1/snapshot?partial', file);
  const { entries } = harness.state.view.tables;
  const addresses = entries.ofKind(VIRTUAL_ADDRESS).map(({ name, value }) => [name, JSON.parse(value) as string]);
  expect(addresses).toEqual([
    ['db', '240.0.0.1'],
    ['web', '240.0.0.2'],
  ]);
  await ask('PUT /v1/config', { Kind: 'service-defaults', Name: 'new', Protocol: 'http' });
  expect(entries.get(VIRTUAL_ADDRESS, 'new')?.value).toBe('"240.0.0.3"');
});

test('a lock that was held is still held by its session', async () => {
  await ask('PUT /v1/snapshot?partial', file);
  const [lock] = (answers['session/list'] as { ID: string; Name: string }[]).filter(({ Name }) => Name === 'lock');
  expect(textOf(await ask(`PUT /v1/kv/app/lock?release=${lock!.ID}`))).toBe('true');
});

test('what is not supported is named, and nothing changes without ?partial', async () => {
  await ask('PUT /v1/kv/witness', '1');
  const { revision } = harness.state.machine;
  const refused = await ask('PUT /v1/snapshot', withNetworkArea(file));
  expect([refused.status, textOf(refused)]).toEqual([
    400,
    'the snapshot of Consul holds objects that are not supported yet (network areas: 1). ' +
      'With ?partial everything else is imported',
  ]);
  expect(harness.state.machine.revision).toBe(revision);
});

test('a damaged or cut file is refused and changes nothing', async () => {
  const { revision } = harness.state.machine;
  const tar = gunzipSync(file);
  for (let i = 0; i < 50; i++) {
    const damaged = Buffer.from(tar);
    // Anywhere in the state.
    damaged[2_000 + Math.floor((i * (tar.length - 6_000)) / 50)]! ^= 1 + (i % 255);
    const answer = await ask('PUT /v1/snapshot?partial', gzipSync(damaged, { level: 1 }));
    expect([answer.status, textOf(answer)]).toEqual([500, expect.stringMatching(/^failed to read snapshot file: /)]);
  }
  for (let length = 0; length < file.length; length += 501)
    expect((await ask('PUT /v1/snapshot?partial', file.subarray(0, length))).status).toBe(500);
  expect(harness.state.machine.revision).toBe(revision);
});
