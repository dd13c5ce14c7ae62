import { existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type AgentProcess, eventually, ProcessCluster } from '@tribune/testkit';
import { flipText } from '../../src/faults/flip';
import { bound } from '../../src/soak';

interface RaftServer {
  readonly Node: string;
  readonly Voter: boolean;
}

/** A majority of disks is lost, or all logs are damaged: no wrong data is served. */
describe('three servers', () => {
  let cluster: ProcessCluster;

  beforeEach(async () => {
    // A new server becomes a voter after this time: ten seconds by default.
    const settings = { autopilot: { server_stabilization_time: `${bound(10, 1)}s` } };
    // Servers without a leader and without their state could not resolve a token.
    cluster = await ProcessCluster.start({ hasAcls: false, clientAgents: 0, settings });
  });
  afterEach(() => cluster.dispose());

  const written = ({ http }: AgentProcess, key: string, value: string) => http.put(`/v1/kv/${key}`, value);

  const killAll = (): Promise<unknown> => Promise.all(cluster.servers.map((server) => server.kill()));

  it('recover after two lost disks with the steps of docs/guides/troubleshoot.md', async () => {
    const keys = Array.from({ length: 50 }, (_, i) => `kept/${i}`);
    for (const [i, key] of keys.entries()) await written(cluster.servers[i % 3]!, key, key);
    const [survivor, ...lost] = cluster.servers as [AgentProcess, AgentProcess, AgentProcess];
    await survivor.http.until<string[]>('/v1/kv/kept/?keys&stale', ({ length }) => length === keys.length);
    await killAll();
    for (const { dataFolder } of lost) {
      for (const entry of readdirSync(dataFolder)) rmSync(join(dataFolder, entry), { recursive: true });
    }

    // "Lost quorum", step by step. 1: all remaining servers are stopped. 2: peers.json names them.
    const began = performance.now();
    const id = readFileSync(join(survivor.dataFolder, 'node-id'), 'utf8').trim();
    const peers = join(survivor.dataFolder, 'raft/peers.json');
    writeFileSync(peers, JSON.stringify([{ id, address: `127.0.0.1:${survivor.ports.server}`, non_voter: false }]));
    // 3: it starts, reports the recovery, deletes the file and becomes leader.
    await survivor.start().ready();
    await survivor.process.prints(/recovering a lost quorum/);
    expect(existsSync(peers)).toBe(false);
    expect((await survivor.http.json<string[]>('/v1/kv/kept/?keys&consistent')).sort()).toEqual([...keys].sort());
    await written(survivor, 'kept-alone', 'written by one');
    const aloneMs = performance.now() - began;
    // 4: new servers with empty data directories.
    for (const server of lost) server.start();
    await eventually('three voters', async () => {
      const { Servers } = await survivor.http.json<{ Servers: RaftServer[] }>('/v1/operator/raft/configuration');
      return Servers.length === 3 && Servers.every(({ Voter }) => Voter);
    });
    await cluster.ready();
    for (const server of lost) {
      expect((await server.http.send('GET', '/v1/kv/kept-alone?raw&stale')).text).toBe('written by one');
    }
    const threeMs = performance.now() - began;
    process.stdout.write(
      `two disks lost: one serves after ${aloneMs.toFixed(0)} ms, three after ${threeMs.toFixed(0)} ms\n`,
    );
  });

  it('with the same damaged log entry elect no leader, report the reason and serve no wrong value', async () => {
    const value = 'the-entry-that-rots';
    await written(cluster.servers[0]!, 'rotten', value);
    for (let i = 0; i < 20; i++) await written(cluster.servers[i % 3]!, `after/${i}`, 'x');
    for (const { http } of cluster.servers)
      await http.until<string[]>('/v1/kv/after/?keys&stale', ({ length }) => length === 20);
    await killAll();
    for (const { dataFolder } of cluster.servers) flipText(join(dataFolder, 'raft/log/log'), value);
    for (const server of cluster.servers) server.start();
    for (const { name, process, http } of cluster.servers) {
      await process.prints(/does not vote until a leader has restored its log/);
      await eventually(`${name} is running`, () => http.send('GET', '/v1/status/leader'));
    }
    // A server that lacks committed entries holds a read until it gives up on a leader, so the reads overlap.
    const answers: ReturnType<AgentProcess['http']['send']>[] = [];
    for (let i = 0; i < 20; i++) {
      for (const { http } of cluster.servers) {
        expect((await http.send('GET', '/v1/status/leader')).text.trim()).toBe('""');
        answers.push(http.send('GET', '/v1/kv/rotten?raw&stale'));
      }
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    for (const { status, text } of await Promise.all(answers))
      expect([`200 ${value}`, '500 No cluster leader']).toContain(`${status} ${text}`);
  });
});
