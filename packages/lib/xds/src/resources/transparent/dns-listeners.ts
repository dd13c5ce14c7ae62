import type { Sidecar } from '@tribune/mesh';
import { ipVersion, joinHostPort, splitHostPort } from '@tribune/platform';
import { extension, type Message } from '../message';
import { reachedByAddress } from './listener';

/** Where `consul-dataplane` asks. */
const HOST = '127.0.0.1';
const MESH_PORT = 8653;
const OTHERS_PORT = 8654;
/** The shortest that Envoy accepts: an address can pass to another service. */
const TTL = '30s';

const RESOLVER = 'envoy.extensions.network.dns_resolver.cares.v3.CaresDnsResolverConfig';

/** The proxy answers DNS for the names of the mesh, and passes questions for others on, also while no server can be reached. */
export function dnsListeners(state: Sidecar): readonly Message[] {
  const virtualDomains = domains(state);
  const resolvers = state.transparent!.recursors.flatMap((recursor) => {
    const address = splitHostPort(recursor);
    // Envoy takes only addresses here, and a recursor can be given by name.
    return address && ipVersion(address.host) ? [udpAddress(address.host, address.port)] : [];
  });
  return [
    ...(virtualDomains.length > 0 ? [listener('virtual_dns', MESH_PORT, { virtualDomains })] : []),
    ...(resolvers.length > 0 ? [listener('egress_dns', OTHERS_PORT, {}, resolvers)] : []),
  ];
}

function domains(state: Sidecar): readonly Message[] {
  const addresses = new Map(reachedByAddress(state).flatMap((one) => one.names.map((name) => [name, one.addresses])));
  return [...addresses]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, address]) => ({
      name,
      endpoint: { addressList: { address: [...new Set(address)].sort() } },
      answerTtl: TTL,
    }));
}

const listener = (name: string, port: number, inlineDnsTable: Message, resolvers?: readonly Message[]): Message => ({
  name: `${name}:${joinHostPort(HOST, port)}`,
  address: udpAddress(HOST, port),
  trafficDirection: 'OUTBOUND',
  udpListenerConfig: {},
  listenerFilters: [
    extension('envoy.filters.udp.dns_filter', 'envoy.extensions.filters.udp.dns_filter.v3.DnsFilterConfig', {
      statPrefix: `consul_${name}`,
      serverConfig: { inlineDnsTable },
      caseInsensitive: true,
      clientConfig: resolvers && {
        resolverTimeout: '2s',
        maxPendingLookups: 256,
        typedDnsResolverConfig: extension('envoy.network.dns_resolver.cares', RESOLVER, { resolvers }),
      },
    }),
  ],
});

const udpAddress = (address: string, portValue: number): Message => ({
  socketAddress: { protocol: 'UDP', address, portValue },
});
