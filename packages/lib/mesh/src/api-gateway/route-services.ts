import type { ApiGateway, BoundRoute, HttpRoute } from '@tribune/config-entry';
import type { StoredName } from '@tribune/tenancy';
import { gatewayLimits } from '../gateway/limits';
import { secretOf, type SecretSource } from '../gateway/listener-tls';
import type { UpstreamLimits } from '../upstream/upstream';

type Listener = NonNullable<ApiGateway['Listeners']>[number];
type Service = Pick<
  NonNullable<NonNullable<HttpRoute['Rules']>[number]['Services']>[number],
  'Name' | 'TLS' | 'Limits'
>;

/** A certificate for the hosts of some routes, which another server has. */
export interface HostSecret extends SecretSource {
  /** Empty for connections that are not HTTP. */
  readonly hosts: readonly string[];
}

interface RoutedService extends Service {
  readonly hosts: readonly string[];
}

/** The services behind a listener, as its routes name them. */
export const routedServices = (routes: readonly BoundRoute[]): readonly RoutedService[] =>
  routes.flatMap((route) => {
    const isHttp = 'Rules' in route;
    const services: readonly Service[] =
      (isHttp ? route.Rules?.flatMap(({ Services }) => Services ?? []) : route.Services) ?? [];
    const hosts = isHttp ? [...new Set(route.Hostnames)] : [];
    return services.map((one) => ({ ...one, hosts }));
  });

/** The certificates of single services. A host has that of the first service with one. */
export function hostSecrets(
  services: readonly RoutedService[],
  listener: Listener,
  gateway: ApiGateway,
): readonly HostSecret[] {
  const known = new Map<string, HostSecret>();
  const taken = new Set<string>();
  for (const service of services) {
    const secret = secretOf(service, listener, gateway);
    const hosts = service.hosts.filter((host) => !taken.has(host));
    // Without hosts, it would be for all.
    if (!secret || (hosts.length === 0 && service.hosts.length > 0)) continue;
    for (const host of hosts) taken.add(host);
    const key = JSON.stringify([secret.cluster, secret.name]);
    known.set(key, { ...secret, hosts: [...(known.get(key)?.hosts ?? []), ...hosts] });
  }
  return [...known.values()];
}

/** By service. What its route leaves open comes from the gateway. */
export function serviceLimits(
  services: readonly RoutedService[],
  { Defaults }: Pick<ApiGateway, 'Defaults'>,
): (service: StoredName) => UpstreamLimits | undefined {
  const byName = new Map(services.flatMap(({ Name, Limits }) => (Limits ? [[Name, Limits] as const] : [])));
  return (service) => {
    const own = byName.get(service) ?? null;
    return own || Defaults ? gatewayLimits(own, Defaults) : undefined;
  };
}
