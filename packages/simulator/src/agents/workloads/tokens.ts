import type { TokenLife } from '../history';
import { accessorOf, applicationToken } from '../provision';
import { secretOf, TOKENS } from '../settings';
import { readByDns, readEverywhere } from './reads';
import type { Workload } from './workload';

const FIRST_SECRET = 1_000;
const FIRST_BRIEF_SECRET = 1_000_000;

/** Deletes a token, and records when that was acknowledged. Only then is it certain that the token is gone. */
async function revoke(workload: Workload, secret: string, life: TokenLife, query = ''): Promise<void> {
  life.deletionSentMs = workload.nowMs;
  const request = { method: 'DELETE', path: `/acl/token/${accessorOf(secret)}${query}`, token: TOKENS.operator };
  const { status } = await workload.http(workload.anyAgent(), request);
  if (status === 200) life.deletedMs = workload.nowMs;
}

/** Creates a token and deletes it after `meanwhile`. Right after both, it is used at every agent. */
function repeatTokens(workload: Workload, first: number, meanwhile: (secret: string) => Promise<void>): Promise<void> {
  let count = 0;
  return workload.repeat(1_000, async () => {
    const secret = secretOf(first + count++);
    const creationSentMs = workload.nowMs;
    const request = { method: 'PUT', path: '/acl/token', token: TOKENS.operator, body: applicationToken(secret) };
    if ((await workload.http(workload.anyAgent(), request)).status !== 200) return;
    const life = { creationSentMs, createdMs: workload.nowMs, deletionSentMs: Infinity, deletedMs: Infinity };
    workload.history.tokens.set(secret, life);
    await Promise.all([readEverywhere(workload, secret), meanwhile(secret)]);
    await revoke(workload, secret, life, '?ns=shop');
    await readEverywhere(workload, secret);
  });
}

/** Lets the applications use a token for a while, and go on trying after its deletion. */
export const rotateTokens = (workload: Workload): Promise<void> =>
  repeatTokens(workload, FIRST_SECRET, (secret) => {
    const { timeline, temporaryTokens } = workload;
    if (temporaryTokens.push(secret) > 2) temporaryTokens.shift();
    return timeline.sleep(timeline.between(3_000, 25_000));
  });

/** Uses tokens only once, as short jobs do. */
export const useBriefTokens = (workload: Workload): Promise<void> =>
  repeatTokens(workload, FIRST_BRIEF_SECRET, () => workload.timeline.sleep(500));

/** Deletes the token of DNS, and queries every agent three seconds later. */
export async function revokeDnsToken(workload: Workload): Promise<void> {
  const life = { creationSentMs: 0, createdMs: 0, deletionSentMs: Infinity, deletedMs: Infinity };
  workload.history.tokens.set(TOKENS.dns, life);
  await revoke(workload, TOKENS.dns, life);
  await workload.timeline.sleep(3_000);
  for (const agent of workload.cluster.agents) await readByDns(workload, agent);
}
