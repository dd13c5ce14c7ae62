import { TOKENS, withCluster } from '../outside-jest';
import { agentTokenOf } from '../settings';

test('a client agent authorizes connections with the latest intentions while it reopens its feed', () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const [agent] = cluster.clientAgents;
    const leader = await cluster.leader();
    const setIntention = (Action) =>
      cluster.json(leader, 'PUT /config', {
        Kind: 'service-intentions',
        Name: 'api',
        Sources: [{ Name: 'web', Action }],
      });
    const connection = { Target: 'api', ClientCertURI: 'spiffe://test.consul/ns/default/dc/dc1/svc/web' };
    const isAuthorized = async () =>
      (await cluster.json(agent, 'POST /agent/connect/authorize', connection)).Authorized;

    await setIntention('allow');
    expect(await isAuthorized()).toBe(true);
    for (let round = 0; round < 20; round++) {
      const isAllowed = round % 2 === 1;
      // A new token makes the agent open another feed.
      const Token = isAllowed ? agentTokenOf(3) : TOKENS.operator;
      await cluster.json(agent, 'PUT /agent/token/agent', { Token });
      await setIntention(isAllowed ? 'allow' : 'deny');
      expect([round, await isAuthorized()]).toEqual([round, isAllowed]);
      await cluster.timeline.sleep(1_000);
    }
  }));
