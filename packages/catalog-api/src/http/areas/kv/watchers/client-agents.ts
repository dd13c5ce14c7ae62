import { partitionOfMember, partitionPool, segmentsOf, type Member } from '@tribune/model';
import type { MembershipApi } from '@tribune/protocol';
import { DEFAULT_NAME, tenantOf, type StoredName } from '@tribune/tenancy';
import type { WatcherReport } from '../../../../core/watch/key-watchers';
import { watchersIn } from './watcher-text';

/** The name of the gossip query; its payload is a key. */
export const WATCHERS_QUERY = 'tribune:key-watchers';

/** News reaches a thousand agents in about a second. Milliseconds. */
const LIMIT_MS = 3_000;

/**
 * Client agents answer blocking queries and watches from their own copy of the state. Servers reach them
 * only through gossip. Undefined in the place of those that do not answer.
 */
export async function askClientAgents(
  membership: Pick<MembershipApi, 'members' | 'query'>,
  key: StoredName,
): Promise<readonly (WatcherReport | undefined)[]> {
  const members = await membership.members('lan');
  // The agents of other partitions must not learn the key.
  const partitions = [DEFAULT_NAME, tenantOf(key).partition];
  const agents = members.filter(
    (one) => one.tags.role === 'node' && one.status === 'alive' && partitions.includes(partitionOfMember(one)),
  );
  const pools = [...new Set(agents.map(poolOf))];
  const answers = await Promise.all(pools.map((pool) => askSegment(membership, pool, key)));
  return agents.map((agent) => {
    const answer = answers[pools.indexOf(poolOf(agent))]!.get(agent.name);
    const report = answer && watchersIn(Buffer.from(answer).toString(), agent.name);
    return report && { ...report, rows: report.rows.map((row) => ({ ...row, partition: partitionOfMember(agent) })) };
  });
}

function poolOf(agent: Member): string {
  const partition = partitionOfMember(agent);
  return partition === DEFAULT_NAME ? segmentsOf(agent)[0]! : partitionPool(partition);
}

async function askSegment(
  membership: Pick<MembershipApi, 'query'>,
  segment: string,
  key: string,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const question = { name: WATCHERS_QUERY, payload: Buffer.from(key), nodes: [], tags: { role: '^node$' } };
  const outcome = await membership.query('lan', { ...question, relayFactor: 0, timeoutMs: LIMIT_MS, segment });
  // The key is too long for a query.
  return outcome.ok ? outcome.responses : new Map();
}
