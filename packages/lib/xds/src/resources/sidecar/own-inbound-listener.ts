import type { Sidecar } from '@tribune/mesh';
import { isHttpLike } from '@tribune/config-entry';
import { connectionAuthorization, guardsPaths, requestAuthorization } from '../intentions/rules';
import { normalizing } from '../listener/request-normalization';
import { lowerCamelCase, ownResource, type Message } from '../message';
import { inboundTls } from '../tls';

/** A listener that a user wrote. Certificates and intentions hold for it as well. */
export function ownInboundListener(own: Message, state: Sidecar): Message {
  const given = ownResource(own);
  const chains = ((given.filterChains ?? []) as readonly Message[]).map(lowerCamelCase);
  const transportSocket = inboundTls(state);
  const withRequestRules = isHttpLike(state.protocol)
    ? chains.map((chain) => withRequestAuthorization(chain, state))
    : [undefined];
  // Where one chain sees no single requests, all decide about connections.
  const guarded = withRequestRules.every((chain) => chain !== undefined)
    ? withRequestRules
    : chains.map((chain) => ({ ...chain, filters: [connectionAuthorization(state), ...filtersOf(chain)] }));
  return { ...given, filterChains: guarded.map((chain) => ({ ...chain, transportSocket })) };
}

const MANAGERS = ['envoy.http_connection_manager', 'envoy.filters.network.http_connection_manager'];

const filtersOf = ({ filters }: Message): readonly Message[] => (filters ?? []) as readonly Message[];

/** Undefined without an HTTP connection manager. */
function withRequestAuthorization(chain: Message, state: Sidecar): Message | undefined {
  const filters = filtersOf(chain).map(lowerCamelCase);
  const place = filters.findIndex(({ name }) => MANAGERS.includes(String(name)));
  if (place < 0) return undefined;
  const manager = normalizing(lowerCamelCase(filters[place]!.typedConfig as Message), state, guardsPaths(state));
  const httpFilters = [...requestAuthorization(state), ...((manager.httpFilters ?? []) as readonly Message[])];
  return { ...chain, filters: filters.with(place, { ...filters[place], typedConfig: { ...manager, httpFilters } }) };
}
