import { DEFAULT_NAME, tenantOf, type StoredName } from '@tribune/tenancy';
import type { Sources } from '../sources';
import type { ListenerTls } from './listener-tls';

interface Encrypted {
  readonly tls: ListenerTls | undefined;
  readonly upstreams: readonly {
    readonly hosts: readonly string[];
    readonly chain: { readonly service: StoredName };
  }[];
}

const DEFAULT_HOST = /\.ingress\.(?:[a-z0-9-]+\.)?\*$/;

/** The names that DNS has for the services behind a gateway, and those that users have chosen. None without encryption. */
export function dnsNames(
  label: 'ingress' | 'api-gateway',
  listeners: readonly Encrypted[],
  { datacenter, dnsDomains = ['consul'] }: Pick<Sources, 'datacenter' | 'dnsDomains'>,
): readonly string[] {
  if (!listeners.some(({ tls }) => tls && !tls.secret)) return [];
  const chosen = listeners
    .flatMap(({ upstreams }) => upstreams.flatMap(({ hosts }) => hosts))
    .map((host) => host.replace(/:\d+$/, ''))
    .filter((host) => host !== '*' && !DEFAULT_HOST.test(host));
  const services = listeners.flatMap(({ upstreams }) => upstreams.map(({ chain }) => chain.service));
  const namespaces = new Set(services.map((service) => tenantOf(service).namespace));
  namespaces.delete(DEFAULT_NAME);
  const places = [
    '',
    `${datacenter}.`,
    ...[...namespaces].sort().flatMap((name) => [`${name}.${datacenter}.`, `${name}.ns.`]),
  ];
  const own = dnsDomains.flatMap((domain) => places.map((place) => `*.${label}.${place}${domain}`));
  return [...new Set([...own, ...chosen.sort()])];
}
