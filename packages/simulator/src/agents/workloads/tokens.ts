import type { TokenLife } from '../history';
import { accessorOf, applicationToken } from '../provision';
import { secretOf, TOKENS } from '../settings';
import { readByDns } from './reads';
import type { Workload } from './workload';

const FIRST_SECRET = 1_000;

/** Deletes a token, and records when that was acknowledged. Only then is it certain that the token is gone. */
async function revoke(workload: Workload, secret: string, life: TokenLife, query = ''): Promise<void> {
  life.deletionSentMs = workload.nowMs;
  const request = { method: 'DELETE', path: `/acl/token/${accessorOf(secret)}${query}`, token: TOKENS.operator };
  const { status } = await workload.http(workload.anyAgent(), request);
  if (status === 200) life.deletedMs = workload.nowMs;
}

/** Creates a token, lets the applications use it, deletes it, and lets them go on trying. */
export function rotateTokens(workload: Workload): Promise<void> {
  const { timeline, history, temporaryTokens } = workload;
  let count = 0;
  return workload.repeat(500, async () => {
    const secret = secretOf(FIRST_SECRET + count++);
    const creationSentMs = workload.nowMs;
    const request = { method: 'PUT', path: '/acl/token', token: TOKENS.operator, body: applicationToken(secret) };
    if ((await workload.http(workload.anyAgent(), request)).status !== 200) return;
    const life = { creationSentMs, createdMs: workload.nowMs, deletionSentMs: Infinity, deletedMs: Infinity };
    history.tokens.set(secret, life);
    if (temporaryTokens.push(secret) > 2) temporaryTokens.shift();
    await timeline.sleep(timeline.between(3_000, 25_000));
    await revoke(workload, secret, life, '?ns=shop');
  });
}

/** Deletes the token of DNS, and queries every agent three seconds later. */
export async function revokeDnsToken(workload: Workload): Promise<void> {
  const life = { creationSentMs: 0, createdMs: 0, deletionSentMs: Infinity, deletedMs: Infinity };
  workload.history.tokens.set(TOKENS.dns, life);
  await revoke(workload, TOKENS.dns, life);
  await workload.timeline.sleep(3_000);
  for (const agent of workload.cluster.agents) await readByDns(workload, agent);
}
