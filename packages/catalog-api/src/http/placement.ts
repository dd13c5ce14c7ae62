/** These functions decode what a request says about who can answer it. The pipeline's stage `forwarding` decides. */
import { asksForPast, asksForPeer, type KnownReach } from '@tribune/http-api';
import type { Operation } from '@tribune/pipeline';
import type { Query } from '@tribune/platform/http';
import { COMMAND_BYTES_MAX } from '@tribune/protocol';
import type { Call } from './call';

/** The handlers of these routes read nothing but the topics that they name in their query. */
const REPLICATED_READS: ReadonlySet<string> = new Set([
  '/v1/kv/',
  '/v1/health/service/',
  '/v1/health/connect/',
  '/v1/health/node/',
  '/v1/health/checks/',
  '/v1/health/state/',
  '/v1/catalog/service/',
  '/v1/catalog/connect/',
  '/v1/catalog/node/',
  '/v1/catalog/node-services/',
  '/v1/catalog/nodes',
  '/v1/catalog/services',
  '/v1/connect/ca/roots',
  '/v1/agent/connect/ca/roots',
]);

const DATACENTER_PARAMETERS: ReadonlySet<string> = new Set(['dc', 'datacenter']);

export const needsServers = (reach: KnownReach, query: Query): boolean =>
  reach.answeredBy === 'servers' ||
  (query.size > 0 && (asksForPeer(reach, query) || reach.askedOfServers.some((name) => query.has(name))));

export const sharedIn = ({ shared, sharedPast }: KnownReach, query: Query): KnownReach['shared'] =>
  sharedPast && asksForPast(query) ? sharedPast : shared;

/** The primary datacenter writes what all share, also if another one was named and has forwarded the request. */
export function atPrimary(query: Query, reach: KnownReach, isForwarded: () => boolean): Query {
  const shared = query.size === 0 ? undefined : sharedIn(reach, query);
  return shared === undefined || (shared === 'access' && !isForwarded()) ? query : query.without(DATACENTER_PARAMETERS);
}

export function atAgent(call: Call): Operation['atAgent'] {
  const { route, method } = call;
  if (call.needsServers) return undefined;
  if (method === 'GET') return REPLICATED_READS.has(route) ? 'replica' : undefined;
  if (route === '/v1/agent/connect/authorize') return mayForwardLate(call) ? 'replica' : undefined;
  if (route === '/v1/session/renew/') return 'proposal';
  const writesKeys = route === '/v1/kv/' || (route === '/v1/txn' && mayForwardLate(call));
  return writesKeys && isWithinOwnLimit(call) ? 'proposal' : undefined;
}

/** Such a request can be forwarded after its body has been read, which is too late for `Expect`. */
const mayForwardLate = ({ headers }: Call): boolean => headers.expect === undefined;

/** A server decides about other bodies, because its limit can be higher. A large one would also delay the agent's other writes. */
function isWithinOwnLimit({ headers, keyLimits }: Call): boolean {
  const { 'content-length': length = 0, 'transfer-encoding': encoding } = headers;
  return encoding === undefined && Number(length) <= Math.min(keyLimits.kvMaxValueSize, COMMAND_BYTES_MAX);
}
