import type { BoundUpstream, CommonState } from '@tribune/mesh';
import { listener } from '../listener/listener';
import { upstreamFilter } from '../listener/upstream-filter';
import { ownResource, type Message } from '../message';

/** Where the own service reaches an upstream. */
export function outboundListener(upstream: BoundUpstream, state: CommonState): Message {
  const { id, binding, settings, chain } = upstream;
  // As for clusters, what a user wrote counts only without a discovery chain.
  if (settings.EnvoyListenerJSON && chain.isDefault) return ownResource(settings.EnvoyListenerJSON);
  return listener({
    name: id,
    binding: 'port' in binding ? { ...binding, address: binding.address || state.hosts.loopback } : binding,
    direction: 'OUTBOUND',
    accessLogs: state.accessLogs,
    balance: settings.BalanceOutboundConnections,
    filterChains: [{ filters: [upstreamFilter(upstream, state)] }],
  });
}
