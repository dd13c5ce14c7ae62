import { headersOf, type Caller } from '../fixture/callers';
import { create, registration } from '../fixture/objects';
import { asHeaders, type Naming, type Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HttpConnections } from '../transports/http';
import type { Agent, Response } from '../transports/messages';
import { checkNoLeak } from './permissions';
import type { Report } from './report';

/** An open stream, which is read until the last change arrives. */
interface Stream {
  readonly operation: string;
  readonly caller: Caller;
  read(): Promise<Response>;
}

const TOPICS_OF_ALL_NAMESPACES = ['services', 'nodes', 'events', 'kv:', 'node:web', 'node:pay'];

const WATCHES: Readonly<Record<string, object>> = {
  'tribune.kv.v1.KV/Watch': {},
  'tribune.catalog.v1.Catalog/Watch': { service: 'web' },
  'tribune.catalog.v1.Catalog/WatchServices': {},
};

let rounds = 0;

/** Opens each kind of stream, from now on and from an earlier revision. */
async function open(
  world: World,
  http: HttpConnections,
  agent: Agent,
  caller: Caller,
  naming: Naming,
  last: string,
): Promise<Stream[]> {
  const headers = { ...headersOf(caller), ...asHeaders(naming) };
  const isWide = naming.namespace === '*';
  const topics = [...TOPICS_OF_ALL_NAMESPACES, ...(isWide ? [] : ['service:web'])];
  const since = world.of(caller.tenant).web.ids.revision;
  const overHttp = ['', `&since=${since}`].map(async (query) => {
    const target = `/v1/watch?${topics.map((topic) => `topic=${topic}`).join('&')}${query}`;
    const read = await http.open(agent, { method: 'GET', target, headers, until: new RegExp(`web/${last}`) });
    return { operation: 'GET /v1/watch', caller, read };
  });
  const overGrpc = Object.entries(isWide ? {} : WATCHES).map(async ([operation, request]) => {
    const call = world.grpc.open(agent, operation, headers).write(request);
    let message = await call.next();
    const read = async (): Promise<Response> => {
      while (message && !JSON.stringify(message).includes(last)) message = await call.next();
      return call.finish();
    };
    return { operation, caller, read };
  });
  return Promise.all([...overHttp, ...overGrpc]);
}

/** Changes the objects of all tenants while the callers follow streams. Each stream must show the change in its own tenant. */
export async function checkStreams(
  world: World,
  report: Report,
  callers: readonly Caller[],
  tenants: readonly Tenant[],
): Promise<void> {
  const last = `last${rounds++}`;
  const http = new HttpConnections();
  const namings: readonly Naming[] = world.hasTenants ? [{}, { namespace: '*' }] : [{}];
  const opening = [world.cluster.leader, world.cluster.client].flatMap((agent) =>
    callers.flatMap((caller) => namings.map((naming) => open(world, http, agent, caller, naming, last))),
  );
  const streams = (await Promise.all(opening)).flat();
  const populations = tenants.map((tenant) => world.of(tenant));
  await Promise.all(populations.flatMap(({ web, pay }) => [create(web, ['update']), create(pay, ['update'])]));
  for (const { web } of populations) {
    for (const Service of ['web', `web-${last}`])
      await web.manage('PUT /v1/catalog/register', registration('web', { ID: `${Service}-${last}`, Service }));
    await web.manage(`PUT /v1/kv/web/${last}`, '');
  }
  for (const { operation, caller, read } of streams) {
    const response = await read();
    const cell = { operation, caller, subject: world.of(caller.tenant).web };
    checkNoLeak(report, world.secrets, cell, response);
    if (!response.body.includes(last))
      report.add(operation, 'the stream lacks a change that the token may read', caller.name, response);
  }
  http.close();
}
