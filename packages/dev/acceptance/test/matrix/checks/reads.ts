import { management, type Caller } from '../fixture/callers';
import type { Subject } from '../fixture/subject';
import { DEFAULT, type Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { COMPARED_HEADERS, comparedPart, differenceOf, mayLack } from '../operations/differences';
import { HTTP_READS, type HttpRead } from '../operations/http-reads';
import { acceptedBy, requestOf, type Route } from '../operations/routes';
import type { HttpConnections } from '../transports/http';
import type { Agent, Response } from '../transports/messages';
import { inClients, inEach } from './clients';
import { allPaths, onPath, PLAIN, somePaths, variantsOf, waysToName, type HttpPath } from './http-paths';
import { checkPermissions, isEntitled, who, type Cell } from './permissions';
import { isSelected, type Report } from './report';

/** A route that accepts no tenant is about the cluster, whose objects belong to `default`. A transaction names it in its body. */
export const tenantFor = ({ name, reach }: Route, tenant: Tenant): Tenant =>
  reach.tenancy === 'none' && name !== 'PUT /v1/txn' ? DEFAULT : tenant;

const INTENTIONS_BY_ID = /POST \/v1\/connect\/intentions$|intentions\/\{id/;

/** Only the default partition has intentions with IDs, and in this cluster only that one has agents. Only `default` replicates keys. */
export function exists({ name, reach }: Route, { hasTenants }: World, tenant: Tenant): boolean {
  const isOfAgent = name.includes('/v1/agent/') && reach.tenancy !== 'none';
  if (tenant.partition !== 'default' && (isOfAgent || INTENTIONS_BY_ID.test(name))) return false;
  if (tenant !== DEFAULT && name === 'PUT /v1/internal/replication/kv') return false;
  return hasTenants || !reach.needsTenants;
}

export async function sendRead(
  http: HttpConnections,
  agent: Agent,
  { route, sample }: HttpRead,
  subject: Subject,
  caller: Caller,
  path: HttpPath = {},
): Promise<Response> {
  const request = onPath(requestOf(route, sample, subject), caller, acceptedBy(route, subject.naming), path);
  const response = await http.send(agent, request, path.framing);
  return response.status === sample.whenBusy ? { ...response, status: 200 } : response;
}

/** Returns the first thing in which two responses differ. */
export function differenceBetween(world: World, operation: string, a: Response, b: Response): string | undefined {
  if (a.status !== b.status) return 'status';
  if (differenceOf(operation) === 'content') {
    const [ofA, ofB] = [a, b].map((one) =>
      [...world.secrets.foundIn(one)]
        .map(({ text }) => text)
        .sort()
        .join(),
    );
    return ofA === ofB ? undefined : 'content';
  }
  if (a.body !== b.body && comparedPart(operation, a) !== comparedPart(operation, b)) return 'body';
  return COMPARED_HEADERS.find((name) => a.headers[name] !== b.headers[name] && !mayLack(b, name));
}

/** The period of such a response ends now, so its intervals move on without a write. */
const MOVES_WITH_TIME = /health\/timeline/;

/** Whether time or background work, such as an update of coordinates, has changed the result since a response at this revision. */
export async function isOutdated(
  world: World,
  revision: string,
  operation: string,
  response: Response,
  sendAgain: () => Promise<Response>,
): Promise<boolean> {
  const isSame = differenceBetween(world, operation, response, await sendAgain()) === undefined;
  return !isSame && (MOVES_WITH_TIME.test(operation) || (await world.revision()) !== revision);
}

/** Sends one read of one caller on all its paths, and compares the responses. */
class ReadComparison {
  constructor(
    private readonly world: World,
    private readonly report: Report,
    private readonly http: HttpConnections,
    private readonly read: HttpRead,
    private readonly cell: Cell,
    private readonly revision: string,
  ) {}

  /** Returns the response of the first agent, with which the others are compared. */
  async at(agents: readonly Agent[], turn: number, isThorough: boolean): Promise<Response> {
    const { read, cell } = this;
    const [first] = agents as [Agent];
    const reference = await this.send(first, {});
    const ways = waysToName(acceptedBy(read.route, cell.subject.naming), cell.caller, cell.subject.tenant);
    const index = reference.headers['x-consul-index'] as string | undefined;
    const variants = variantsOf(read, index);
    for (const [at, agent] of agents.entries()) {
      const wayOf = (step: number): HttpPath => ({ namedBy: ways[(turn + at + step) % ways.length]! });
      const paths = isThorough ? allPaths(agent, variants, turn + at) : somePaths(variants, turn + at);
      for (const [step, path] of paths.entries())
        if (agent !== first || step > 0)
          await this.compare(first, reference, agent, { ...wayOf(path === PLAIN ? 0 : step), ...path });
    }
    return reference;
  }

  private async compare(first: Agent, reference: Response, agent: Agent, path: HttpPath): Promise<void> {
    const { world, report, cell } = this;
    const copies = Array.from({ length: path.copies ?? 1 }, () => this.send(agent, path));
    for (const response of await Promise.all(copies)) {
      const difference = differenceBetween(world, cell.operation, reference, response);
      if (difference === undefined) continue;
      if (await isOutdated(world, this.revision, cell.operation, reference, () => this.send(first, {}))) return;
      report.add(
        cell.operation,
        `the ${difference} depends on the path`,
        who(cell),
        ...[reference, response].map((one) => ({ ...one, body: comparedPart(cell.operation, one) })),
      );
    }
  }

  private send(agent: Agent, path: HttpPath): Promise<Response> {
    return sendRead(this.http, agent, this.read, this.cell.subject, this.cell.caller, path);
  }
}

/** Nothing caches these large responses. */
const isCostly = (operation: string): boolean => /openapi|snapshot|metrics|keyring|agent\/(host|self)/.test(operation);

/** Sends every HTTP read about some tenants with every token on every path. */
export async function checkHttpReads(world: World, report: Report, tenants: readonly Tenant[]): Promise<void> {
  const { agents } = world.cluster;
  const reads = inEach(
    HTTP_READS,
    tenants,
    ({ name, route }, tenant) => isSelected(name) && exists(route, world, tenant),
  );
  await inClients(reads, async ([read, tenant], http) => {
    const round = world.hasTenants ? 1 + tenants.indexOf(tenant) : 0;
    const { name: operation, route, needs, sample } = read;
    const subject = world.of(tenantFor(route, tenant)).web;
    const revision = await world.revision();
    const isLocal = route.reach.answeredBy === 'agent';
    for (const group of isLocal ? agents.map((agent) => [agent]) : [agents]) {
      let whole: Response | undefined;
      for (const [turn, caller] of world.callersIn(tenant).entries()) {
        const cell = { operation, needs, subject, caller };
        // Where no permission is needed, the management token and the team's stand for all entitled callers. The
        // objects of the cluster get all paths in the run for `default`.
        const isThorough =
          subject.tenant === tenant && isEntitled(cell) && (needs.length > 0 || turn < 2) && !isCostly(operation);
        const response = await new ReadComparison(world, report, http, read, cell, revision).at(
          group,
          turn + round,
          isThorough,
        );
        whole ??= response;
        if (caller === management && response.status !== (sample.status ?? 200))
          report.add(
            operation,
            'it fails for the management token, and may need a sample in http-reads.ts',
            who(cell),
            response,
          );
        checkPermissions(report, world.secrets, cell, response, whole);
      }
    }
  });
}
