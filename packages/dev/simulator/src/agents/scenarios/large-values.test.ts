import { withCluster } from '../outside-jest';

const VALUE = 'x'.repeat(9 << 20);
const limits = { kv_max_value_size: 16 << 20 };
const SHAPE = { seed: 1, hasAcls: false, clientAgents: 1 };

test("a large value reaches an agent's replica, and a leader that stalls over it stays the leader", () =>
  withCluster({ ...SHAPE, settings: { limits } }, async (cluster) => {
    const [leader, agent] = [await cluster.leader(), cluster.clientAgents[0]!];
    const term = async () =>
      (await cluster.json<{ Stats: { raft: { term: string } } }>(leader, 'GET /agent/self')).Stats.raft.term;
    const before = Number(await term());
    const { index } = await cluster.ask(agent, 'GET /kv/state');
    const waiting = cluster.ask(agent, `GET /kv/state?raw&index=${index}`);
    const written = cluster.json(agent, 'PUT /kv/state', VALUE);
    leader.process.pause();
    await cluster.timeline.sleep(1_500);
    leader.process.resume();
    expect(await written).toBe(true);
    expect((await waiting).text === VALUE).toBe(true);
    expect(Number(await term()) - before).toBe(0);
  }));
