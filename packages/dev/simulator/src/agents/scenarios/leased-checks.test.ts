import type * as Http from 'node:http';
import type { SimAgent } from '../agent';
import { TOKENS, withCluster } from '../outside-jest';

const IDS = Array.from({ length: 12 }, (_, at) => `api-${at}`);
const PORT = 9090;

test("leased checks follow each server's switch and networks, and say when they are not run", () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { servers, timeline } = cluster;
    const [agent] = cluster.clientAgents as [SimAgent];
    const askers = new Set<string>();
    cluster.applications
      .require<typeof Http>('node:http')
      .createServer({})
      .on('request', ({ socket }, response) => (askers.add(socket.remoteAddress), response.end('up')))
      .listen({ port: PORT });
    const token = TOKENS.application;
    for (const ID of IDS) {
      const body = { ID, Name: 'api', Port: PORT, TTL: '1h', Check: { HTTP: '/', Interval: '5s' } };
      await cluster.insist({ method: 'PUT', path: '/lease/register', token, body }, agent);
    }

    /** Restarts these servers with further settings. Returns how many servers then connect, and the distinct results. */
    async function observe(restarted: readonly SimAgent[], settings: object) {
      for (const server of restarted) {
        server.machine.losePower();
        server.settings = { ...server.settings, ...settings };
        await timeline.sleep(1_000);
        server.start();
        await timeline.sleep(8_000);
      }
      await timeline.sleep(6_000);
      askers.clear();
      await timeline.sleep(6_000);
      const { text } = await cluster.insist({ path: '/health/checks/api', token }, agent);
      const checks = JSON.parse(text) as { Status: string; Output: string }[];
      return [askers.size, ...new Set(checks.map(({ Status, Output }) => `${Status} ${Output}`))];
    }
    const passing = expect.stringMatching(/^passing/) as string;
    const off = { leased_checks: { enabled: false } };

    expect(await observe([], {})).toEqual([3, passing]);
    expect(await observe([await cluster.leader()], off)).toEqual([2, passing]);
    expect(await observe(servers, off)).toEqual([
      0,
      'critical This check is not run: the servers have leased_checks.enabled = false',
    ]);
    const denied = { leased_checks: {}, external_checks: { denied_networks: ['10.0.9.0/24'] } };
    expect(await observe(servers.slice(0, 1), denied)).toEqual([
      0,
      expect.stringMatching(/^critical .* 10\.0\.9\.1 is not one that servers may connect to$/),
    ]);
    expect(await observe(servers.slice(0, 1), { external_checks: {} })).toEqual([1, passing]);
  }));

test.each(['combined', 'apart'] as const)(
  'a server that was cut off reports no failure, with the layout %s',
  (layout) =>
    withCluster({ seed: 1, clientAgents: 0, layout }, async (cluster) => {
      const { servers, timeline, network, applications } = cluster;
      const askers = new Set<string>();
      applications
        .require<typeof Http>('node:http')
        .createServer({})
        .on('request', ({ socket }, response) => (askers.add(socket.remoteAddress), response.end('up')))
        .listen({ port: PORT });
      const token = TOKENS.application;
      const leader = await cluster.leader();
      for (const ID of IDS) {
        const body = { ID, Name: 'api', Port: PORT, TTL: '1h', Check: { HTTP: '/', Interval: '1s', Timeout: '5s' } };
        await cluster.insist({ method: 'PUT', path: '/lease/register', token, body }, leader);
      }
      await timeline.sleep(5_000);
      const results = async () =>
        JSON.parse((await cluster.insist({ path: '/health/checks/api', token }, leader)).text);
      const before = await results();

      const lost = servers.find((server) => server !== leader)!;
      const others = [...servers.filter((server) => server !== lost), applications].map(({ machine }) => machine);
      const repairs = others.flatMap((other) => [network.cut(lost.machine, other), network.cut(other, lost.machine)]);
      await timeline.sleep(30_000);
      for (const repair of repairs) repair();
      await timeline.sleep(40_000);
      expect(await results()).toEqual(before);
      askers.clear();
      await timeline.sleep(3_000);
      expect(askers.size).toBe(3);
    }),
);
