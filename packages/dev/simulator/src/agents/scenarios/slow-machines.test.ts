import { withCluster } from '../outside-jest';

/** Each pause is shorter than the election timeout. A ping is due within it, at a different point in each round. */
test.each([
  ['raft_multiplier', { performance: { raft_multiplier: 10, rpc_hold_timeout: '20s' } }, 3_700, true],
  ['kv_max_value_size', { limits: { kv_max_value_size: 16 << 20 } }, 3_300, false],
])('a pause of a server that %s tolerates fails no write', (_, settings, pauseMs, hasClient) =>
  withCluster({ seed: 1, clientAgents: 1, settings }, async (cluster) => {
    const { servers, clientAgents, timeline } = cluster;
    const writeEverywhere = () =>
      Promise.all(
        [...servers, ...(hasClient ? clientAgents : [])].flatMap((agent) => [
          cluster.ask(agent, 'PUT /kv/key', 'value'),
          cluster.ask(agent, 'PUT /acl/token', {}),
        ]),
      );
    for (const { process } of servers)
      for (let round = 0; round < 6; round++) {
        await writeEverywhere();
        await timeline.sleep(500 + 500 * round);
        process.pause();
        const writing = writeEverywhere();
        await timeline.sleep(pauseMs);
        process.resume();
        expect((await writing).filter(({ status }) => status !== 200).map(({ text }) => text)).toEqual([]);
      }
  }),
);

test('with the default hold time, the reads of a client agent still reach another server', () =>
  withCluster({ seed: 1, clientAgents: 1, settings: { performance: { raft_multiplier: 5 } } }, async (cluster) => {
    const { network, servers, timeline } = cluster;
    const agent = cluster.clientAgents[0]!;
    await cluster.json(agent, 'PUT /kv/key', 'value');
    for (const { machine } of servers) {
      const repair = network.cut(machine, agent.machine);
      expect((await cluster.ask(agent, 'GET /kv/key?raw&consistent')).text).toBe('value');
      repair();
      await timeline.sleep(10_000);
    }
  }));
