import { deepStrictEqual, equal, match } from 'node:assert';
import type * as Http from 'node:http';
import { Machine } from '../../machine/machine';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { BOUNDS } from '../discovery/model/bounds';
import { hostOf } from '../discovery/simulated-host';
import { APPLICATIONS_ADDRESS } from '../settings';
import type { Drill } from './drill';

const FIRST_EXPOSED_PORT = 21_500;
/** A ping begins every ten seconds, and is given up after five. */
const PING_MS = 17_000;

/** Returns the status and the output of each check of a service or a node. */
async function resultsOf(cluster: Cluster, path: string): Promise<string> {
  const checks = await cluster.json<{ Status: string; Output: string }[]>(cluster.servers[0]!, `GET /health/${path}`);
  return checks.map(({ Status, Output }) => `${Status} ${Output}`).join('\n');
}

async function expectPings(cluster: Cluster, address: string, Node: string): Promise<void> {
  const { network, timeline } = cluster;
  const [server, target] = [cluster.servers[0]!, new Machine(Node, address, timeline, network)];
  const NodeMeta = { 'external-node': 'true', 'external-probe': 'true' };
  await cluster.json(server, 'PUT /catalog/register', { Node, Address: address, NodeMeta });
  for (const status of ['passing', 'critical', 'passing']) {
    const repair = status === 'critical' ? network.cut(target, server.machine) : undefined;
    await timeline.sleep(PING_MS);
    match(await resultsOf(cluster, `node/${Node}`), new RegExp(`^${status} ping`));
    repair?.();
  }
}

async function expectDockerOutput(cluster: Cluster, agent: SimAgent): Promise<void> {
  hostOf(cluster).agentMachines!.install('warn', () => 1);
  const Check = { DockerContainerID: 'tool', Args: ['warn'], Interval: '5s' };
  await cluster.json(agent, 'PUT /agent/service/register', { Name: 'contained', Check });
  await cluster.timeline.sleep(8_000);
  equal(await resultsOf(cluster, 'checks/contained'), 'warning done');
}

/** The service itself cannot be reached, and its proxy has a port for each check. */
async function expectExposedChecks(cluster: Cluster, agent: SimAgent): Promise<void> {
  const { createServer } = cluster.applications.require<typeof Http>('node:http');
  const Checks = [0, 1].map((at) => {
    createServer({})
      .on('request', ({ url }, response) => response.end(`exposed-${at}${url}`))
      .listen({ port: FIRST_EXPOSED_PORT + at });
    return { HTTP: `http://${APPLICATIONS_ADDRESS}:1/${at}`, Interval: '5s' };
  });
  const SidecarService = { Address: APPLICATIONS_ADDRESS, Proxy: { Expose: { Checks: true } } };
  await cluster.json(agent, 'PUT /agent/service/register', {
    Name: 'shy',
    Port: 1,
    Checks,
    Connect: { SidecarService },
  });
  await cluster.timeline.sleep(12_000);
  deepStrictEqual((await resultsOf(cluster, 'checks/shy')).match(/exposed.*/g), ['exposed-0/0', 'exposed-1/1']);
  await cluster.json(agent, 'PUT /agent/service/deregister/shy-sidecar-proxy');
  await cluster.timeline.sleep(12_000);
  match(await resultsOf(cluster, 'checks/shy'), /^critical.*\ncritical/);
}

async function expectReaping(cluster: Cluster, agent: SimAgent): Promise<void> {
  const Check = { TTL: '1h', DeregisterCriticalServiceAfter: '1m' };
  await cluster.json(agent, 'PUT /agent/service/register', { Name: 'doomed', Check });
  await cluster.json(agent, 'PUT /agent/check/fail/service:doomed');
  await cluster.timeline.sleep(59_000);
  match(await resultsOf(cluster, 'checks/doomed'), /^critical/);
  await cluster.timeline.sleep(1_000 + BOUNDS.reaping);
  equal(await resultsOf(cluster, 'checks/doomed'), '');
}

/** Pings, Docker checks and checks through a proxy report what their targets do, and a service that stays critical is removed on time. */
export const checkResults: Drill = {
  cluster: {
    servers: 1,
    clientAgents: 1,
    settings: { enable_script_checks: true, external_checks: { enabled: true } },
  },
  async run(cluster) {
    const agent = cluster.clientAgents[0]!;
    await Promise.all([
      ...['10.0.8.1', 'fd00::8'].map((address, at) => expectPings(cluster, address, `far-${at}`)),
      ...[expectDockerOutput, expectExposedChecks, expectReaping].map((expect) => expect(cluster, agent)),
    ]);
  },
};
