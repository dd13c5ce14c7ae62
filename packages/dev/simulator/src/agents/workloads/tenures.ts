import type { Agent } from '../deployment';
import type { Tenure } from '../history';
import type { Workload } from './workload';

const TTL_MS = 15_000;
const LONG_TTL_MS = 120_000;
const RENEWAL_MS = 4_000;
const LOCK = '/kv/locks/leader';

/** Renews at any agent for a random time, and does `meanwhile` before each pause. Stops early once the tenure has ended. */
async function keep(workload: Workload, tenure: Tenure, path: string, meanwhile?: () => Promise<void>): Promise<void> {
  const { timeline, history } = workload;
  history.tenures.push(tenure);
  for (const endMs = workload.nowMs + timeline.between(5_000, 60_000); workload.nowMs < endMs;) {
    await meanwhile?.();
    await timeline.sleep(RENEWAL_MS);
    if (workload.ended.aborted) return;
    const sentMs = workload.nowMs;
    const { status } = await workload.http(workload.anyAgent(), { method: 'PUT', path });
    if (status === 200) tenure.validUntilMs = sentMs + TTL_MS;
    if (status === 404) return void (tenure.endedMs = workload.nowMs);
  }
}

/** Creates a session that depends on its TTL alone. */
async function createSession(workload: Workload, agent: Agent, ttlMs: number): Promise<Tenure | undefined> {
  const sentMs = workload.nowMs;
  const body = { TTL: `${ttlMs}ms`, LockDelay: '1ms', NodeChecks: [] };
  const { status, text } = await workload.http(agent, { method: 'PUT', path: '/session/create', body });
  if (status !== 200) return undefined;
  const { ID: holder } = JSON.parse(text) as { ID: string };
  return { kind: 'session', holder, node: agent.name, sentMs, validUntilMs: sentMs + ttlMs };
}

/** Creates a session that outlasts `meanwhile`, and sees afterwards whether it has. */
export async function holdSession(workload: Workload, agent: Agent, meanwhile: () => Promise<void>): Promise<void> {
  const tenure = await createSession(workload, agent, LONG_TTL_MS);
  await meanwhile();
  if (!tenure) return;
  workload.history.tenures.push(tenure);
  const { status } = await workload.http(workload.anyAgent(), {
    method: 'PUT',
    path: `/session/renew/${tenure.holder}`,
  });
  if (status === 404) tenure.endedMs = workload.nowMs;
  await workload.http(workload.anyAgent(), { method: 'PUT', path: `/session/destroy/${tenure.holder}` });
}

/** Creates a session, competes for the lock, and then destroys the session or lets it expire. */
export async function competeForLock(workload: Workload): Promise<void> {
  const tenure = await createSession(workload, workload.anyAgent(), TTL_MS);
  if (!tenure) return;
  const { holder } = tenure;
  await keep(workload, tenure, `/session/renew/${holder}`, async () => {
    if (tenure.lockedMs !== undefined) return;
    const { text: outcome } = await workload.http(workload.anyAgent(), {
      method: 'PUT',
      path: `${LOCK}?acquire=${holder}`,
    });
    if (outcome.trim() === 'true') tenure.lockedMs = workload.nowMs;
  });
  if (workload.timeline.random.next() < 0.3) return;
  tenure.unlockedMs = workload.nowMs;
  await workload.http(workload.anyAgent(), { method: 'PUT', path: `/session/destroy/${holder}` });
}

/** Registers an instance without an agent, renews its lease for a while, and lets it expire. */
export async function holdLease(workload: Workload): Promise<void> {
  const sentMs = workload.nowMs;
  const body = { Name: 'job', Port: 80, TTL: `${TTL_MS}ms` };
  const { status, text } = await workload.http(workload.anyAgent(), { method: 'PUT', path: '/lease/register', body });
  if (status !== 200) return;
  const { ID: holder, Lease } = JSON.parse(text) as { ID: string; Lease: string };
  await keep(
    workload,
    { kind: 'lease', holder, sentMs, validUntilMs: sentMs + TTL_MS },
    `/lease/renew/${holder}?lease=${Lease}`,
  );
}
