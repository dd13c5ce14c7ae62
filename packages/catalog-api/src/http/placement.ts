/** These functions decode what a request says about who can answer it. The pipeline's stage `source` decides. */
import { asksForPast, asksForPeer, type KnownReach } from '@tribune/http-api';
import type { Operation } from '@tribune/pipeline';
import type { Query } from '@tribune/platform/http';
import { COMMAND_BYTES_MAX } from '@tribune/protocol';
import type { Call } from './call';

const DATACENTER_PARAMETERS: ReadonlySet<string> = new Set(['dc', 'datacenter']);

const needsServers = (reach: KnownReach, query: Query): boolean =>
  reach.answeredBy === 'servers' ||
  (query.size > 0 && (asksForPeer(reach, query) || reach.askedOfServers.some((name) => query.has(name))));

export const sharedIn = ({ shared, sharedPast }: KnownReach, query: Query): KnownReach['shared'] =>
  sharedPast && asksForPast(query) ? sharedPast : shared;

/** The primary datacenter writes what all share, also if another one was named and has forwarded the request. */
export function atPrimary(query: Query, reach: KnownReach, isForwarded: () => boolean): Query {
  const shared = query.size === 0 ? undefined : sharedIn(reach, query);
  return shared === undefined || (shared === 'access' && !isForwarded()) ? query : query.without(DATACENTER_PARAMETERS);
}

/** Returns what the description says, unless the request rules that out. */
export function atAgent(call: Call): Operation['atAgent'] {
  const { reach, isRead, headers, query } = call;
  if (reach.atAgent === undefined || needsServers(reach, query)) return undefined;
  if (isRead) return reach.atAgent;
  // A request that may read rows can be forwarded after its body has been read, which is too late for `Expect`.
  const mayRead = reach.atAgent !== 'proposal' || reach.parameters.includes('stale');
  if (mayRead && headers.expect !== undefined) return undefined;
  if (reach.atAgent !== 'proposal') return reach.atAgent;
  if (!isWithinOwnLimit(call)) return undefined;
  // The client of a stale transaction also reads during an outage.
  return mayRead && query.has('stale') ? 'withoutAcls' : 'proposal';
}

/** A server decides about other bodies, because its limit can be higher. A large one would also delay the agent's other writes. */
function isWithinOwnLimit({ headers, keyLimits }: Call): boolean {
  const { 'content-length': length = 0, 'transfer-encoding': encoding } = headers;
  return encoding === undefined && Number(length) <= Math.min(keyLimits.kvMaxValueSize, COMMAND_BYTES_MAX);
}
