import type { RaftConfigurationInfo } from '@tribune/protocol';
import { setting } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { autopilotDefaults } from '../leader-duties/autopilot-settings';
import { FakePool } from '../testing/fake-membership';
import { TestServer } from '../testing/test-server';

type Infos = RaftConfigurationInfo['servers'];

describe('operators of a cluster of three servers', () => {
  let servers: TestServer[];
  let pool: FakePool;
  beforeEach(async () => {
    pool = new FakePool();
    const settings = { bootstrapExpect: 3, autopilot: { maxTrailingLogs: 77 } };
    servers = await Promise.all(['one', 'two', 'three'].map((name) => TestServer.create(name, pool, settings)));
    await Promise.all(servers.map((server) => server.start()));
    await eventually(() => leader() !== undefined);
  });
  afterEach(() => Promise.all(servers.map((server) => server.remove())));
  const leader = (): TestServer | undefined => servers.find((server) => server.isLeader);
  const followers = (): TestServer[] => servers.filter((server) => server.server && !server.isLeader);

  it('get the autopilot configuration of the configuration files', async () => {
    const written = (): string | undefined => setting(leader()!.running.view.tables, 'autopilot').value?.value;
    await eventually(() => written() !== undefined);
    expect(JSON.parse(written()!)).toEqual({
      CleanupDeadServers: autopilotDefaults.cleanupDeadServers,
      LastContactThreshold: '200ms',
      MaxTrailingLogs: 77,
      MinQuorum: 0,
      ServerStabilizationTime: '0s',
      RedundancyZoneTag: '',
      DisableUpgradeMigration: false,
      UpgradeVersionTag: '',
    });
  });

  it('get the health of all servers from any server', async () => {
    /** Repeats the request until the answer is as expected, since health can change on a busy machine. */
    const answer = (isWanted: (infos: Infos) => boolean): Promise<Infos> =>
      eventually('the health of the servers', async () => {
        const { servers: infos } = await followers()[0]!.state.raftConfiguration();
        return isWanted(infos) && infos;
      });
    const isWell = ({ health }: Infos[number]): boolean => health?.healthy === true && health.lastIndex > 0;
    for (const { health, leader: leads } of await answer((infos) => infos.every(isWell))) {
      expect(health!.lastContactMs).toBeLessThanOrEqual(leads ? 0 : 200);
      expect(Math.abs(health!.stableSinceMs - Date.now())).toBeLessThan(120_000);
      expect(health!.lastTerm).toBeGreaterThan(0);
    }
    const stopped = followers()[1]!;
    await stopped.stop();
    const others = servers.filter((server) => server !== stopped).map(({ id }) => id);
    const after = await answer(
      (infos) =>
        infos
          .filter(isWell)
          .map(({ id }) => id)
          .join() === others.join(),
    );
    expect(after.find(({ id }) => id === stopped.id)!.health!.healthy).toBe(false);
    // On a busy machine the other follower can be unhealthy for a moment, too.
    const exposed = await eventually('one unhealthy server', async () => {
      const text = (await leader()?.metrics.expose()) ?? '';
      return /^tribune_raft_core_unhealthy_servers 1$/m.test(text) && text;
    });
    expect(exposed).toMatch(/^tribune_raft_core_voters 3$/m);
    expect(exposed).toMatch(/^tribune_raft_core_log_incomplete 0$/m);
    expect(Number(/^tribune_raft_disk_free_bytes (.*)$/m.exec(exposed)![1])).toBeGreaterThan(0);
  });

  it('can remove a server by id or address', async () => {
    const [gone, stays] = followers() as [TestServer, TestServer];
    pool.setStatus(gone.name, 'failed');
    await gone.stop();
    expect(await stays.state.removePeer({ address: gone.address })).toEqual({ ok: true });
    const ids = async (): Promise<string[]> =>
      (await stays.state.raftConfiguration()).servers.map(({ id }) => id).sort();
    expect(await ids()).toEqual([leader()!.id, stays.id].sort());
    expect(await stays.state.removePeer({ address: gone.address })).toMatchObject({ ok: false, notFound: true });
  });
});
