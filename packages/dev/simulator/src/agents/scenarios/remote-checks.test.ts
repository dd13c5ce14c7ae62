import type * as Http from 'node:http';
import type { SimAgent } from '../agent';
import { TOKENS, withCluster } from '../outside-jest';

const PORT = 9100;
const token = TOKENS.application;
const CLOSED = expect.stringContaining('closed to checks from other machines');
const SHOWN = expect.stringContaining('private page');

test.each(['combined', 'all-apart'] as const)(
  "another machine's checks do not reach loopback, with the layout %s",
  (layout) =>
    withCluster({ seed: 1, servers: 1, clientAgents: 1, layout }, async (cluster) => {
      const [agent] = cluster.clientAgents as [SimAgent];
      const serve = () =>
        agent.machine
          .spawn()
          .require<typeof Http>('node:http')
          .createServer({})
          .on('request', (_request, response) => response.end('private page'))
          .listen({ port: PORT, host: '127.0.0.1' });
      async function register(clients: typeof cluster.clients, Name: string, headers = {}): Promise<void> {
        const body = { Name, Check: { HTTP: `http://127.0.0.1:${PORT}/`, Interval: '1s' } };
        expect(
          (await clients.http(agent, { method: 'PUT', path: '/agent/service/register', token, body, headers })).status,
        ).toBe(200);
      }
      async function outputs(): Promise<Record<string, string>> {
        await cluster.timeline.sleep(10_000);
        const checks = JSON.parse((await cluster.insist({ path: '/agent/checks', token }, agent)).text);
        expect(checks['service:proxied'].Output).toBe(checks['service:far'].Output);
        return { near: checks['service:near'].Output, far: checks['service:far'].Output };
      }
      async function restart(settings: object): Promise<void> {
        agent.machine.losePower();
        agent.settings = { ...agent.settings, ...settings };
        await cluster.timeline.sleep(1_000);
        agent.start();
        serve();
      }
      serve();
      await register(cluster.clientsOn(agent), 'near');
      await register(cluster.clients, 'far');
      await register(cluster.clientsOn(agent), 'proxied', { 'X-Forwarded-For': '192.0.2.1' });
      // This check exists already.
      await register(cluster.clients, 'near');
      expect(await outputs()).toEqual({ near: SHOWN, far: CLOSED });
      await restart({});
      expect(await outputs()).toEqual({ near: SHOWN, far: CLOSED });
      await restart({ external_checks: { allowed_networks: ['127.0.0.1/32'] } });
      expect(await outputs()).toEqual({ near: SHOWN, far: SHOWN });
    }),
);

test("only a caller on a server leases an instance at that server's address", () =>
  withCluster({ seed: 1, clientAgents: 1, layout: 'combined' }, async (cluster) => {
    const [first, second] = cluster.servers as SimAgent[];
    const body = { Name: 'api', Address: first.address, Port: PORT, Check: { HTTP: '/', Interval: '1s' } };
    const request = { method: 'PUT', path: '/lease/register', token, body };
    await cluster.timeline.sleep(3_000);
    for (const agent of cluster.agents)
      expect((await cluster.clients.http(agent, request)).text).toContain('only a client on a server');
    expect((await cluster.clientsOn(second).http(first, request)).text).toContain('only a client on a server');
    expect((await cluster.clientsOn(first).http(second, request)).status).toBe(200);
  }));
