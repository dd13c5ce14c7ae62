import { randomUUID } from 'node:crypto';
import { sleep, systemClock } from '@tribune/platform';
import { WAIT_MAX_MS } from '@tribune/testkit';
import { management, type Caller } from '../fixture/callers';
import { DEFAULT } from '../fixture/tenants';
import type { World } from '../fixture/world';
import type { Sending } from '../operations/other-reads';
import { WAITING_READS, type OpenWait } from '../operations/waits';
import { HttpConnections } from '../transports/http';
import type { Agent } from '../transports/messages';
import { isAllSelected, isSelected, type Report } from './report';

export const REVOCATIONS = ['is deleted', 'loses its policies'] as const;
type Revocation = (typeof REVOCATIONS)[number];

/** These show that the generated list is not empty. */
const AT_LEAST = ['GET /v1/agent/connect/ca/leaf/{service}', 'GET /v1/agent/monitor', 'xDS of $-proxy'];

interface RevocableToken extends Caller {
  revoke(): Promise<unknown>;
}

async function createToken({ cluster }: World, how: Revocation): Promise<RevocableToken> {
  const { AccessorID, SecretID } = await cluster.manage('PUT /v1/acl/token', {
    Policies: [{ Name: 'global-management' }],
  });
  const path = `/v1/acl/token/${AccessorID}`;
  const revoke = (): Promise<unknown> =>
    how === 'is deleted' ? cluster.manage(`DELETE ${path}`) : cluster.manage(`PUT ${path}`, { Policies: [] });
  return { ...management, name: `a token that ${how}`, token: SecretID, revoke };
}

/** Opens every wait and stream that a token cannot open any more after the revocation. */
async function openAll(sending: Sending, revoked: Caller, http: HttpConnections): Promise<[string, OpenWait][]> {
  const opened: [string, OpenWait][] = [];
  for (const read of WAITING_READS) {
    if (!isSelected(read.name) || (read.isConsulRpc && sending.agent === sending.world.cluster.client)) continue;
    if ((await read.send({ ...sending, caller: revoked }, http)).status !== 403) continue;
    const wait = await read.open(sending, http);
    if (wait) opened.push([read.name, wait]);
  }
  return opened;
}

/** Revokes a token during all its waits and streams at an agent. Each wait must be refused, and each stream must end. */
export async function checkRevocation(world: World, report: Report, agent: Agent, how: Revocation): Promise<void> {
  const { cluster } = world;
  const http = new HttpConnections();
  const [caller, revoked] = [await createToken(world, how), await createToken(world, how)];
  await revoked.revoke();
  await cluster.settle();
  const opened = await openAll({ world, agent, caller, subject: world.of(DEFAULT).web, naming: {} }, revoked, http);
  const expected = agent.isServer ? [...AT_LEAST, 'ConfigEntry.ResolveServiceConfig'] : AT_LEAST;
  if (isAllSelected) expect(opened.map(([name]) => name)).toEqual(expect.arrayContaining(expected));
  const later = randomUUID();
  const overdue = sleep(systemClock, WAIT_MAX_MS);
  let isRevoked = false;
  const checks = opened.map(async ([name, { isStream, ended }]) => {
    const response = await Promise.race([ended, overdue]);
    if (!response) return report.add(name, 'it outlasted its token', caller.name);
    const add = (problem: string): void => report.add(name, problem, caller.name, response);
    if (!isRevoked) add('it ended before the revocation');
    else if (isStream ? response.body.startsWith('DEADLINE_EXCEEDED') : response.status !== 403)
      add('it outlasted its token');
    else if (response.bytes.includes(later)) add('it showed a later write');
  });
  await cluster.settle();
  isRevoked = true;
  await caller.revoke();
  await cluster.manage(`PUT /v1/kv/web/${later}`, '');
  await Promise.all(checks).finally(() => http.close());
  await cluster.manage(`DELETE /v1/kv/web/${later}`);
}
