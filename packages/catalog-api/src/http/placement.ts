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

/**
 * Without ACLs, a client agent also handles these, so that they work during an outage and count for no rate limit. The CA's
 * configuration is an exception, because its handler asks a server.
 */
const READS_WITHOUT_ACLS: ReadonlySet<string> = new Set([
  '/v1/catalog/gateway-services/',
  '/v1/catalog/overrides/',
  '/v1/config/',
  '/v1/connect/ca/configuration',
  '/v1/connect/intentions',
  '/v1/connect/intentions/',
  '/v1/connect/intentions/check',
  '/v1/connect/intentions/exact',
  '/v1/connect/intentions/match',
  '/v1/connect/rejections',
  '/v1/coordinate/node/',
  '/v1/coordinate/nodes',
  '/v1/discovery-chain/',
  '/v1/exported-services',
  '/v1/health/ingress/',
  '/v1/imported-services',
  '/v1/internal/federation-state/',
  '/v1/internal/federation-states',
  '/v1/internal/federation-states/mesh-gateways',
  '/v1/internal/ui/catalog-overview',
  '/v1/internal/ui/exported-services',
  '/v1/internal/ui/gateway-intentions/',
  '/v1/internal/ui/gateway-services-nodes/',
  '/v1/internal/ui/mesh-calls',
  '/v1/internal/ui/node/',
  '/v1/internal/ui/nodes',
  '/v1/internal/ui/service-topology/',
  '/v1/internal/ui/services',
  '/v1/key-change/nodes/',
  '/v1/key-changes',
  '/v1/key-rules/',
  '/v1/operator/autopilot/configuration',
  '/v1/operator/feature/',
  '/v1/operator/features',
  '/v1/operator/segment',
  '/v1/operator/usage',
  '/v1/query',
  '/v1/query/',
  '/v1/session/info/',
  '/v1/session/list',
  '/v1/session/node/',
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
  if (method === 'GET' && REPLICATED_READS.has(route)) return 'replica';
  if (method === 'GET') return READS_WITHOUT_ACLS.has(route) ? 'withoutAcls' : undefined;
  if (route === '/v1/discovery-chain/') return mayForwardLate(call) ? 'withoutAcls' : undefined;
  if (route === '/v1/agent/connect/authorize') return mayForwardLate(call) ? 'replica' : undefined;
  if (route === '/v1/session/renew/') return 'proposal';
  const writesKeys = route === '/v1/kv/' || (route === '/v1/txn' && mayForwardLate(call));
  if (!writesKeys || !isWithinOwnLimit(call)) return undefined;
  // The client of a stale transaction also reads during an outage.
  return route === '/v1/txn' && call.query.has('stale') ? 'withoutAcls' : 'proposal';
}

/** Such a request can be forwarded after its body has been read, which is too late for `Expect`. */
const mayForwardLate = ({ headers }: Call): boolean => headers.expect === undefined;

/** A server decides about other bodies, because its limit can be higher. A large one would also delay the agent's other writes. */
function isWithinOwnLimit({ headers, keyLimits }: Call): boolean {
  const { 'content-length': length = 0, 'transfer-encoding': encoding } = headers;
  return encoding === undefined && Number(length) <= Math.min(keyLimits.kvMaxValueSize, COMMAND_BYTES_MAX);
}
