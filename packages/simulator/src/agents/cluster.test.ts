import { TOKENS, withCluster } from './outside-jest';

test('a client agent without servers fails default reads, and serves stale ones', () =>
  withCluster({ seed: 1 }, async ({ clientAgents: [agent], servers, clients, timeline }) => {
    const read = (path: string) => clients.http(agent, { path, token: TOKENS.application });
    await read('/health/service/local');
    for (const { machine } of servers) machine.losePower();
    await timeline.sleep(30_000);
    expect((await read('/health/service/local')).status).toBe(500);
    expect((await read('/health/service/local?stale')).status).toBe(200);
  }));
