import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ACL_KINDS, BOOTSTRAP_SETTING } from '@tribune/acl';
import { AUTHORITY_CONFIGURATION, CERTIFICATE_ROOT, parseExactJson, PEERING, SIGNING_AUTHORITY } from '@tribune/model';
import { StateMachine, type ReadTables } from '@tribune/state-store';
import { readArchive } from '../archive/snapshot-archive';
import { readConsulState, type ConsulState } from './consul-state';

const vectors = join(__dirname, '../../../../catalog-api/test/vectors');
type Row = Readonly<Record<string, unknown>>;
/** Numbers of 64 bits as bigint. */
function answersOf(name: string): Readonly<Record<string, readonly Row[]>> {
  const text = readFileSync(join(vectors, name), 'utf8').replace(/:(\d{17,})(?=[,}])/g, ':{"$bigint":"$1"}');
  return parseExactJson(text) as Readonly<Record<string, readonly Row[]>>;
}

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'consul-'))));
afterEach(() => rmSync(folder, { recursive: true }));
const unpack = (name: string): void => void execFileSync('tar', ['-xzf', join(vectors, name), '-C', folder]);

async function tablesOf({ archive, index }: ConsulState): Promise<ReadTables> {
  const machine = new StateMachine();
  const builder = machine.restore(index);
  await readArchive(archive(), (chunk) => builder.push(chunk));
  builder.finish();
  return machine.view.tables;
}

const indexes = (row: { readonly createIndex: number; readonly modifyIndex: number }): Row => ({
  CreateIndex: row.createIndex,
  ModifyIndex: row.modifyIndex,
});

test.each(['wal', 'boltdb'])('a data_dir with %s: the snapshot and the log behind it', async (store) => {
  unpack(`consul-${store}.tgz`);
  const answers = answersOf(`consul-${store}.json`);
  const state = await readConsulState(folder);
  const tables = await tablesOf(state);

  expect(
    tables.kv.withPrefix('app').map((row) => ({
      LockIndex: row.lockIndex,
      Key: row.key,
      Flags: row.flags <= Number.MAX_SAFE_INTEGER ? Number(row.flags) : row.flags,
      Value: row.value.length === 0 ? null : Buffer.from(row.value).toString('base64'),
      ...(row.session !== '' && { Session: row.session }),
      ...indexes(row),
    })),
  ).toEqual(answers['kv/app?recurse']);
  expect([...tables.kv.rows()].map(({ key }) => key)).toEqual(answers['kv/?keys']);
  // It was too large for one entry of the log.
  expect(Buffer.from(tables.kv.get('large')!.value).equals(Buffer.alloc(600_000, 'z'))).toBe(true);

  const nodes = [...tables.nodes.rows()].map((row) => ({ Node: row.node, Address: row.address, ...indexes(row) }));
  expect(answers['catalog/nodes']).toMatchObject(nodes);
  const sessions = [...tables.sessions.rows()].map((row) => ({
    ID: row.id,
    LockDelay: row.lockDelayNs,
    ...indexes(row),
  }));
  expect(answers['session/list']).toMatchObject(sessions);
  const checks = [...tables.checks.rows()].map((row) => ({
    CheckID: row.checkId,
    Status: row.status,
    ...indexes(row),
  }));
  expect(answers['health/state/any']).toMatchObject(checks);
  for (const [path, entries] of Object.entries(answers)) {
    if (!path.startsWith('config/')) continue;
    const rows = tables.entries.ofKind(path.slice('config/'.length));
    const printed = rows.map((row) => ({ ...(JSON.parse(row.value) as Row), ...indexes(row) }));
    expect([path, printed]).toEqual([path, entries.map(({ Hash: _hash, ...entry }) => entry)]);
  }
  expect(answers['query']).toMatchObject(tables.entries.ofKind('prepared-query').map(indexes));
  expect(answers['operator/autopilot/configuration']).toMatchObject({
    ...JSON.parse(tables.settings.get('autopilot')!.value),
    ...indexes(tables.settings.get('autopilot')!),
  });
  expect(Object.fromEntries(state.contents)).toMatchObject({ nodes: nodes.length, sessions: 2, 'prepared queries': 3 });
});

test('the objects of access control, and the certificate authority', async () => {
  unpack('consul-acl-log.tgz');
  const answers = answersOf('consul-acl-log.json');
  const state = await readConsulState(folder);
  const { entries, settings } = await tablesOf(state);
  expect([...state.unsupported]).toEqual([]);
  const shortOf = ({ AccessorID, ID, Name, CreateIndex, ModifyIndex }: Row): string =>
    [AccessorID ?? ID ?? Name, CreateIndex, ModifyIndex].join(' ');
  const expected = ['tokens', 'policies', 'roles', 'binding-rules', 'auth-methods'].map(
    (list) => answers[`acl/${list}`]!,
  );
  const { token, policy, role, bindingRule, authMethod } = ACL_KINDS;
  for (const [at, kind] of [token, policy, role, bindingRule, authMethod].entries()) {
    const found = entries.ofKind(kind).map((row) => shortOf({ ...(JSON.parse(row.value) as Row), ...indexes(row) }));
    expect([kind, found.sort()]).toEqual([kind, expected[at]!.map(shortOf).sort()]);
  }
  // There was a second bootstrap, with the file that allows it.
  const bootstraps = answers['acl/tokens']!.filter(({ Description }) => String(Description).startsWith('Bootstrap'));
  const last = Math.max(...bootstraps.map(({ CreateIndex }) => Number(CreateIndex)));
  expect([bootstraps.length, settings.get(BOOTSTRAP_SETTING)?.modifyIndex]).toEqual([2, last]);

  const [root] = (answers['connect/ca/roots'] as unknown as { readonly Roots: readonly Row[] }).Roots;
  expect(entries.ofKind(CERTIFICATE_ROOT).map(({ name }) => name)).toEqual([root!['ID']]);
  const authority = entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name)!;
  expect(JSON.parse(authority.value)).toMatchObject({
    certificate: root!['RootCert'],
    clusterId: root!['ExternalTrustDomain'],
  });
  const configuration = entries.get(AUTHORITY_CONFIGURATION.kind, AUTHORITY_CONFIGURATION.name)!;
  expect(JSON.parse(configuration.value)).toMatchObject({ provider: 'consul', config: { LeafCertTTL: '72h' } });
});

test('only its folder raft, moved elsewhere', async () => {
  unpack('consul-wal.tgz');
  expect((await readConsulState(join(folder, 'raft'))).contents.get('sessions')).toBe(2);
});

test('a snapshot file', async () => {
  const { index, contents, unsupported } = await readConsulState(join(vectors, 'consul.archive'));
  expect([index, contents.get('keys')]).toEqual([expect.any(Number), answersOf('consul.json')['kv/?keys']!.length]);
  expect([...unsupported]).toEqual([]);
});

test('a peering, with the secret of its token', async () => {
  unpack('consul-boltdb.tgz');
  const { entries } = await tablesOf(await readConsulState(folder));
  const peerings = entries.ofKind(PEERING).map(({ value }) => JSON.parse(value) as Row);
  expect(peerings).toMatchObject([{ State: 'PENDING', secret: expect.stringMatching(/^[0-9a-f-]{36}$/) }]);
});

test('anything else is refused with a sentence', async () => {
  await expect(readConsulState(folder)).rejects.toThrow('is not the data_dir of a Consul server');
  writeFileSync(join(folder, 'file'), 'hello');
  await expect(readConsulState(join(folder, 'file'))).rejects.toThrow('is not a snapshot of Consul');
});

test.each([
  ['the snapshot', 'consul-wal.tgz', 'raft/snapshots', 'state.bin'],
  ['a segment of the log', 'consul-wal.tgz', 'raft/wal', '.wal'],
])('damage of %s is detected wherever it is', async (_what, archive, parent, name) => {
  unpack(archive);
  const path = readdirSync(join(folder, parent), { recursive: true })
    .map((one) => join(folder, parent, String(one)))
    .find((one) => one.endsWith(name))!;
  const sound = readFileSync(path);
  const end = sound.findLastIndex((byte) => byte !== 0);
  for (let at = 0; at < end; at += Math.ceil(end / 25)) {
    const damaged = Buffer.from(sound);
    damaged[at]! ^= 0x11;
    writeFileSync(path, damaged);
    await expect(readConsulState(folder)).rejects.toThrow();
  }
});

test('a database with any byte changed gives an error or a state, and ends', async () => {
  unpack('consul-boltdb.tgz');
  const path = join(folder, 'raft/raft.db');
  const sound = readFileSync(path);
  for (let at = 0; at < 60; at++) {
    const damaged = Buffer.from(sound);
    // The headers of pages and elements, where lengths and page numbers are.
    damaged[(at % 20) * 4_096 + Math.floor(at / 20) * 7]! ^= 0xff;
    writeFileSync(path, damaged);
    await readConsulState(folder).catch((error: Error) => expect(error.message).not.toContain('out of range'));
  }
});
