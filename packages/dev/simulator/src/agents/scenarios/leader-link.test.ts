import type { SimAgent } from '../agent';
import { withCluster } from '../outside-jest';

test('an agent that keeps writing sends its writes to the leader, and gets by without it', () =>
  withCluster({ seed: 1, hasAcls: false, clientAgents: 1 }, async (cluster) => {
    const { network, timeline } = cluster;
    const [agent] = cluster.clientAgents as [SimAgent];
    const leader = await cluster.leader();
    const followers = cluster.servers.filter((server) => server !== leader);
    const separate = ({ machine }: SimAgent, others: readonly SimAgent[]) => {
      const repairs = others.flatMap((one) => [network.cut(machine, one.machine), network.cut(one.machine, machine)]);
      return () => repairs.forEach((repair) => repair());
    };
    /** Returns the slowest of some writes that all succeed. */
    const write = async (seconds: number) => {
      let slowestMs = 0;
      for (let round = 0; round < 4 * seconds; round++) {
        const startedMs = cluster.wallMs;
        await cluster.json(agent, 'PUT /kv/key', 'value');
        slowestMs = Math.max(slowestMs, cluster.wallMs - startedMs);
        await timeline.sleep(250);
      }
      return slowestMs;
    };

    // The agent's own server is now a follower, and attempts to reach the leader delay nothing.
    let repair = separate(agent, [leader]);
    await timeline.sleep(8_000);
    await cluster.until('a read', async () => (await cluster.ask(agent, 'GET /kv/?keys&consistent')).status !== 500);
    expect(await write(5)).toBeLessThan(200);
    repair();
    await write(20);

    repair = separate(agent, followers);
    expect(await write(1)).toBeLessThan(200);
    repair();
    await write(5);

    // Nothing is sent to a leader that the agent's server has given up.
    separate(leader, [agent, ...followers]);
    await cluster.leader(followers);
    expect(await write(1)).toBeLessThan(200);
  }));
