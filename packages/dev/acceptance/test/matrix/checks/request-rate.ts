import { BURST_S } from '@tribune/client-limits';
import { create, registration } from '../fixture/objects';
import type { Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HTTP_READS, type HttpRead } from '../operations/http-reads';
import { OTHER_READS } from '../operations/other-reads';
import type { Response } from '../transports/messages';
import { inClients } from './clients';
import type { HttpPath } from './http-paths';
import { sendRead } from './reads';
import { isSelected, type Report } from './report';

const SERVERS = 3;
const PATHS: readonly HttpPath[] = [{}, { framing: 'HTTP/2' }, { query: 'stale' }];

/** The reads of a namespace's data, which a server counts. Streams count only when they begin. */
const isCounted = ({ name, route: { reach }, needs, sample }: HttpRead): boolean =>
  isSelected(name) &&
  reach.answeredBy !== 'agent' &&
  reach.tenancy === 'namespace' &&
  !sample.until &&
  !name.includes('/v1/agent/') &&
  needs.some((need) => /^(key|service|session):/.test(need));

/**
 * Repeats a read until it is refused. Each server allows its burst and one read per second, so this returns the last response once
 * more have passed than that explains.
 */
async function escapeOf(send: () => Promise<Response>): Promise<Response | undefined> {
  const startMs = performance.now();
  for (let passed = 1; ; passed++) {
    const response = await send();
    if (response.status === 429) return undefined;
    if (passed > SERVERS * (BURST_S + (performance.now() - startMs) / 1_000)) return response;
  }
}

/** With a quota of one request per second, every read of a team is limited on every path, also if it was cached before. */
export async function checkRequestRate(world: World, report: Report, tenant: Tenant): Promise<void> {
  const { cluster } = world;
  const { team: caller, web: subject } = world.of(tenant);
  // A client agent keeps a copy of a node only if the token may read all of it.
  const alone = await create(world.newSubject(tenant, cluster.client), ['node', 'key', 'history', 'service']);
  const setRate = async (RequestsPerSecond: number): Promise<void> => {
    await subject.manage(`PUT /v1/namespace/${tenant.namespace}`, { Quota: { RequestsPerSecond } });
    await cluster.settle();
  };
  const check = async (operation: string, send: () => Promise<Response>): Promise<void> => {
    const escaped = await escapeOf(send);
    if (escaped) report.add(operation, "it escapes the namespace's request rate", caller.name, escaped);
  };
  const reads = HTTP_READS.filter(isCounted);
  await inClients(
    reads,
    async (read, http) => void (await sendRead(http, cluster.client, read, alone, caller, { namedBy: 'token' })),
  );
  await setRate(1);
  await inClients(reads, async (read, http) => {
    for (const agent of cluster.agents)
      for (const path of PATHS.filter(({ query }) => !query || read.route.parameters.includes(query)))
        for (const about of [subject, alone])
          await check(read.name, () => sendRead(http, agent, read, about, caller, { ...path, namedBy: 'token' }));
  });
  await inClients(
    OTHER_READS.filter(({ like, isConsulRpc }) => like && isCounted(like) && !isConsulRpc),
    async (read) => {
      for (const agent of cluster.agents)
        await check(read.name, () => read.send({ world, agent, caller, subject, naming: {} }));
    },
  );
  // Neither adds an object, but each costs the servers a write or a signature.
  let turn = 0;
  const send = (line: string, body?: object): Promise<Response> =>
    cluster.send(line, body, cluster.client, caller.token);
  await check('a changed registration', () =>
    send('PUT /v1/catalog/register', registration(alone.name, { Service: alone.name, Port: ++turn })),
  );
  await check('a certificate', () => send(`GET /v1/agent/connect/ca/leaf/${alone.name}-${++turn}`));
  await setRate(0);
}
