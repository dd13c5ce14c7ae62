import { deepStrictEqual, doesNotMatch, equal, match } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { APPLICATIONS_ADDRESS, NAMESPACE, PORTS, TOKENS } from '../settings';
import { restartWith, type Drill } from './drill';

const STEPS = 60;
const IDS = ['one', 'two', 'three'];
const STATUSES = ['passing', 'warning', 'critical'];

/** What the manual says that an agent and the catalog have of one instance. */
interface Expected {
  tag: string;
  hasSidecar: boolean;
  isInMaintenance: boolean;
  isDrained: boolean;
  /** The statuses of its TTL checks, by their IDs. */
  readonly checks: Map<string, string>;
}

interface Row {
  readonly ID?: string;
  readonly Tags?: readonly string[];
  readonly CheckID?: string;
  readonly Status?: string;
}

/** Sends random changes to one agent, and keeps a model of what it must have afterwards. */
class Registry {
  private readonly expected = new Map<string, Expected>();
  private readonly agent: SimAgent;
  private writes = 0;

  constructor(private readonly cluster: Cluster) {
    this.agent = cluster.clientAgents[0]!;
  }

  async change(): Promise<void> {
    const { timeline } = this.cluster;
    const id = timeline.pick(IDS);
    const known = this.expected.get(id);
    if (!known) return this.register(id);
    const changes = [
      this.register,
      this.deregister,
      this.maintain,
      this.drain,
      this.changeCheck,
      this.report,
      this.loseCheck,
      this.remove,
    ];
    await timeline.pick(changes).call(this, id, known);
  }

  async verify(): Promise<void> {
    const { cluster, agent } = this;
    const read = (path: string) => cluster.json<Record<string, Row>>(agent, `GET ${path}?ns=${NAMESPACE}`);
    const linesIn = (...lists: object[]): string[] =>
      lists
        .flatMap((list) => Object.values(list) as Row[])
        .map(({ ID, Tags, CheckID, Status }) => (CheckID ? `${CheckID} ${Status}` : `${ID} ${Tags?.join()}`))
        .filter((line) => !/local|serfHealth|sidecar-proxy:1/.test(line))
        .toSorted();
    const wanted = [...this.expected].flatMap(([id, one]) => linesOf(id, one)).toSorted();
    deepStrictEqual(linesIn(await read('/agent/services'), await read('/agent/checks')), wanted);
    const { Services } = await read(`/catalog/node/${agent.name}`);
    deepStrictEqual(linesIn(Services!, await read(`/health/node/${agent.name}`)), wanted);
  }

  /** A new registration keeps the other checks unless it replaces them, and keeps the sidecar. */
  private async register(id: string, known?: Expected): Promise<void> {
    const [replaces, addsSidecar] = [0, 1].map(() => this.cluster.timeline.random.next() < 0.5);
    const [tag, hasSidecar] = [`v${this.writes}`, known?.hasSidecar || addsSidecar!];
    const checks = new Map(replaces ? [] : known?.checks).set(
      `${id}-own`,
      known?.checks.get(`${id}-own`) ?? 'critical',
    );
    this.expected.set(id, { isInMaintenance: false, isDrained: false, ...known, tag, hasSidecar, checks });
    const SidecarService = { Address: APPLICATIONS_ADDRESS, Port: PORTS.application };
    const service = { Name: id, Port: 80, Tags: [tag], Check: { CheckID: `${id}-own`, TTL: '1h' } };
    const body = { ...service, ...(hasSidecar && { Connect: { SidecarService } }) };
    await this.write(`service/register?replace-existing-checks=${replaces}`, body);
  }

  /** That ends the instance's overrides and wakes its blocking queries, also if an operator has removed it before. */
  private async deregister(id: string): Promise<void> {
    const { cluster, agent } = this;
    const read = `GET /agent/service/${id}?ns=${NAMESPACE}`;
    const { ContentHash } = await cluster.json<{ ContentHash: string }>(agent, read);
    const blocking = cluster.ask(agent, `${read}&hash=${ContentHash}`);
    const isRemoved = this.writes % 2 === 0;
    if (isRemoved)
      await cluster.json(agent, 'PUT /catalog/deregister?lasting', {
        Node: agent.name,
        ServiceID: id,
        Namespace: NAMESPACE,
      });
    await cluster.timeline.sleep(2_000);
    this.expected.delete(id);
    await this.write(`service/deregister/${id}?`, undefined, !isRemoved);
    equal((await blocking).status, 404);
    doesNotMatch(
      (await cluster.ask(agent, `GET /catalog/overrides/${agent.name}?ns=${NAMESPACE}`)).text,
      new RegExp(id),
    );
  }

  /** A registration ends the removals of an instance and of its sidecar. */
  private async remove(id: string, known: Expected): Promise<void> {
    const { cluster, agent } = this;
    for (const ServiceID of [id, `${id}-sidecar-proxy`].slice(0, known.hasSidecar ? 2 : 1))
      await cluster.json(agent, 'PUT /catalog/deregister?lasting', {
        Node: agent.name,
        ServiceID,
        Namespace: NAMESPACE,
      });
    await cluster.timeline.sleep(2_000);
    await this.register(id, { ...known, isDrained: false });
  }

  /** The agent restores a check that the catalog has lost, and nobody's earlier reason applies to that. */
  private async loseCheck(id: string, { checks }: Expected): Promise<void> {
    const { cluster, agent } = this;
    const reasons = async () =>
      (await cluster.ask(agent, `GET /events?ns=${NAMESPACE}&limit=1000`)).text.match(/step-\d+/g);
    const before = await reasons();
    await cluster.json(agent, 'PUT /catalog/deregister', {
      Node: agent.name,
      CheckID: checks.has(`${id}-added`) ? `${id}-added` : `${id}-own`,
      Namespace: NAMESPACE,
    });
    await cluster.timeline.sleep(3_000);
    deepStrictEqual(await reasons(), before);
  }

  private async drain(id: string, known: Expected): Promise<void> {
    const { cluster, agent } = this;
    known.isDrained = !known.isDrained;
    await cluster.json(agent, `PUT /catalog/instance/${agent.name}/${id}?ns=${NAMESPACE}`, {
      Drain: known.isDrained || null,
    });
    await cluster.timeline.sleep(1_000);
  }

  private async maintain(id: string, known: Expected): Promise<void> {
    known.isInMaintenance = !known.isInMaintenance;
    await this.write(`service/maintenance/${id}?enable=${known.isInMaintenance}`);
  }

  private async changeCheck(id: string, { checks }: Expected): Promise<void> {
    const [Name, Status] = [`${id}-added`, this.cluster.timeline.pick(STATUSES)];
    if (checks.delete(Name)) return this.write(`check/deregister/${Name}?`);
    checks.set(Name, Status);
    await this.write('check/register?', { Name, ServiceID: id, TTL: '1h', Status });
  }

  private async report(_id: string, { checks }: Expected): Promise<void> {
    const { timeline } = this.cluster;
    const [check, before] = timeline.pick([...checks]);
    const Status = timeline.pick(STATUSES.filter((status) => status !== before));
    checks.set(check, Status);
    await this.write(`check/update/${check}?`, { Status }, false);
  }

  /** The history must have the reason of each change that somebody has asked for. */
  private async write(route: string, body?: object, isInHistory = true): Promise<void> {
    const { cluster, agent } = this;
    const reason = `step-${++this.writes}.`;
    const path = `/agent/${route}&ns=${NAMESPACE}&message=${reason}`;
    cluster.timeline.log('world', path);
    const { status, text } = await cluster.clients.http(agent, {
      method: 'PUT',
      path,
      body,
      token: TOKENS.application,
    });
    equal(status, 200, `${path}: ${text}`);
    // As in Consul, the catalog has a registration when its request returns.
    if (route.startsWith('service/register'))
      match(
        (await cluster.ask(cluster.servers[0]!, `GET /catalog/node/${agent.name}?ns=${NAMESPACE}`)).text,
        new RegExp(`"v${this.writes - 1}"`),
      );
    await cluster.timeline.sleep(1_000);
    const { text: history } = await cluster.ask(agent, `GET /events?ns=${NAMESPACE}`);
    equal(history.includes(reason) || !isInHistory, true, `the history lacks ${path}`);
  }
}

function linesOf(id: string, { tag, hasSidecar, isInMaintenance, isDrained, checks }: Expected): string[] {
  const all = new Map(checks);
  if (isInMaintenance) all.set(`_service_maintenance:${id}`, 'critical');
  if (isDrained) all.set(`_service_drain:${id}`, 'critical');
  const worst = STATUSES.findLast((status) => [...all.values()].includes(status));
  const ofSidecar = hasSidecar ? [`${id}-sidecar-proxy ${tag}`, `service:${id}-sidecar-proxy:2 ${worst}`] : [];
  return [`${id} ${tag}`, ...[...all].map((check) => check.join(' ')), ...ofSidecar];
}

/** An agent and the catalog have exactly what was registered, also across crashes and reloads. */
export const localRegistry: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const [registry, agent] = [new Registry(cluster), cluster.clientAgents[0]!];
    // A response that does not wait for the catalog would come before the commit.
    cluster.servers[0]!.machine.disk.latencyMs = () => 40;
    for (let step = 1; step <= STEPS; step++) {
      await registry.change();
      if (step % 20 === 10) await restartWith(cluster, agent).then(() => cluster.timeline.sleep(3_000));
      if (step % 20 === 12) await cluster.json(agent, 'PUT /agent/reload');
      await registry.verify();
    }
    await expectCatalogTags(cluster, agent);
  },
};

/** Anti-entropy undoes a change in the catalog, except that of tags with `EnableTagOverride`. */
async function expectCatalogTags(cluster: Cluster, agent: SimAgent): Promise<void> {
  cluster.network.attach(cluster.applications.machine, 'fd00::9');
  const SidecarService = { Address: 'fd00::9', Port: PORTS.application };
  for (const EnableTagOverride of [true, false]) {
    const Name = `tagged-${EnableTagOverride}`;
    const own = { Name, Port: 80, Tags: ['own'], EnableTagOverride, Connect: { SidecarService } };
    await cluster.json(agent, 'PUT /agent/service/register', own);
    const Service = { Service: Name, Port: 81, Tags: ['other'], EnableTagOverride };
    await cluster.json(agent, 'PUT /catalog/register', { Node: agent.name, SkipNodeUpdate: true, Service });
  }
  await cluster.timeline.sleep(125_000);
  const read = async (path: string): Promise<string> => (await cluster.ask(agent, `GET ${path}`)).text;
  match(await read('/catalog/service/tagged-true'), /"other".*"ServicePort":80/);
  match(await read('/catalog/service/tagged-false'), /"own".*"ServicePort":80/);
  match(await read('/health/connect/tagged-true?passing'), /sidecar-proxy/);
}
