import { hash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stateOfFile } from '@tribune/cli';
import { ENTRY_KINDS, LEVEL } from '@tribune/model';
import { AgentProcess, eventually, TRIBUNE } from '@tribune/testkit';
import { extract } from 'tar';

const FROZEN = join(__dirname, '../frozen');
/** These are the formats, oldest first. */
const FORMATS = [...readFileSync(join(FROZEN, 'README.md'), 'utf8').matchAll(/^\| `(\w{8})`/gm)].map(
  ([, name]) => name,
);
/** The servers end these entries when their time or their cause has passed, and the estimated times of 0.6.0 at level 9. */
const PASSING = /^(change-times kv|protection\/|deleted-peering)/;
/** Nothing writes these entries any more. The older archives have them. */
const ONLY_IN_OLDER_DATA = ['obeyed-entries'];

let folder;
let expected;
const agents = [];
afterEach(async () => {
  await Promise.all(agents.splice(0).map((agent) => agent.dispose()));
  rmSync(folder, { recursive: true, force: true });
});

/** A canary rollout ends after an hour. It then keeps its value, but gets another state and ID. */
function timeless(key, value) {
  if (value?.State === 'staged')
    return { ...value, State: expect.stringMatching(/^(staged|ended)$/), ID: expect.any(String) };
  return key === 'DaysRemaining' ? undefined : value;
}

async function unpack(format) {
  folder = mkdtempSync(join(tmpdir(), 'tribune-frozen-'));
  await extract({ file: join(FROZEN, `${format}.tar.gz`), cwd: folder });
  expected = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'), timeless);
}

function start(name, directory = name) {
  const { data_dir: _relative, ...settings } = JSON.parse(readFileSync(join(folder, name, 'agent.json'), 'utf8'));
  agents.push(AgentProcess.inFolder(join(folder, directory), settings, { program: TRIBUNE }).start());
  return agents.at(-1);
}

const digested = (_, value) => (typeof value === 'string' && value.length > 10_000 ? hash('sha256', value) : value);

/** Responses may have more members than the build knew. */
async function expectResponses({ http }, responses) {
  const actual = {};
  for (const path of Object.keys(responses)) actual[path] = JSON.parse((await http.read(`/v1/${path}`)).text, digested);
  expect(actual).toMatchObject(responses);
}

async function entriesOf(file) {
  const { tables } = await stateOfFile(join(folder, file));
  return [...tables.entries.rows()].map(({ kind, name }) => `${kind} ${name}`);
}

/** This also covers the entries that no route shows. */
async function expectAllEntries({ host, ports }, saved = 'backup.snap') {
  const response = await fetch(`http://${host}:${ports.http}/v1/snapshot`);
  writeFileSync(join(folder, 'now.snap'), Buffer.from(await response.arrayBuffer()));
  const lasting = (await entriesOf(saved)).filter((entry) => !PASSING.test(entry));
  expect(await entriesOf('now.snap')).toEqual(expect.arrayContaining(lasting));
}

async function expectWriteAtLevel({ http }) {
  await http.put('/v1/kv/first', 'x');
  expect((await http.send('GET', '/metrics')).text).toMatch(RegExp(`^tribune_raft_core_cluster_level ${LEVEL}$`, 'm'));
}

describe.each(FORMATS)('the data of %s', (format) => {
  beforeEach(() => unpack(format));

  test('opens in the directories of two servers and a client agent', async () => {
    const client = start('client');
    if (expected.storedAnswer)
      expect(await eventually('DNS', () => client.dns.resolve4('db.service.consul'))).toEqual(expected.storedAnswer);
    const [server, secondary] = [start('server'), start('secondary')];
    await server.ready();
    await expectResponses(server, { ...expected.state, ...expected.journal });
    await expectAllEntries(server);
    await expectWriteAtLevel(server);
    await expectResponses(await secondary.ready(), expected.secondary);
    if (existsSync(join(folder, 'founded'))) await expectAllEntries(await start('founded').ready(), 'founded.snap');
    await client.ready();
    // A proxy gets its central configuration in the background.
    await eventually('the registrations', () => expectResponses(client, expected.client).then(() => true));
  });

  test('is restored from its snapshot', async () => {
    const server = await start('server', 'empty').ready();
    await server.registered();
    await server.http.put('/v1/snapshot', readFileSync(join(folder, 'backup.snap')));
    await expectResponses(server, expected.state);
    await expectAllEntries(server);
    await expectWriteAtLevel(server);
  });
});

test('each format has one small archive, and the newest has every kind of entry', async () => {
  const archives = readdirSync(FROZEN).filter((name) => name.endsWith('.tar.gz'));
  expect(archives.sort()).toEqual(FORMATS.map((format) => `${format}.tar.gz`).sort());
  expect(archives.filter((name) => statSync(join(FROZEN, name)).size >= 1 << 20)).toEqual([]);
  await unpack(FORMATS.at(-1));
  const entries = (await Promise.all(['backup.snap', 'secondary.snap', 'founded.snap'].map(entriesOf))).flat();
  const isStored = (kind) => entries.some((entry) => entry.startsWith(kind.endsWith('/') ? kind : `${kind} `));
  expect(ENTRY_KINDS.filter((kind) => !isStored(kind))).toEqual(ONLY_IN_OLDER_DATA);
});
