import { doesNotMatch, equal, match } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { accessorOf, applicationToken } from '../provision';
import { NAMESPACE, secretOf, TOKENS } from '../settings';
import { restartWith, type Drill } from './drill';

interface Scene {
  readonly cluster: Cluster;
  readonly server: SimAgent;
  readonly agent: SimAgent;
  /** The agent is stopped during its absence. Otherwise it is cut off. */
  readonly isStopped: boolean;
  /** Both are new to the cluster. */
  readonly name: string;
  readonly secret: string;
}

/** A story yields when the agent is to go away, and again when it is to return. */
type Story = (scene: Scene) => AsyncGenerator<void>;

const read = async (cluster: Cluster, agent: SimAgent, path: string): Promise<string> =>
  (await cluster.ask(agent, `GET ${path}`)).text;

async function* replacedNamespace({ cluster, server, agent, name }: Scene): ReturnType<Story> {
  await cluster.json(server, 'PUT /namespace', { Name: name });
  await cluster.json(agent, `PUT /agent/service/register?ns=${name}`, { Name: 'former' });
  yield;
  await replaceNamespace(cluster, name);
  yield;
  for (const list of ['agent', 'catalog'])
    doesNotMatch(await read(cluster, agent, `/${list}/services?ns=${name}`), /former/);
}

/** What was registered without servers belongs to the namespace that the agent finds at its return. */
async function* lateRegistration({ cluster, server, agent, name, isStopped }: Scene): ReturnType<Story> {
  if (isStopped) return;
  await cluster.json(server, 'PUT /namespace', { Name: name });
  await cluster.json(agent, `PUT /agent/service/register?ns=${name}`, { Name: 'early' });
  yield;
  await cluster.json(agent, `PUT /agent/service/register?ns=${name}`, { Name: 'late' });
  yield;
  match(await read(cluster, server, `/catalog/services?ns=${name}`), /late/);
  await replaceNamespace(cluster, name);
  doesNotMatch(await read(cluster, agent, `/agent/services?ns=${name}`), /late/);
}

async function replaceNamespace(cluster: Cluster, Name: string): Promise<void> {
  await cluster.json(cluster.servers[0]!, `DELETE /namespace/${Name}`);
  await cluster.timeline.sleep(3_000);
  await cluster.json(cluster.servers[0]!, 'PUT /namespace', { Name });
  await cluster.timeline.sleep(3_000);
}

/** A reader's token is kept, deleted or left without policies, while its key changes. */
const reader = (change: 'GET' | 'DELETE' | 'PUT'): Story =>
  async function* ({ cluster, server, agent, name, secret: token }) {
    const get = (path: string) => cluster.clients.http(agent, { path, token });
    await cluster.json(server, 'PUT /acl/token', applicationToken(token));
    await cluster.json(server, `PUT /kv/${name}?ns=${NAMESPACE}`, 'old');
    equal((await get(`/kv/${name}?raw`)).text, 'old');
    yield;
    await cluster.json(server, `PUT /kv/${name}?ns=${NAMESPACE}`, 'new');
    const body = change === 'PUT' ? { Policies: [] } : undefined;
    await cluster.json(server, `${change} /acl/token/${accessorOf(token)}?ns=${NAMESPACE}`, body);
    yield;
    // The token could now borrow these rows.
    await cluster.insist({ path: `/kv/${name}`, token: TOKENS.application }, agent);
    for (const mode of ['stale', 'consistent']) {
      const { status, text } = await get(`/kv/${name}?raw&${mode}`);
      equal(status === 200 ? text : status, change === 'GET' ? 'new' : 403);
    }
    (change === 'GET' ? match : doesNotMatch)((await get('/agent/services')).text, /"local"/);
  };

/** The removal of an instance ends when its agent no longer has it. */
async function* removedDefinition({ cluster, server, agent, isStopped }: Scene): ReturnType<Story> {
  if (!isStopped) return;
  yield;
  await cluster.json(server, 'PUT /catalog/deregister?lasting', { Node: agent.name, ServiceID: 'defined' });
  match(await read(cluster, server, `/catalog/overrides/${agent.name}`), /defined/);
  agent.settings = { ...agent.settings, services: [] };
  yield;
  doesNotMatch(await read(cluster, server, `/catalog/overrides/${agent.name}`), /defined/);
}

async function* deregistration({ cluster, server, agent, name, isStopped }: Scene): ReturnType<Story> {
  if (isStopped) return;
  await cluster.json(agent, `PUT /agent/service/register?ns=${NAMESPACE}`, { Name: name });
  yield;
  await cluster.json(agent, `PUT /agent/service/deregister/${name}?ns=${NAMESPACE}`);
  yield;
  doesNotMatch(await read(cluster, server, `/catalog/services?ns=${NAMESPACE}`), new RegExp(name));
}

/** The node returns with its services, without waiting for the periodic sync. */
async function* removedNode({ cluster, server, agent, name }: Scene): ReturnType<Story> {
  await cluster.json(agent, `PUT /agent/service/register?ns=${NAMESPACE}`, { Name: name });
  yield;
  await cluster.timeline.sleep(12_000);
  await cluster.json(server, 'PUT /catalog/deregister', { Node: agent.name });
  yield;
  match(await read(cluster, server, `/catalog/services?ns=${NAMESPACE}`), new RegExp(name));
}

const STORIES = [
  replacedNamespace,
  lateRegistration,
  removedDefinition,
  deregistration,
  ...(['GET', 'DELETE', 'PUT'] as const).map(reader),
];

async function play(
  cluster: Cluster,
  stories: readonly Story[],
  isStopped: boolean,
  firstNumber: number,
): Promise<void> {
  const { network, timeline } = cluster;
  const [server, agent] = cluster.agents as [SimAgent, SimAgent];
  const running = stories.map((story, at) =>
    story({ cluster, server, agent, isStopped, name: `story-${firstNumber + at}`, secret: secretOf(firstNumber + at) }),
  );
  const advance = (afterMs: number): Promise<unknown> =>
    timeline.sleep(afterMs).then(() => Promise.all(running.map((one) => one.next())));
  const readiness = async (): Promise<number> =>
    (await cluster.clients.http(agent, { path: '/readyz', isOutsideApi: true, token: '' })).status;
  await advance(4_000);
  await timeline.sleep(1_000);
  const repairs = [network.cut(agent.machine, server.machine), network.cut(server.machine, agent.machine)];
  if (isStopped) agent.process.kill();
  await advance(stories.length > 1 ? 8_000 : 0);
  if (isStopped) agent.start();
  await timeline.sleep(8_000);
  equal(await readiness(), 503);
  for (const repair of repairs) repair();
  await cluster.until('the agent is ready', async () => (await readiness()) === 200);
  await advance(16_000);
}

/** An agent that was stopped or cut off catches up with everything that has happened meanwhile. */
export const absences: Drill = {
  cluster: { servers: 1, clientAgents: 1, settings: { services: [{ name: 'defined', token: TOKENS.operator }] } },
  async run(cluster) {
    await play(cluster, STORIES, false, 600);
    await play(cluster, STORIES, true, 700);
    // The namespaces of other stories would make the agent verify all of its own.
    await play(cluster, [lateRegistration], false, 750);
    // With a token for nodes only, or without one, the agent cannot see its services in the catalog.
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    await cluster.json(server, 'PUT /acl/policy', { Name: 'nodes', Rules: 'node_prefix "" { policy = "write" }' });
    await cluster.json(server, 'PUT /acl/token', { SecretID: secretOf(770), Policies: [{ Name: 'nodes' }] });
    for (const [at, tokens] of [{ agent: secretOf(770) }, {}].entries()) {
      await restartWith(cluster, agent, { acl: { enabled: true, default_policy: 'deny', tokens } });
      await play(cluster, [deregistration], false, 800 + at);
      await play(cluster, [removedNode], false, 810 + at);
    }
  },
};
