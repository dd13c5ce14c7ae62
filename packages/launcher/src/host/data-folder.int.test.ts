import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import { seededRandom } from '@tribune/platform';
import { openDataFolder } from './data-folder';

const ID = '01234567-89ab-cdef-0123-456789abcdef';
let parent: string;
beforeEach(() => (parent = mkdtempSync(join(tmpdir(), 'folder-'))));
afterEach(() => rmSync(parent, { recursive: true }));
const openAs = ({ dataDir, importsConsulState = true, nodeIdFromHost = false, ...config }, seed = 7) =>
  openDataFolder(
    {
      nodeId: '',
      keys: { data_dir: dataDir, import_consul_state: importsConsulState, disable_host_node_id: !nodeIdFromHost },
      pieces: { here: ['raft-core'], node: {} },
      ...config,
    } as AgentConfig,
    seededRandom(seed),
  );
const open = (dataDir: string, nodeId = '') => openAs({ dataDir, nodeId });

test('creates the folder and a node id, and keeps both', () => {
  const path = join(parent, 'a', 'b');
  const { nodeId } = open(path);
  expect(nodeId).toMatch(/^[0-9a-f-]{36}$/);
  expect(openAs({ dataDir: path }, 8).nodeId).toBe(nodeId);
});

test('a configured node id replaces the stored one', () => {
  open(parent);
  expect(open(parent, ID).nodeId).toBe(ID);
  expect(readFileSync(join(parent, 'node-id'), 'utf8')).toBe(ID);
});

test('rejects a damaged node-id file', () => {
  writeFileSync(join(parent, 'node-id'), 'half a uu');
  expect(() => open(parent)).toThrow(/node-id holds "half a uu", which is not a UUID/);
});

test('an unusable folder gives an error with its path', () => {
  writeFileSync(join(parent, 'file'), '');
  expect(() => open(join(parent, 'file'))).toThrow(/data_dir ".*file" is not a directory/);
});

test('removes a temporary folder at the end, keeps a configured one', () => {
  const temporary = open('');
  expect(existsSync(temporary.path)).toBe(true);
  temporary.release();
  expect(existsSync(temporary.path)).toBe(false);
  open(parent).release();
  expect(existsSync(parent)).toBe(true);
});

test.each(['raft.db', 'wal', 'peers.info'])(
  'a server that cannot continue the state of Consul refuses it (raft/%s)',
  (name) => {
    mkdirSync(join(parent, 'raft', name), { recursive: true });
    const server = { mode: 'server', dataDir: parent } as const;
    expect(() => openAs({ ...server, isDev: true })).toThrow(
      `rename ${parent}/raft to ${parent}/raft.consul, start the agent again, and run: tribune import ${parent}/raft.consul`,
    );
    expect(existsSync(join(parent, 'node-id'))).toBe(false);
    expect(openAs(server).path).toBe(parent);
    expect(openAs({ mode: 'client', dataDir: parent, isDev: true }).path).toBe(parent);
  },
);
