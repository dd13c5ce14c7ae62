import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type * as Http from 'node:http';
import type { Cluster } from '../cluster';
import { NAMESPACE, TOKENS, withCluster } from '../outside-jest';

const NODES = Array.from({ length: 12 }, (_, at) => `db-${at}`);
const PORT = 5432;
const settings = { external_checks: { enabled: true } };

/** Stands in for all external nodes, and notes which servers have asked for each. */
function startTargets({ clientAgents: [{ machine }] }: Cluster) {
  const targets = { address: machine.address, body: 'up', askedBy: new Map<string, Set<string>>() };
  machine
    .spawn()
    .require<typeof Http>('node:http')
    .createServer({})
    .on('request', ({ url, socket }, response) => {
      targets.askedBy.set(url, (targets.askedBy.get(url) ?? new Set<string>()).add(socket.remoteAddress));
      response.end(targets.body);
    })
    .listen({ port: PORT });
  return targets;
}

test('each check of an external node is run by one server, also across the loss and return of the leader', () =>
  withCluster({ seed: 1, clientAgents: 1, settings }, async (cluster) => {
    const { clientAgents, timeline } = cluster;
    const targets = startTargets(cluster);
    for (const Node of NODES) {
      const Definition = { HTTP: `http://${targets.address}:${PORT}/${Node}`, Interval: '5s', ExpectedBody: 'up' };
      const body = {
        ...{ Node, Address: targets.address, NodeMeta: { 'external-node': 'true' } },
        ...{ Service: { Service: 'db', Namespace: NAMESPACE }, Check: { Name: 'up', ServiceID: 'db', Definition } },
      };
      await cluster.insist({ method: 'PUT', path: '/catalog/register', token: TOKENS.operator, body });
    }

    /** Lets the targets respond with this body for two intervals. */
    async function observe(body: string) {
      targets.body = body;
      targets.askedBy.clear();
      await timeline.sleep(10_000);
      const read = { path: '/health/service/db?passing', token: TOKENS.application };
      const passing = (JSON.parse((await cluster.insist(read, clientAgents[0])).text) as unknown[]).length;
      const askers = [...targets.askedBy.values()].flatMap((addresses) => [...addresses]);
      return { passing, askers: askers.length, servers: new Set(askers).size };
    }
    const askers = NODES.length;

    expect(await observe('up')).toEqual({ passing: NODES.length, askers, servers: 3 });
    const leader = await cluster.leader();
    leader.machine.losePower();
    await timeline.sleep(30_000);
    expect(await observe('down')).toEqual({ passing: 0, askers, servers: 2 });
    leader.start();
    await timeline.sleep(20_000);
    expect(await observe('up')).toEqual({ passing: NODES.length, askers, servers: 3 });
  }));

const GUIDE = readFileSync(join(__dirname, '../../../../../../docs/guides/health-checks.md'), 'utf8');
const SPRING_PATTERN = JSON.parse(/expected_body += (".*")/.exec(GUIDE)[1]) as string;
const springHealth = (status: string): string => JSON.stringify({ status, components: { disk: { status: 'UP' } } });

test.each([false, true])("thresholds outlast a server's restart, with discard_check_output = %s", (discards) =>
  withCluster(
    { seed: 1, servers: 1, clientAgents: 1, settings: { ...settings, discard_check_output: discards } },
    async (cluster) => {
      const [server] = cluster.servers;
      const targets = startTargets(cluster);
      const Definition = {
        http: `http://${targets.address}:${PORT}/`,
        interval: '2s',
        expected_body: SPRING_PATTERN,
        success_before_passing: 15,
        failures_before_warning: 3,
        failures_before_critical: 15,
      };
      async function statusAfter(waitMs: number): Promise<string> {
        await cluster.timeline.sleep(waitMs);
        return (await cluster.json<{ Status: string }[]>(server, 'GET /health/node/db'))[0].Status;
      }
      async function statusAfterRestart(health: string): Promise<string> {
        await server.stop('SIGQUIT');
        targets.body = springHealth(health);
        server.start();
        return statusAfter(20_000);
      }
      targets.body = springHealth('UP');
      await cluster.json(server, 'PUT /catalog/register', {
        Node: 'db',
        Address: targets.address,
        NodeMeta: { 'external-node': 'true' },
        Check: { Name: 'up', Definition },
      });

      expect(await statusAfter(5_000)).toBe('critical');
      expect(await statusAfter(30_000)).toBe('passing');
      expect(await statusAfterRestart('DOWN')).toBe('warning');
      expect(await statusAfter(25_000)).toBe('critical');
      expect(await statusAfterRestart('DOWN')).toBe('critical');
      expect(await statusAfterRestart('UP')).toBe('critical');
      expect(await statusAfter(25_000)).toBe('passing');
    },
  ),
);
