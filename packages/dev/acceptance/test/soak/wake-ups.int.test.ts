import { eventually, HttpClient, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { Watcher } from '../../src/workload/watcher';

const CHANGES = Number(process.env.TRIBUNE_CHANGES ?? 100_000);
const KEYS = 40;
/** After each block of changes, all watchers must have the last one. The leader is killed during every fifth block. */
const CHANGES_PER_STEP = 50;

describe('blocking queries', () => {
  it(`return the last of ${CHANGES} changes although leaders are killed`, async () => {
    const cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
    const clients = cluster.servers.map((server) => new HttpClient(server.ports.http));
    const keys = Array.from({ length: KEYS }, (_, i) => `watched/${i}`);
    for (const key of keys) await clients[0]!.put(`/v1/kv/${key}`, 'begin');
    const watchers = keys.map((key, i) => new Watcher(cluster.servers[i % 3]!, `/v1/kv/${key}`));
    /** A write can fail when the leader is killed. The next change of its key then waits for a new leader. */
    const write = async (key: string, i: number, value: string): Promise<void> => {
      const turn = cluster.servers.findIndex((server, s) => server.isRunning && s >= i % 3);
      const answer = await clients[Math.max(turn, 0)]!.send('PUT', `/v1/kv/${key}`, value).catch(() => undefined);
      if (answer?.status !== 200) await cluster.leader();
    };
    let deaths = 0;
    for (let step = 0; step * KEYS * CHANGES_PER_STEP < CHANGES; step++) {
      const leader = step % 5 === 4 ? await cluster.leader() : undefined;
      const written = keys.map(async (key, k) => {
        for (let i = 0; i < CHANGES_PER_STEP - 1; i++) {
          if (leader && k === 0 && i === CHANGES_PER_STEP / 2) await leader.kill();
          await write(key, k + i, `${step}.${i}`);
        }
      });
      await Promise.all(written);
      const last = `${step}.${CHANGES_PER_STEP - 1}`;
      await cluster.ready();
      await Promise.all(keys.map((key, k) => cluster.running.at(k % 2)!.http.put(`/v1/kv/${key}`, last)));
      if (leader) {
        deaths++;
        await leader.start().ready();
      }
      await eventually(`${last} in every watcher`, async () => watchers.every((each) => each.last === last));
    }
    await Promise.all(watchers.map((watcher) => watcher.stop()));
    for (const { indexes } of watchers) expect(indexes).toEqual([...indexes].sort((a, b) => a - b));
    const answers = watchers.reduce((sum, { indexes }) => sum + indexes.length, 0);
    process.stdout.write(
      `blocking queries: ${CHANGES} changes, ${watchers.length} watchers, ${deaths} killed leaders, ${answers} answers, none missed\n`,
    );
    for (const client of clients) client.close();
    await cluster.dispose();
  }, 3_600_000);
});
