import { equal, ok } from 'node:assert';
import { agentTokenOf, TOKENS } from '../settings';
import { timed, type Drill } from './drill';

const ROUNDS = 16;
const CONNECTION = { Target: 'api', ClientCertURI: 'spiffe://test.consul/ns/default/dc/dc1/svc/web' };

/** A client agent authorizes connections with the latest intentions, and waits only half a second for silent servers. */
export const authorizations: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const { network, timeline } = cluster;
    const [server, agent] = [cluster.servers[0]!, cluster.clientAgents[0]!];
    const expect = async (isAllowed: boolean, limitMs = 600): Promise<void> => {
      const asked = cluster.json<{ Authorized: boolean }>(agent, 'POST /agent/connect/authorize', CONNECTION);
      const [{ Authorized }, tookMs] = await timed(cluster, asked);
      equal(Authorized, isAllowed, 'the agent has used an outdated intention');
      ok(tookMs < limitMs, `an authorization has taken ${tookMs} ms`);
    };
    for (let round = 0; round < ROUNDS; round++) {
      const isAllowed = round % 2 === 0;
      // A new token makes the agent reopen its feed, which is no outage.
      await cluster.json(agent, 'PUT /agent/token/agent', { Token: isAllowed ? TOKENS.operator : agentTokenOf(1) });
      const Sources = [{ Name: 'web', Action: isAllowed ? 'allow' : 'deny' }];
      await cluster.json(server, 'PUT /config', { Kind: 'service-intentions', Name: 'api', Sources });
      await expect(isAllowed);
      await timeline.sleep(1_000);
      await expect(isAllowed);
      if (round % 5 !== 4) continue;
      const repair = network.cut(server.machine, agent.machine);
      await expect(isAllowed);
      await expect(isAllowed, 100);
      repair();
      await timeline.sleep(5_000);
    }
  },
};
