import { management, type Caller } from '../fixture/callers';
import { DEFAULT, type Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { OTHER_READS, type OtherRead } from '../operations/other-reads';
import type { HttpConnections } from '../transports/http';
import type { Response } from '../transports/messages';
import { filled } from '../operations/routes';
import { inClients } from './clients';
import { waysToName } from './http-paths';
import { checkPermissions, who, type Cell } from './permissions';
import { differenceBetween, isOutdated, sendRead, tenantFor } from './reads';
import { isSelected, type Report } from './report';

/** Interfaces print different fields, so they are compared by the objects whose markers they show. */
function objectsIn({ secrets }: World, response: Response): string {
  const owners = [...secrets.foundIn(response)].map(
    ({ tenant, name, need }) => `${tenant.team}'s ${need.split(':')[0]} ${name}`,
  );
  return [...new Set(owners)].sort().join(', ');
}

/** Sends a read twice to each agent that has it, and returns the first response. */
async function compareAgents(
  world: World,
  report: Report,
  read: OtherRead,
  cell: Cell,
  revision: string,
): Promise<Response> {
  const { caller, subject } = cell;
  const ways = waysToName(subject.naming, caller, subject.tenant);
  const agents = world.cluster.agents.filter(({ isServer }) => isServer || !read.isConsulRpc);
  const send = (at: number, namedBy: string | undefined): Promise<Response> =>
    read.send({ world, agent: agents[at]!, caller, subject, naming: namedBy === 'token' ? {} : subject.naming });
  const reference = await send(0, ways[0]);
  for (const at of agents.keys())
    for (const namedBy of at === 0 ? [ways.at(-1)] : [ways[0], ways.at(-1)]) {
      const response = await send(at, namedBy);
      const difference = differenceBetween(world, read.name, reference, response);
      if (difference && !(await isOutdated(world, revision, read.name, reference, () => send(0, ways[0]))))
        report.add(read.name, `the ${difference} depends on the path`, who(cell), reference, response);
    }
  return reference;
}

/** Like the streams of HTTP, watches name a missing permission, but do not say whether it hides a row. */
const UNARY_GRPC = /^tribune\.[^/]+\/(?!Watch)/;
const NAMES_MISSING = /^tribune\.[^/]+\/(Instances|List|Watch)\b/;

async function compareWithHttp(
  world: World,
  report: Report,
  http: HttpConnections,
  read: OtherRead,
  cell: Cell,
  response: Response,
): Promise<void> {
  const { sample } = read.like!;
  const query = `${filled(sample.query ?? '', cell.subject)}&missing-permission`;
  const like = NAMES_MISSING.test(read.name) ? { ...read.like!, sample: { ...sample, query } } : read.like!;
  const overHttp = await sendRead(http, world.cluster.leader, like, cell.subject, cell.caller);
  const [here, there] = [objectsIn(world, response), objectsIn(world, overHttp)];
  if (here !== there || (response.status === 403) !== (overHttp.status === 403))
    report.add(
      read.name,
      'it differs from HTTP',
      `${who(cell)} sees [${here}] instead of [${there}]`,
      response,
      overHttp,
    );
  const isFiltered = overHttp.headers['x-consul-results-filtered-by-acls'] === 'true';
  if (UNARY_GRPC.test(read.name) && isFiltered !== response.body.includes('"filteredByAcls":true'))
    report.add(read.name, 'it reports filtering otherwise than HTTP', who(cell), response, overHttp);
  const missing = overHttp.headers['x-tribune-missing-permission'];
  if (missing && NAMES_MISSING.test(read.name) && !response.body.includes(JSON.stringify(missing)))
    report.add(read.name, 'it does not name the missing permission', who(cell), response, overHttp);
}

/** Sends every read of gRPC, xDS and Consul's RPC about a tenant, with every token to every agent. */
export async function checkOtherReads(world: World, report: Report, tenant: Tenant): Promise<void> {
  const reads = OTHER_READS.filter(({ name, isConsulRpc }) => isSelected(name) && (!isConsulRpc || tenant === DEFAULT));
  await inClients(reads, async (read, http) => {
    const subject = world.of(read.like ? tenantFor(read.like.route, tenant) : tenant).web;
    const revision = await world.revision();
    let whole: Response | undefined;
    for (const caller of world.callersIn(tenant)) {
      const cell = {
        operation: read.name,
        needs: read.needs,
        subject,
        caller: isKnownTo(read, caller) ? caller : { ...caller, grants: [] },
      };
      const response = await compareAgents(world, report, read, cell, revision);
      whole ??= response;
      if (caller === management && response.status !== 200)
        report.add(read.name, 'it fails for the management token', who(cell), response);
      checkPermissions(report, world.secrets, cell, response, whole);
      if (read.like && isKnownTo(read, caller)) await compareWithHttp(world, report, http, read, cell, response);
    }
  });
}

/** Consul's RPC rejects the tokens of other tenants. */
const isKnownTo = ({ isConsulRpc }: OtherRead, { tenant }: Caller): boolean => !isConsulRpc || tenant === DEFAULT;
