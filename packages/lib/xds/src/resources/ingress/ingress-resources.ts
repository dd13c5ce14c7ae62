import type { GatewayBinding, IngressGatewayState, IngressListener, IngressUpstream } from '@tribune/mesh';
import { isHttpLike } from '@tribune/config-entry';
import { listener } from '../listener/listener';
import { TLS_INSPECTOR } from '../listener/listener-filters';
import { upstreamFilter } from '../listener/upstream-filter';
import type { Message } from '../message';
import { together, type ResourceLists } from '../resource-lists';
import { validatesClusters, virtualHost } from '../route/chain-routes';
import { upstreamResources } from '../upstream-resources';
import { callersSecret } from '../secrets';
import { headerChanges } from '../route/headers';
import { listenerTls, secretTls } from './listener-tls';
import { domains, requestManager } from './request-manager';

export function ingressResources(state: IngressGatewayState): ResourceLists {
  const used = state.listeners.filter(({ upstreams }) => upstreams.length > 0);
  const upstreams = used.flatMap((one) => one.upstreams);
  const behind = together(upstreams.map((upstream) => upstreamResources(upstream, state)));
  return {
    ...behind,
    secrets: [...behind.secrets, callersSecret(state.identity, state)],
    listeners: state.bindings.flatMap((binding) =>
      used.map((one) =>
        isHttpLike(one.protocol) ? httpListener(one, binding, state) : tcpListener(one, binding, state),
      ),
    ),
    routes: used.filter(({ protocol }) => isHttpLike(protocol)).flatMap((one) => routes(one, state)),
  };
}

/** A listener for connections leads to one service. */
function tcpListener(
  { port, protocol, tls, upstreams }: IngressListener,
  { address }: GatewayBinding,
  state: IngressGatewayState,
): Message {
  const [upstream] = upstreams;
  const transportSocket = listenerTls(tls, protocol, state);
  return listener({
    name: upstream!.id,
    binding: { address, port },
    direction: 'OUTBOUND',
    accessLogs: state.accessLogs,
    filterChains: [{ filters: [upstreamFilter(upstream!, state)], transportSocket }],
  });
}

function httpListener(
  { port, protocol, tls, upstreams }: IngressListener,
  { address }: GatewayBinding,
  state: IngressGatewayState,
): Message {
  const filters = (name: string): readonly Message[] => [
    requestManager({ stats: name, routes: name }, protocol, state),
  ];
  const withSecret = upstreams.flatMap((upstream) =>
    upstream.secret
      ? {
          filterChainMatch: { serverNames: upstream.hosts },
          filters: filters(routeName(port, upstream)),
          transportSocket: secretTls(upstream.secret, protocol),
        }
      : [],
  );
  const transportSocket = listenerTls(tls, protocol, state);
  const others = withSecret.length < upstreams.length ? [{ filters: filters(String(port)), transportSocket }] : [];
  return {
    ...listener({
      name: protocol,
      binding: { address, port },
      direction: 'OUTBOUND',
      accessLogs: state.accessLogs,
      filterChains: [...withSecret, ...others],
    }),
    listenerFilters: withSecret.length > 0 ? [TLS_INSPECTOR] : undefined,
  };
}

/** Services with a certificate of their own have their own routes. */
const routeName = (port: number, { id, secret }: IngressUpstream): string => (secret ? `${port}_${id}` : String(port));

function routes({ port, upstreams }: IngressListener, state: IngressGatewayState): readonly Message[] {
  const byName = new Map<string, Message[]>();
  for (const upstream of upstreams) {
    const name = routeName(port, upstream);
    const host = { ...virtualHost(upstream, domains(upstream.hosts, port)), ...headerChanges(upstream.headers) };
    byName.set(name, [...(byName.get(name) ?? []), host]);
  }
  const validateClusters = validatesClusters(state);
  return [...byName].map(([name, virtualHosts]) => ({ name, virtualHosts, validateClusters }));
}
