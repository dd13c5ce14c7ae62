import { management, type Caller } from '../fixture/callers';
import type { Secret } from '../fixture/secrets';
import type { Subject } from '../fixture/subject';
import { asParameters, DEFAULT, type Naming, type Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HTTP_READS, type HttpRead } from '../operations/http-reads';
import { OTHER_READS, type OtherRead } from '../operations/other-reads';
import { PLANS } from '../operations/plans';
import { acceptedBy, requestOf, ROUTES, type Sample } from '../operations/routes';
import type { HttpConnections } from '../transports/http';
import type { Agent, Response } from '../transports/messages';
import { inClients } from './clients';
import { onPath } from './http-paths';
import { checkNoLeak } from './permissions';
import { exists } from './reads';
import { isSelected, type Report } from './report';

/** What a sweep asks about, and the tenant that its requests name. */
interface Target {
  readonly subject: Subject;
  readonly naming: Naming;
}

const PLAN = ROUTES.find(({ name }) => name === 'POST /v1/plan/{name}')!;

/** Sends every read on every interface, and plans, about the objects of some tenants, and searches all responses for secrets. */
export class Sweep {
  /** The callers that have seen each secret. */
  readonly witnesses = new Map<Secret, Set<Caller>>();
  private turn = 0;

  constructor(
    private readonly world: World,
    private readonly report: Report,
    private readonly callers: readonly Caller[],
  ) {}

  async about(tenants: readonly Tenant[]): Promise<this> {
    const subjects = tenants.flatMap((tenant) => [this.world.of(tenant).web, this.world.of(tenant).pay]);
    const named = subjects.map((subject) => ({ subject, naming: subject.naming }));
    const forged = subjects.flatMap((subject) => forgeries(subject).map((one) => ({ subject: one, naming: {} })));
    const isChosen = ({ name }: { name: string }): boolean => isSelected(name);
    await inClients(HTTP_READS.filter(isChosen), (read, http) => this.overHttp(http, read, named, forged));
    await inClients(OTHER_READS.filter(isChosen), (read) => this.overOthers(read, named, forged));
    await inClients(isChosen(PLAN) ? PLANS : [], (sample, http) => this.overPlans(http, sample, named));
    return this;
  }

  private async overPlans(http: HttpConnections, sample: Sample, named: readonly Target[]): Promise<void> {
    for (const { subject, naming } of named) {
      const request = requestOf(PLAN, sample, subject);
      for (const agent of this.agents(false, false))
        for (const caller of this.callersFor(subject))
          this.search(PLAN.name, caller, subject, await http.send(agent, onPath(request, caller, naming)));
    }
  }

  private async overHttp(
    http: HttpConnections,
    read: HttpRead,
    named: readonly Target[],
    forged: readonly Target[],
  ): Promise<void> {
    const { route, sample } = read;
    const everywhere = named.map(({ subject, naming }) => ({ subject, naming: { ...naming, namespace: '*' } }));
    const targets = [
      ...named.filter(({ subject }) => exists(route, this.world, subject.tenant)),
      ...(route.reach.hasAnyNamespace && this.world.hasTenants ? everywhere : []),
      ...(TAKES_STORED_NAMES.test(read.name) ? forged : []),
    ];
    const sent = new Set<string>();
    for (const { subject, naming } of targets) {
      const request = requestOf(route, sample, subject);
      const by = (caller: Caller) => onPath(request, caller, acceptedBy(route, naming));
      const identity = JSON.stringify(by(management));
      if (sent.has(identity)) continue;
      sent.add(identity);
      const isLocal = route.reach.answeredBy === 'agent' && route.reach.tenancy !== 'none';
      for (const agent of this.agents(isLocal, false))
        for (const caller of this.callersFor(subject))
          this.search(read.name, caller, subject, await http.send(agent, by(caller)));
    }
  }

  private async overOthers(read: OtherRead, named: readonly Target[], forged: readonly Target[]): Promise<void> {
    const { world } = this;
    const targets = [
      ...named.filter(({ subject }) => !read.isConsulRpc || subject.tenant === DEFAULT),
      ...(TAKES_STORED_NAMES.test(read.name) ? forged : []),
    ];
    const isXds = read.name.startsWith('xDS');
    for (const { subject, naming } of targets) {
      if (isXds && !(await hasProxy(subject))) continue;
      for (const agent of this.agents(isXds, read.isConsulRpc))
        for (const caller of this.callersFor(subject))
          this.search(read.name, caller, subject, await read.send({ world, agent, caller, subject, naming }));
    }
  }

  /** In another tenant, a restricted token can do nothing that its team's cannot. */
  private callersFor({ tenant }: Subject): readonly Caller[] {
    return this.callers.filter((caller) => caller.prefix === '' || caller.tenant === tenant);
  }

  /** Agents take turns, unless each has data of its own, such as certificates. */
  private agents(hasOwnData: boolean, needsServer: boolean): readonly Agent[] {
    const agents = this.world.cluster.agents.filter(({ isServer }) => isServer || !needsServer);
    return hasOwnData ? agents : [agents[this.turn++ % agents.length]!];
  }

  private search(operation: string, caller: Caller, subject: Subject, response: Response): void {
    for (const secret of checkNoLeak(this.report, this.world.secrets, { operation, caller, subject }, response))
      this.witnesses.set(secret, (this.witnesses.get(secret) ?? new Set()).add(caller));
  }
}

/** A server waits for the registration of an unknown proxy, and sends nothing until then. */
async function hasProxy({ cluster, name, naming }: Subject): Promise<boolean> {
  const { status, body } = await cluster.send(`GET /v1/catalog/service/${name}-proxy?${asParameters(naming)}`);
  return status === 200 && JSON.parse(body).length > 0;
}

/** These reads take a name that the tables or the history could mistake for a stored one. */
const TAKES_STORED_NAMES =
  /\bkv\b|KVS|txn|Txn|events|health\/service|Instances|Health\.ServiceNodes|config\/service-router/;

/** Returns the subject under the name that the servers store for it. */
function forgeries(subject: Subject): readonly Subject[] {
  const { partition, namespace } = subject.tenant;
  return subject.tenant === DEFAULT || subject.name !== 'pay'
    ? []
    : [subject.renamed(`\x1f${partition}\x1f${namespace}\x1fpay`)];
}
