import { qualifyLike, type StoredName } from '@tribune/tenancy';
import { ChainError } from '../chain/chain';
import { compileChain } from '../chain/compile';
import type { Entries } from '../entries';
import { isHttpLike } from '../settings/protocol';
import type { Finding } from './findings';
import { servicesOfRoute, type Route } from './services-of-route';

export const protocolOfRoute = (route: Route): 'http' | 'tcp' => ('Rules' in route ? 'http' : 'tcp');

/** Requests can be routed whatever version of HTTP carries them. */
export const isFor = (protocol: string, route: Route): boolean =>
  protocolOfRoute(route) === 'http' ? isHttpLike(protocol) : protocol === 'tcp';

const VALID: Finding = ['Accepted', 'True', 'Accepted', 'route is valid'];
const WITHOUT_SERVICES: Finding = [
  'Accepted',
  'False',
  'NoUpstreamServicesTargeted',
  'route must target at least one upstream service',
];
const unusable = (problem: string): Finding => ['Accepted', 'False', 'InvalidDiscoveryChain', problem];

/**
 * Whether the services of a route can serve it. As in Consul, the last one decides. Each namespace has a last one and any of them is
 * enough, so that the deletion of a namespace does not end the requests for the others.
 */
export function acceptanceOf(route: Route, entries: Entries): Finding {
  const lastOfTenants = new Map(servicesOfRoute(route).map((service) => [qualifyLike(service, ''), service]));
  const findings = [...lastOfTenants.values()].map((service) => acceptanceBy(service, route, entries));
  return findings.includes(VALID) ? VALID : (findings.at(-1) ?? WITHOUT_SERVICES);
}

function acceptanceBy(service: StoredName, route: Route, entries: Entries): Finding {
  try {
    // Where the chain is used does not matter here.
    const { protocol } = compileChain({ service, datacenter: 'dc1', trustDomain: 'consul.domain' }, entries);
    if (isFor(protocol, route)) return VALID;
    return unusable('route protocol does not match targeted service protocol');
  } catch (error) {
    if (error instanceof ChainError) return unusable(error.message);
    throw error;
  }
}

/** Whether a listener for `host` gets requests for the route. A route without host names takes all. */
export function hasHost(route: Route, host: string): boolean {
  if (!('Rules' in route) || !route.Hostnames?.length) return true;
  const isWildcard = host === '' || host.includes('*');
  const suffix = host.replace(/^\*/, '').replace(/^\./, '');
  return route.Hostnames.some((name) => (isWildcard ? name.endsWith(suffix) : name === suffix));
}
