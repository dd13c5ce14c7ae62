import { eventually } from '@tribune/testkit';
import { PoolMember } from './pool-member';

/** Agents that are started at the same time: more would only compete for CPU time. */
const STARTS_AT_ONCE = 8;

/** Starts `count` agents that all know each other. */
export async function startProcessPool(count: number, args: readonly string[]): Promise<PoolMember[]> {
  const first = await PoolMember.start('n0', args);
  const pool = [first];
  while (pool.length < count) {
    const names = Array.from({ length: Math.min(STARTS_AT_ONCE, count - pool.length) }, (_, i) => pool.length + i);
    const join = [`--join=${first.address}`];
    pool.push(...(await Promise.all(names.map((i) => PoolMember.start(`n${i}`, [...join, ...args])))));
  }
  await Promise.all(pool.map((agent) => seesAlive(agent, count)));
  return pool;
}

/** Waits until an agent reports this number of live members. */
export async function seesAlive({ membership }: PoolMember, count: number): Promise<void> {
  await eventually(`${count} live members`, async () => {
    const members = await membership.members('lan');
    return members.filter(({ status }) => status === 'alive').length === count;
  });
}

/** Calls back for every member that an agent reports as failed, until `signal` aborts. */
export async function watchFailures(
  { membership }: PoolMember,
  signal: AbortSignal,
  failed: (name: string) => void,
): Promise<void> {
  for await (const event of membership.watch(signal)) if (event.kind === 'failed') failed(event.member.name);
}
