import { randomUUID } from 'node:crypto';
import { sleep, systemClock } from '@tribune/platform';
import { WAIT_MAX_MS } from '@tribune/testkit';
import { management, type Caller } from '../fixture/callers';
import { DEFAULT } from '../fixture/tenants';
import type { World } from '../fixture/world';
import type { Sending } from '../operations/other-reads';
import { WAITING_READS, type OpenWait, type WaitingRead } from '../operations/waits';
import { HttpConnections } from '../transports/http';
import type { Agent } from '../transports/messages';
import { isAllSelected, isSelected, type Report } from './report';

export const REVOCATIONS = ['is deleted', 'loses its policies'] as const;
type Revocation = (typeof REVOCATIONS)[number];

/** These show that the generated list is not empty. */
const AT_LEAST = ['GET /v1/agent/connect/ca/leaf/{service}', 'GET /v1/agent/monitor', 'xDS of $-proxy'];

/** One token has this many waits, so that a busy machine opens the last one before the first has timed out. */
const READS_PER_TOKEN = 25;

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

/** Revokes a token during every wait and stream at an agent. Each wait must be refused, and each stream must end. */
export async function checkRevocation(world: World, report: Report, agent: Agent, how: Revocation): Promise<void> {
  const revoked = await createToken(world, how);
  await revoked.revoke();
  const sending: Sending = { world, agent, caller: revoked, subject: world.of(DEFAULT).web, naming: {} };
  const reads = WAITING_READS.filter(({ name, isConsulRpc }) => isSelected(name) && (agent.isServer || !isConsulRpc));
  const names: string[] = [];
  while (reads.length > 0) {
    const http = new HttpConnections();
    const caller = await createToken(world, how);
    await world.cluster.settle();
    const opened = await openRefused(reads.splice(0, READS_PER_TOKEN), sending, caller, http);
    names.push(...opened.map(([name]) => name));
    await revokeDuring(opened, world, report, caller).finally(() => http.close());
  }
  const expected = agent.isServer ? [...AT_LEAST, 'ConfigEntry.ResolveServiceConfig'] : AT_LEAST;
  if (isAllSelected) expect(names).toEqual(expect.arrayContaining(expected));
}

/** Opens for `caller` the waits and streams that are refused to a token after its revocation. */
async function openRefused(
  reads: readonly WaitingRead[],
  revoked: Sending,
  caller: Caller,
  http: HttpConnections,
): Promise<[string, OpenWait][]> {
  const opened: [string, OpenWait][] = [];
  for (const read of reads) {
    if ((await read.send(revoked, http)).status !== 403) continue;
    const wait = await read.open({ ...revoked, caller }, http);
    if (wait) opened.push([read.name, wait]);
  }
  return opened;
}

async function revokeDuring(
  opened: readonly [string, OpenWait][],
  { cluster }: World,
  report: Report,
  caller: RevocableToken,
): Promise<void> {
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
  await Promise.all(checks);
  await cluster.manage(`DELETE /v1/kv/web/${later}`);
}
