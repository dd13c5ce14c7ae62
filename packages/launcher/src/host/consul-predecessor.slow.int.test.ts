import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { addNetworkArea } from '@tribune/consul-data/testing';
import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../testing/composed-agent';

const vectors = join(__dirname, '../../../catalog-api/test/vectors');
const MANAGEMENT = '00000000-0000-0000-0000-000000000001';

describe('a server with the data_dir of a Consul server', () => {
  let folder: string;
  let server: ComposedAgent;
  beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'consul-'))));
  afterEach(async () => {
    await server.stop();
    rmSync(folder, { recursive: true });
  });
  const unpack = (name: string): void => void execFileSync('tar', ['-xzf', join(vectors, name), '-C', folder]);
  const serverOn = (more = ''): ComposedAgent =>
    new ComposedAgent(
      `server = true bootstrap_expect = 1 bind_addr = "127.0.0.1" data_dir = "${folder}"
       ${more}
       acl { enabled = true default_policy = "allow" tokens { initial_management = "${MANAGEMENT}" } }`,
      '-node=s1',
    );

  it('continues its state, above all indexes that clients know', async () => {
    unpack('consul-acl-log.tgz');
    for (const color of ['blue', 'red']) {
      server = serverOn();
      await server.agent.start();
      // The leader writes this token first.
      const policies = await eventually(async () => {
        const answer = await server.read<{ Name: string }[]>(`/v1/acl/policies?token=${MANAGEMENT}`);
        return Array.isArray(answer) && answer;
      });
      expect(policies.map(({ Name }) => Name)).toContain('global-management');
      expect(await server.put('/v1/kv/color', color)).toBe('true');
      const [entry] = await server.read<{ ModifyIndex: number }[]>('/v1/kv/color');
      expect(entry!.ModifyIndex).toBeGreaterThan(1e9);
      await server.stop();
    }
    // For the way back.
    const isThere = ['raft.consul/wal', 'raft.taking-over'].map((name) => existsSync(join(folder, name)));
    expect(isThere).toEqual([true, false]);
  });

  it('continues it again after the way back to Consul', async () => {
    unpack('consul-acl-log.tgz');
    const policies = (): Promise<unknown> => server.read(`/v1/acl/policies?token=${MANAGEMENT}`);
    server = serverOn();
    await server.agent.start();
    await eventually(async () => Array.isArray(await policies()));
    await server.stop();
    renameSync(join(folder, 'raft'), join(folder, 'raft.tribune'));
    // Kubernetes brings Consul back without moving the older state.
    cpSync(join(folder, 'raft.consul'), join(folder, 'raft'), { recursive: true });
    server = serverOn();
    await server.agent.start();
    expect(
      await eventually(async () => {
        const answer = await policies();
        return Array.isArray(answer) && answer;
      }),
    ).toEqual(expect.arrayContaining([expect.objectContaining({ Name: 'global-management' })]));
    expect(existsSync(join(folder, 'raft.consul.1'))).toBe(true);
  });

  it('keeps Consul from creating a log beside its own, and refuses a directory with both', async () => {
    unpack('consul-acl-log.tgz');
    server = serverOn();
    await server.agent.start();
    await eventually(async () => Boolean(await server.read('/v1/status/leader')));
    await server.put('/v1/kv/color', 'blue');
    await server.stop();
    // Consul's two log stores begin like this.
    expect(() => mkdirSync(join(folder, 'raft/wal'), { recursive: true })).toThrow();
    expect(() => writeFileSync(join(folder, 'raft/raft.db'), '')).toThrow();

    rmSync(join(folder, 'raft/wal'));
    cpSync(join(folder, 'raft.consul/wal'), join(folder, 'raft/wal'), { recursive: true });
    server = serverOn();
    await expect(server.agent.start()).rejects.toThrow("move Consul's files out of it: wal,");
    await server.stop();
    rmSync(join(folder, 'raft/wal'), { recursive: true });
    server = serverOn();
    await server.agent.start();
    expect(
      await eventually(async () => {
        const answer = await server.read('/v1/kv/color');
        return Array.isArray(answer) && answer;
      }),
    ).toMatchObject([{ Key: 'color' }]);
  });

  it('leaves it alone and does not start if it may not import it', async () => {
    unpack('consul-boltdb.tgz');
    const start = async (): Promise<void> => (server = serverOn('import_consul_state = false')).agent.start();
    await expect(start()).rejects.toThrow('holds the state of a Consul server');
    expect(existsSync(join(folder, 'raft/raft.db'))).toBe(true);
  });

  it('names what it cannot take over, and starts without it only if that is allowed', async () => {
    unpack('consul-boltdb.tgz');
    addNetworkArea(folder);
    server = serverOn();
    await expect(server.agent.start()).rejects.toThrow('not supported yet (network areas: 1');
    expect(existsSync(join(folder, 'raft.taking-over/raft.db'))).toBe(true);
    await server.stop();
    server = serverOn('import_partial = true');
    await server.agent.start();
    await eventually(async () => Boolean(await server.read('/v1/status/leader')));
    expect(existsSync(join(folder, 'raft.consul/raft.db'))).toBe(true);
  });
});
