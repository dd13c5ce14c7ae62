import { isHttpLike } from '@tribune/config-entry';
import type { CommonState, Upstream } from '@tribune/mesh';
import { peerStatisticsName, statisticsName } from '@tribune/model';
import { clusterName } from '../cluster/chain-clusters';
import { functionCalls } from '../extensions/aws-lambda';
import type { Message } from '../message';
import { httpConnectionManager, inlineRoutes, routesByName } from './http-connection-manager';
import { tcpProxy } from './tcp-proxy';

/** Whether Envoy asks for the routes of an upstream. Others stand inside of the listener. */
export const hasRoutes = ({ chain }: Upstream): boolean => isHttpLike(chain.protocol) && !chain.isDefault;

/** In statistics, and of its virtual host. */
function nameOf({ id, chain, peer, isQuery }: Upstream): string {
  if (isQuery) return id;
  return peer ? peerStatisticsName(chain.service, peer) : statisticsName(chain.service, chain.datacenter);
}

/** Passes on what the own service sends to an upstream. */
export function upstreamFilter(upstream: Upstream, state: CommonState): Message {
  const { id, protocol, peer } = upstream;
  const name = nameOf(upstream);
  const statPrefix = `${peer ? 'upstream_peered' : 'upstream'}.${name}`;
  const { accessLogs, settings } = state;
  if (!isHttpLike(protocol)) return tcpProxy(statPrefix, onlyCluster(upstream), accessLogs);
  const routes = hasRoutes(upstream)
    ? routesByName(id, state)
    : inlineRoutes(id, name, { cluster: onlyCluster(upstream) });
  const calls = functionCalls(upstream.function);
  return httpConnectionManager({ statPrefix, protocol, routes, accessLogs, settings, ...calls });
}

/** Without routes, a chain starts with a resolver. */
export function onlyCluster(upstream: Upstream): string {
  const start = upstream.chain.nodes.get(upstream.chain.start)!;
  if (start.type !== 'resolver') throw new Error(`the chain of ${upstream.id} starts with a ${start.type}`);
  return clusterName(upstream, start.target);
}
