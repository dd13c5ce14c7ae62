import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type AgentProcess, eventually, OPERATOR_BY_DEFAULT, type ProcessCluster, TRIBUNE } from '@tribune/testkit';
import { EarlierJobs } from '../../src/earlier-jobs';
import { PREVIOUS } from '../../src/previous-release';
import { disposeWithPrimary, startPrevious } from '../../src/upgraded-cluster';

const SNAPSHOT_THRESHOLD = 40;

describe('three servers of the previous release', () => {
  let cluster: ProcessCluster;
  let jobs: EarlierJobs;
  let previousLevel: number;
  const written: string[] = [];

  beforeAll(async () => {
    cluster = await startPrevious({
      ...OPERATOR_BY_DEFAULT,
      clientAgents: 0,
      settings: { raft_snapshot_threshold: SNAPSHOT_THRESHOLD },
    });
    await cluster.registered();
    jobs = new EarlierJobs(cluster.servers[0]!);
    const [member] = await cluster.servers[0]!.http.json<{ Tags: { level?: string } }[]>('/v1/agent/members');
    previousLevel = Number(member!.Tags.level);
  });
  afterAll(() => disposeWithPrimary(cluster));

  const holdFile = ({ folder }: AgentProcess): string => join(folder, 'hold.hcl');

  async function restart(server: AgentProcess, program: string, ...flags: string[]): Promise<void> {
    await server.process.stop('SIGTERM');
    await server
      .run(program)
      .start(...flags)
      .ready();
    await eventually('all servers are healthy', async () => {
      return (await server.http.send('GET', '/v1/operator/autopilot/health')).status === 200;
    });
  }

  async function upgradeAndHold(servers = cluster.servers): Promise<void> {
    for (const server of servers) {
      writeFileSync(holdFile(server), `max_cluster_level = ${previousLevel}`);
      await restart(server, TRIBUNE, `-config-file=${holdFile(server)}`);
    }
  }

  /** It writes enough for a snapshot on each server. */
  async function write(stage: string): Promise<void> {
    const { http } = await cluster.leader();
    for (let at = 0; at < 2 * SNAPSHOT_THRESHOLD; at++) {
      await http.put(`/v1/kv/written/${stage}-${at}`, stage);
      written.push(`written/${stage}-${at}`);
    }
  }

  async function expectAllKeys(): Promise<void> {
    for (const { http } of cluster.servers) expect(await http.json('/v1/kv/written/?keys')).toEqual(written.toSorted());
  }

  async function levelAt({ http }: AgentProcess): Promise<number> {
    return Number(/^tribune_raft_core_cluster_level (\d+)$/m.exec((await http.send('GET', '/metrics')).text)![1]);
  }

  async function lead(server: AgentProcess): Promise<void> {
    const id = readFileSync(join(server.dataFolder, 'node-id'), 'utf8').trim();
    await eventually(`${server.name} leads`, async () => {
      const leader = await cluster.leader();
      if (leader !== server) await leader.http.send('POST', `/v1/operator/raft/transfer-leader?id=${id}`);
      return leader === server;
    });
  }

  it('run its commands during and after an upgrade', async () => {
    await write('before');
    await jobs.begin();
    await upgradeAndHold(cluster.servers.slice(0, 1));
    await lead(cluster.servers[0]!);
    await jobs.replaceFile();
    await upgradeAndHold(cluster.servers.slice(1));
    await jobs.runPipelines();
    await jobs.restoreAllKeys();
  }, 600_000);

  it('return to it without loss while the level is held', async () => {
    await write('held');
    expect(await levelAt(await cluster.leader())).toBe(previousLevel);
    for (const server of cluster.servers) await restart(server, PREVIOUS);
    await write('back');
    await jobs.replaceFile();
    await expectAllKeys();
  }, 600_000);
});
