import { create, registration } from '../fixture/objects';
import type { Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HttpConnections } from '../transports/http';
import type { Response } from '../transports/messages';
import { inClients } from './clients';
import { creations } from './creations';
import { isEntitled } from './permissions';
import type { Report } from './report';

const SESSION = 'PUT /v1/session/create';
const LONG = 'x'.repeat(100);

/** A namespace above its byte quota stores no new object and no larger one on any path, and its team cannot shed the quota. */
export async function checkQuota(world: World, report: Report, tenant: Tenant): Promise<void> {
  const { cluster } = world;
  const { team, web } = world.of(tenant);
  const line = `/v1/namespace/${tenant.namespace}`;
  const http = new HttpConnections();
  const all = await creations(world, http, tenant);
  const { name } = await create(world.newSubject(tenant, cluster.client), ['node', 'service']);
  const owner = await web.manage('PUT /v1/acl/token', { Policies: [{ Name: 'namespace-management' }] });
  const expectRefusal = (operation: string, response: Response, isDone = false): void => {
    if (isDone || !response.body.includes('quota exceeded'))
      report.add(operation, "it escapes the namespace's byte quota", team.name, response);
  };
  await web.manage(`PUT ${line}`, { Quota: { Bytes: 1 } });
  await inClients(
    // A full namespace can still take its locks, so small sessions have some room beyond the quota.
    all.filter((one) => isEntitled({ ...one, caller: team }) && !one.operation.endsWith(SESSION)),
    async ({ operation, send, isDone }) => expectRefusal(operation, await send(team), await isDone()),
  );
  const larger = {
    'a changed registration': registration(name, { Service: name, Tags: Array(50).fill(LONG) }),
    'a further check': registration(name, undefined, { Name: 'more', ServiceID: name, Notes: LONG.repeat(100) }),
  };
  for (const [operation, body] of Object.entries(larger))
    expectRefusal(operation, await cluster.send('PUT /v1/catalog/register', body, cluster.client, team.token));
  const session = { Node: name, NodeChecks: [], Checks: [], Name: LONG.repeat(20) };
  expectRefusal('a large session', await cluster.send(SESSION, session, cluster.client, team.token));
  const deletion = await cluster.send(`DELETE ${line}`, undefined, cluster.client, owner.SecretID);
  if (deletion.status === 403) await web.manage(`PUT ${line}`, { Quota: {} });
  else report.add('DELETE /v1/namespace/{name}', 'a team can shed its quota', team.name, deletion);
  http.close();
}
