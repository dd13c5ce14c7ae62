import { hasIpv6, isNamed, type CommonState, type Endpoint } from '@tribune/mesh';
import { lbEndpoint } from '../endpoint/load-assignment';
import type { Message } from '../message';
import { Variants } from '../remembered';

const checked = new Variants<boolean>();

/** Endpoints that Envoy asks for have IP addresses only, so clusters with names contain them. */
export const hasNames = (endpoints: readonly Endpoint[]): boolean =>
  checked.of(endpoints, '', () => endpoints.some(isNamed));

export const byName = ({ hosts }: CommonState): Message => ({
  dnsLookupFamily: hasIpv6(hosts) ? 'ALL' : 'V4_ONLY',
});

/** Envoy resolves one name, or all with `strict_dns`. An unhealthy instance is used when there is no other. */
export function foundByName(
  clusterName: string,
  endpoints: readonly Endpoint[],
  state: CommonState,
  discoveryType = '',
): Message {
  const isStrict = discoveryType.toLowerCase() === 'strict_dns';
  const named = endpoints.filter(isNamed);
  const healthy = named.filter(({ isHealthy }) => isHealthy);
  const used = healthy.length > 0 ? healthy.slice(0, isStrict ? undefined : 1) : named.slice(-1);
  return {
    type: isStrict ? 'STRICT_DNS' : 'LOGICAL_DNS',
    ...byName(state),
    loadAssignment: { clusterName, endpoints: [{ lbEndpoints: used.map(lbEndpoint) }] },
  };
}
