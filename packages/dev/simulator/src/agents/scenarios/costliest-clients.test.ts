import type { SimAgent } from '../agent';
import { TOKENS, withCluster } from '../outside-jest';

interface Top {
  readonly Clients: readonly { readonly Route: string; readonly Client: string; readonly AccessorID: string }[];
}

test('the costliest clients include those that only a feed or cached DNS responses serve', () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { clients } = cluster;
    const [agent] = cluster.clientAgents as [SimAgent];
    const leader = await cluster.leader();
    const key = { path: '/kv/large', token: TOKENS.application };
    for (let round = 0; round < 6; round++) {
      await clients.http(leader, { ...key, method: 'PUT', body: String(round).repeat(400_000) });
      expect((await clients.http(agent, key)).status).toBe(200);
    }
    await Promise.all(Array.from({ length: 78 }, () => clients.resolve(leader, 'consul.service.consul')));
    const { Clients } = await cluster.json<Top>(leader, 'GET /operator/top');
    const routes = Object.fromEntries(Clients.map(({ Route, ...rest }) => [Route, rest]));
    expect(routes).toMatchObject({
      'feed rows': { AccessorID: expect.stringMatching(/^[\da-f-]{36}$/) as string },
      'DNS query': {},
    });
  }));
