import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type AgentProcess, eventually, TRIBUNE } from '@tribune/testkit';
import { hasCurrentLevel, hasKeyRules, PREVIOUS } from '../../src/previous-release';
import { ServerCluster } from '../../src/server-cluster';

/** Releases below level 3 cannot be returned to, and a release of the current level has no level to hold. */
const describeRollback = hasKeyRules && !hasCurrentLevel ? describe : describe.skip;
const UNNUMBERED_LEVEL = 3;
const SNAPSHOT_THRESHOLD = 40;

describeRollback('three servers of the previous release', () => {
  let cluster: ServerCluster;
  let previousLevel: number;
  const written: string[] = [];

  beforeAll(async () => {
    const prepare = (servers: readonly AgentProcess[]): void => servers.forEach((server) => void server.run(PREVIOUS));
    cluster = await ServerCluster.start(3, { prepare, configuration: { raft_snapshot_threshold: SNAPSHOT_THRESHOLD } });
    const [member] = await cluster.servers[0]!.http.json<{ Tags: { level?: string } }[]>('/v1/agent/members');
    previousLevel = Number(member!.Tags.level ?? UNNUMBERED_LEVEL);
  });
  afterAll(() => cluster.dispose());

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

  async function upgradeAndHold(): Promise<void> {
    for (const server of cluster.servers) {
      writeFileSync(holdFile(server), `max_cluster_level = ${previousLevel}`);
      await restart(server, TRIBUNE, `-config-file=${holdFile(server)}`);
    }
  }

  /** It writes enough for a snapshot on each server. */
  async function write(stage: string): Promise<void> {
    const { http } = await cluster.leader();
    for (let at = 0; at < 2 * SNAPSHOT_THRESHOLD; at++) {
      await http.put(`/v1/kv/${stage}-${at}`, stage);
      written.push(`${stage}-${at}`);
    }
  }

  async function expectAllKeys(): Promise<void> {
    for (const { http } of cluster.servers) expect(await http.json('/v1/kv/?keys')).toEqual(written.toSorted());
  }

  async function levelAt({ http }: AgentProcess): Promise<number> {
    return Number(/^tribune_raft_core_cluster_level (\d+)$/m.exec((await http.send('GET', '/metrics')).text)![1]);
  }

  async function expectRefusal(server: AgentProcess): Promise<void> {
    server.run(PREVIOUS).start();
    await eventually('the previous release has stopped', async () => !server.isRunning);
    expect(server.process.output).toContain('written by a newer version');
  }

  it('return to it without loss while the level is held', async () => {
    await write('before');
    await upgradeAndHold();
    await write('held');
    expect(await levelAt(await cluster.leader())).toBe(previousLevel);
    for (const server of cluster.servers) await restart(server, PREVIOUS);
    await write('back');
    await expectAllKeys();
  }, 600_000);

  it('raise the level at a reload', async () => {
    await upgradeAndHold();
    for (const server of cluster.servers) {
      writeFileSync(holdFile(server), '');
      await server.http.put('/v1/agent/reload');
    }
    for (const server of cluster.servers)
      await eventually('the level', async () => (await levelAt(server)) > previousLevel);
  }, 600_000);

  it('then refuse that release, from the log, from a snapshot and with an empty directory, and lose nothing', async () => {
    const [server] = cluster.followersOf(await cluster.leader()) as [AgentProcess];
    for (const stage of ['raised', 'compacted']) {
      await server.process.stop('SIGTERM');
      await expectRefusal(server);
      await server.run(TRIBUNE).start().ready();
      await write(stage);
    }
    await server.process.stop('SIGTERM');
    rmSync(join(server.dataFolder, 'raft'), { recursive: true });
    await expectRefusal(server);
    await server.run(TRIBUNE).start().ready();
    await expectAllKeys();
  }, 600_000);
});
