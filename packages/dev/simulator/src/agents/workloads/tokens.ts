import type { TokenLife } from '../history';
import { accessorOf, applicationToken } from '../provision';
import { secretOf, TOKENS } from '../settings';
import { readByDns, readEverywhere } from './reads';
import { writeNext } from './subjects';
import { streamKey } from './subscriptions';
import type { Workload } from './workload';

const FIRST_SECRET = 1_000;
const FIRST_BRIEF_SECRET = 1_000_000;
const FIRST_STREAMING_SECRET = 2_000_000;

/** Deletes a token, and records when that was acknowledged. Only then is it certain that the token is gone. */
async function revoke(workload: Workload, secret: string, life: TokenLife, query = ''): Promise<void> {
  life.deletionSentMs = workload.nowMs;
  const request = { method: 'DELETE', path: `/acl/token/${accessorOf(secret)}${query}`, token: TOKENS.operator };
  const { status } = await workload.http(workload.anyAgent(), request);
  if (status === 200) life.deletedMs = workload.nowMs;
}

/** Uses a token, and calls `end` to delete it. */
type Use = (secret: string, end: () => Promise<void>) => Promise<unknown>;

/** Creates one token after another, with pauses of this mean. */
function repeatTokens(workload: Workload, first: number, pauseMs: number, use: Use): Promise<void> {
  let count = 0;
  return workload.repeat(pauseMs, async () => {
    const secret = secretOf(first + count++);
    const creationSentMs = workload.nowMs;
    const request = {
      method: 'PUT',
      path: '/acl/token',
      token: TOKENS.operator,
      body: applicationToken(secret, workload.cluster.namespace),
    };
    if ((await workload.http(workload.anyAgent(), request)).status !== 200) return;
    const life = { creationSentMs, createdMs: workload.nowMs, deletionSentMs: Infinity, deletedMs: Infinity };
    workload.history.tokens.set(secret, life);
    await use(secret, () => revoke(workload, secret, life, '?ns=shop'));
  });
}

/** Deletes the token after `meanwhile`. Right after its creation and its deletion, it is used at every agent. */
const everywhere =
  (workload: Workload, meanwhile: (secret: string) => Promise<void>): Use =>
  async (secret, end) => {
    await Promise.all([readEverywhere(workload, secret), meanwhile(secret)]);
    await end();
    await readEverywhere(workload, secret);
  };

/** Lets the applications use a token for a while, and go on trying after its deletion. */
export function rotateTokens(workload: Workload): Promise<void> {
  const { timeline, temporaryTokens } = workload;
  const lend = (secret: string): Promise<void> => {
    if (temporaryTokens.push(secret) > 2) temporaryTokens.shift();
    return timeline.sleep(timeline.between(3_000, 25_000));
  };
  return repeatTokens(workload, FIRST_SECRET, 1_000, everywhere(workload, lend));
}

/** Uses tokens only once, as short jobs do. */
export function useBriefTokens(workload: Workload): Promise<void> {
  const use = everywhere(workload, () => workload.timeline.sleep(500));
  return repeatTokens(workload, FIRST_BRIEF_SECRET, 1_500, use);
}

/** Deletes tokens between two writes of the key that their streams follow. A server that lags applies all three at once. */
export const revokeAmidWrites = (workload: Workload): Promise<void> =>
  repeatTokens(workload, FIRST_STREAMING_SECRET, 2_000, async (secret, end) => {
    const streams = workload.cluster.servers.map((server) => streamKey(workload, server, secret));
    await workload.timeline.sleep(2_000);
    await writeNext(workload, 'key');
    await end();
    await Promise.all([writeNext(workload, 'key'), ...streams]);
  });

/** Deletes the token of DNS, and queries every agent three seconds later. */
export async function revokeDnsToken(workload: Workload): Promise<void> {
  const life = { creationSentMs: 0, createdMs: 0, deletionSentMs: Infinity, deletedMs: Infinity };
  workload.history.tokens.set(TOKENS.dns, life);
  await revoke(workload, TOKENS.dns, life);
  await workload.timeline.sleep(3_000);
  for (const agent of workload.cluster.agents) await readByDns(workload, agent);
}
