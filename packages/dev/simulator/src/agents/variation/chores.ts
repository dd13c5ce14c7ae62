import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { DividedAgent, GATEWAY_TOKEN, PIECES_TOKEN, type ComponentName } from '../divided-agent';

const dividedServersOf = ({ servers }: Cluster): DividedAgent[] => servers.filter((one) => one instanceof DividedAgent);

/** An operator leaves a component alone while it is away. */
const isAlone = (server: DividedAgent, name: ComponentName): boolean =>
  server.machine.isOn && server.instancesOf(name).length === 1 && server.component(name).process.isAlive;

/** Gives each server the standbys that it lacks. */
export function startStandbys(cluster: Cluster): void {
  for (const server of dividedServersOf(cluster).filter((one) => cluster.rollout.isCurrent(one)))
    for (const name of ['gossip', 'health-runner'] as const) if (isAlone(server, name)) server.add(name);
}

/** Starts a replica of each front end on the first server's machine. They belong to no node. */
export function startReplicas(cluster: Cluster): void {
  const divided = dividedServersOf(cluster);
  const [host, servers] = [divided[0], divided.map(({ ownerAddress }) => ownerAddress)];
  for (const name of ['catalog-api', 'dns-gateway'] as const) {
    const tokens = { ...(name === 'catalog-api' && { token: PIECES_TOKEN }), 'dns-gateway': { token: GATEWAY_TOKEN } };
    if (host && isAlone(host, name)) host.add(name, { pieces: { run: [name], servers, ...tokens } });
  }
}

/** The agent reads the new certificate at its next reload or start. */
export async function renewCertificate({ issueFiles }: Cluster, agent: SimAgent): Promise<void> {
  if (issueFiles) agent.files = await issueFiles();
}

/** Every agent of these federated clusters must be reachable. */
export async function rotateGossipKey(clusters: readonly Cluster[]): Promise<void> {
  const [primary] = clusters as [Cluster];
  const server = primary.timeline.pick(primary.servers);
  const { encrypt: former } = server.settings as { readonly encrypt: string };
  const encrypt = Buffer.alloc(32, primary.timeline.random.uuid()).toString('base64');
  for (const method of ['POST', 'PUT']) await changeKeyring(primary, server, method, encrypt);
  await changeKeyring(primary, server, 'DELETE', former);
  for (const cluster of clusters) cluster.configure({ encrypt });
}

/** Gossip chooses its targets at random, so about one query in a thousand misses a member. The operator then repeats it once. */
async function changeKeyring(cluster: Cluster, server: SimAgent, method: string, Key: string): Promise<void> {
  const send = (): Promise<unknown> => cluster.json(server, `${method} /operator/keyring`, { Key });
  await send().catch((error: Error) =>
    error.message.includes('nodes reported success') ? send() : Promise.reject(error),
  );
}

/** A fault can make this fail, which the operator accepts. */
export async function transferLeadership(cluster: Cluster, to: SimAgent): Promise<void> {
  const through = cluster.timeline.pick(cluster.servers.filter((one) => one !== to));
  const { status, text } = await cluster.ask(through, `POST /operator/raft/transfer-leader?id=${to.nodeId}`);
  cluster.timeline.log('operator', `transfers the leadership to ${to.name}: ${status} ${text}`);
}

/** Restarts an agent, or one of its components, with the build that the rollout chooses. */
export async function reinstall(cluster: Cluster, agent: SimAgent): Promise<void> {
  const { timeline, rollout } = cluster;
  timeline.log('operator', `installs the ${rollout.target} build on ${agent.name}`);
  if (agent instanceof DividedAgent && !rollout.isCurrent(agent) && timeline.random.next() < 0.5) {
    const name = timeline.pick(agent.names);
    await agent.component(name).stop('SIGQUIT');
    agent.replace(name);
  } else {
    await agent.stop('SIGQUIT');
    agent.start();
  }
  await timeline.sleep(1_000);
  await cluster.insist({ path: '/operator/autopilot/health', token: cluster.operatorToken }, agent);
}
