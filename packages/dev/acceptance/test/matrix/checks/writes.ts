import { headersOf, management, type Caller } from '../fixture/callers';
import { create } from '../fixture/objects';
import type { Subject } from '../fixture/subject';
import { asParameters, type Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { WRITE_SAMPLES, type WriteSample } from '../operations/http-writes';
import { acceptedBy, filled, needsOf, ROUTES, type Route } from '../operations/routes';
import type { HttpConnections } from '../transports/http';
import { withQuery, type Agent, type Response } from '../transports/messages';
import { inClients, inEach } from './clients';
import { isEntitled, who, type Cell } from './permissions';
import { exists, tenantFor } from './reads';
import { isSelected, type Report } from './report';
import { writePaths, type WritePath } from './write-paths';

/** Two writes have different names, IDs, keys, indexes and times. */
const generalized = ({ status, body }: Response): string =>
  `${status} ${body.replace(/"(Hash|\w+Time|\w+At)":"(\\.|[^"])*"|[0-9a-f]{8}-[0-9a-f-]{27}|[\w+/=\\-]{40,}|[0-9a-f]{16,}|\d[\d.]*/g, '#')}`;

/** As in Consul, a transaction and an event report it with another status than 403. */
const isRefusal = ({ status, body }: Response): boolean =>
  status === 403 || (status >= 400 && /Permission denied|ACL not found/.test(body));

/** Some bodies have the index of their whole table, which other writes raise. */
const stateIn = ({ body }: Response): string => body.replace(/"(Index|LastContact)":\d+/g, '');
const isSameState = (a: Response, b: Response): boolean => stateIn(a) === stateIn(b);

/** Sends one write about one tenant with every token on every path. */
class WriteComparison {
  /** The first response of each interface to each caller. */
  private readonly references = new Map<string, Response>();

  constructor(
    private readonly world: World,
    private readonly report: Report,
    private readonly http: HttpConnections,
    private readonly route: Route,
    private readonly sample: WriteSample,
    private readonly tenant: Tenant,
  ) {}

  async run(): Promise<void> {
    const { world, route, sample, tenant } = this;
    const callers = world.callersIn(tenant);
    // Writes to the objects of the cluster succeed in the run for `default`.
    const isOnlyDenied = sample.whyOnlyDenied !== undefined || tenantFor(route, tenant) !== tenant;
    let subject: Subject | undefined;
    for (const [turn, path] of writePaths(world, this.http, route, sample, tenant).entries()) {
      // A write that changes nothing leaves its objects for the next path.
      if (!subject || (sample.shownBy && !isOnlyDenied)) subject = await this.prepared(path.agent);
      const cells = callers.map((caller) => this.cell(subject!, caller));
      const before = await this.state(subject, path.agent);
      await this.deny(
        path,
        cells.filter((cell) => !isEntitled(cell)),
        turn,
        before,
      );
      // The management token and the team's take turns.
      const entitled = cells.filter(isEntitled).slice(0, isOnlyDenied ? 0 : 2);
      if (entitled.length > 0) await this.allow(path, entitled[turn % entitled.length]!, turn >> 1, before);
      if (path.leavesChange) subject = undefined;
    }
  }

  private async deny(
    path: WritePath,
    cells: readonly Cell[],
    turn: number,
    before: Response | undefined,
  ): Promise<void> {
    const responses = await Promise.all(cells.map(({ subject, caller }) => path.send(subject, caller, turn)));
    for (const [at, cell] of cells.entries()) {
      const response = responses[at]!;
      if (isRefusal(response)) this.compare(path, cell, response);
      else this.report.add(path.operation, 'a caller without the permission is not denied', who(cell), response);
    }
    const after = cells[0] && (await this.state(cells[0].subject, path.agent));
    if (before && after && !isSameState(before, after))
      this.report.add(path.operation, 'a denied write changes something', `at the ${path.agent.role}`, before, after);
  }

  private async allow(path: WritePath, cell: Cell, turn: number, before: Response | undefined): Promise<void> {
    const { subject, caller } = cell;
    const { token, status = 200 } = this.sample;
    const response = await path.send(subject, token ? { ...management, token: token(subject) } : caller, turn);
    if (response.status !== status)
      return this.report.add(path.operation, 'an entitled caller fails', who(cell), response);
    this.compare(path, cell, response);
    const after = await this.state(subject, path.agent);
    if (before && after && isSameState(before, after) && !path.isUndoneAtOnce)
      this.report.add(path.operation, 'it succeeds without an effect', who(cell), response, after);
  }

  private compare({ operation, agent }: WritePath, cell: Cell, response: Response): void {
    const key = `${operation} ${cell.caller.name} ${this.isLocal ? agent.name : ''}`;
    const reference = this.references.get(key) ?? response;
    this.references.set(key, reference);
    if (generalized(reference) !== generalized(response))
      this.report.add(operation, 'the response depends on the path', who(cell), reference, response);
  }

  private get isLocal(): boolean {
    return this.route.reach.answeredBy === 'agent';
  }

  private cell(subject: Subject, caller: Caller): Cell {
    return { operation: this.route.name, needs: needsOf(this.route, this.sample), subject, caller };
  }

  private prepared(agent: Agent): Promise<Subject> {
    const tenant = tenantFor(this.route, this.tenant);
    return create(this.world.newSubject(tenant, agent), this.sample.given ?? []);
  }

  private state(subject: Subject, agent: Agent): Promise<Response | undefined> {
    return stateOf(this.http, this.route, this.sample, subject, agent);
  }
}

/** Reads what a write changes. */
export async function stateOf(
  http: HttpConnections,
  route: Route,
  { shownBy }: WriteSample,
  subject: Subject,
  agent: Agent,
): Promise<Response | undefined> {
  if (shownBy === undefined) return undefined;
  const naming = route.name === 'PUT /v1/txn' ? subject.naming : acceptedBy(route, subject.naming);
  const target = withQuery(`/v1/${filled(shownBy, subject)}`, asParameters(naming));
  return http.send(agent, { method: 'GET', target, headers: headersOf(management) });
}

export async function checkWrites(world: World, report: Report, tenants: readonly Tenant[]): Promise<void> {
  const routes = inEach(
    ROUTES,
    tenants,
    (route, tenant) => route.name in WRITE_SAMPLES && isSelected(route.name) && exists(route, world, tenant),
  );
  await inClients(routes, ([route, tenant], http) =>
    new WriteComparison(world, report, http, route, WRITE_SAMPLES[route.name]!, tenant).run(),
  );
}
