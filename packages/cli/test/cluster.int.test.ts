import { hash } from 'node:crypto';
import {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { printInvitation } from '@tribune/acl';
import { newClusterCa } from '@tribune/authority/cluster';
import { framed, writeArchive } from '@tribune/consul-data';
import { CLUSTER_CA, OWNERSHIP, PRIMARY_STATUS } from '@tribune/model';
import { systemClock, systemRandom } from '@tribune/platform';
import { encodeDeltas } from '@tribune/state-store';
import { configText } from '../src/commands/cluster/config-text';
import { givenInvitation } from '../src/commands/cluster/given-invitation';
import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';

let folder;
const at = (name) => join(folder, name);
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'tribune-cluster-'))));
afterEach(() => rmSync(folder, { recursive: true }));

async function init(...flags) {
  const terminal = new FakeTerminal();
  const place = [`-config-dir=${at('config')}`, `-data-dir=${at('data')}`, `-token-sink-file=${at('token')}`];
  await run(['cluster', 'init', ...place, '-node=server-1', '-bind=127.0.0.1', ...flags], terminal);
  return { isFounded: existsSync(at('config/cluster.hcl')), stderr: terminal.stderr };
}

async function snapshotWith(entries) {
  const ca = await newClusterCa('', { clock: systemClock, random: systemRandom });
  const deltas = [[CLUSTER_CA, ca], ...entries].map(([entry, value]) => ({
    ...{ table: 'entries', op: 'put' },
    row: { ...entry, value: JSON.stringify(value), session: '', createIndex: 1, modifyIndex: 1 },
  }));
  const state = await buffer(framed(Readable.from([encodeDeltas(deltas)])));
  const [size, Configuration] = [state.length, { Servers: [] }];
  const meta = { ID: '2-14-1', Index: 14, Term: 2, Peers: '', Configuration, ConfigurationIndex: 1, Size: size };
  const archive = writeArchive(meta, { size, sha256: hash('sha256', state), bytes: Readable.from([state]) }, 0);
  writeFileSync(at('backup.snap'), await buffer(archive));
  return `-snapshot=${at('backup.snap')}`;
}

describe('cluster init', () => {
  const STATUS = [PRIMARY_STATUS, {}];

  test.each([
    ['a primary', [], true],
    ['a promoted secondary', [STATUS, [OWNERSHIP, { wasPrimary: true }]], true],
    ['a secondary', [STATUS, [OWNERSHIP, { ownUntil: 0 }]], false],
    ['a secondary that has copied nothing yet', [STATUS], false],
  ])('with the snapshot of %s', async (_, entries, isFounded) => {
    const stderr = isFounded ? '' : expect.stringContaining('a second primary');
    expect(await init(await snapshotWith(entries))).toEqual({ isFounded, stderr });
  });

  test('replaces only a regular file with the token', async () => {
    writeFileSync(at('empty'), '');
    symlinkSync(at('empty'), at('token'));
    expect(await init()).toEqual({ isFounded: false, stderr: expect.stringContaining('exists already') });
    expect(lstatSync(at('token')).isSymbolicLink()).toBe(true);
  });

  const asRoot = process.geteuid?.() === 0 ? test : test.skip;
  asRoot('lets the owner of the data directory read a new configuration directory', async () => {
    const NOBODY = 65_534;
    chmodSync(folder, 0o755);
    mkdirSync(at('data'));
    chownSync(at('data'), NOBODY, NOBODY);
    expect(await init()).toEqual({ isFounded: true, stderr: '' });
    expect(lstatSync(at('config'))).toMatchObject({ uid: 0, gid: NOBODY, mode: 0o40750 });
    expect(lstatSync(at('config/cluster.hcl'))).toMatchObject({ uid: 0, gid: NOBODY, mode: 0o100640 });
  });
});

describe('cluster join', () => {
  const invitation = {
    ...{ role: 'client', serverName: 'server.dc1.consul', servers: ['10.0.0.11:8300'] },
    ...{ pin: 'ab'.repeat(32), secret: '1'.repeat(32) },
  };
  const text = printInvitation(invitation);

  /** The input of a terminal does not end. */
  function pasting(pasted) {
    const stdin = Object.assign(new Readable({ read: () => undefined }), { isTTY: true });
    stdin.push(pasted);
    return givenInvitation(undefined, { stdin, printError: () => undefined });
  }

  test('reads an invitation that was wrapped from a terminal', async () => {
    expect(await pasting(`\n${text.slice(0, 72)}\r\n ${text.slice(72)}\n`)).toEqual(invitation);
    await expect(pasting(`${text.slice(0, 72)}\n\n`)).rejects.toThrow('incomplete');
  });

  test('says how to name a file', async () => {
    writeFileSync(at('invitation'), text);
    await expect(givenInvitation(at('invitation'), new FakeTerminal())).rejects.toThrow(`pass @${at('invitation')}`);
  });

  test.each([
    ['consul.', false],
    ['example.', true],
  ])('writes the domain %s only if it is not the default', (domain, isWritten) => {
    const welcome = {
      ...{ role: 'client', datacenter: 'dc1', primaryDatacenter: 'dc1', domain, servers: [], primaryServers: [] },
      ...{ serverPort: 8300, gossipKey: 'key', agentToken: 'token', dnsToken: '', replicationToken: '' },
    };
    expect(/^domain/m.test(configText(welcome, 'web', { dataDir: '/data', logDir: '/log', bind: '' }))).toBe(isWritten);
  });
});
