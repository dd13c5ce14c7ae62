import type { ResolverNode } from '@tribune/config-entry';
import type { Locality } from '@tribune/model';
import type { Endpoint } from '../endpoint/endpoint';
import type { Upstream } from './upstream';

export const regionsOf = (endpoints: readonly Pick<Endpoint, 'locality'>[]): readonly string[] => [
  ...new Set(endpoints.flatMap(({ locality }) => locality?.region || [])),
];

/**
 * The targets that a proxy at this place uses when the first one has no healthy instance. With the policy `order-by-locality`, those of
 * its own region come first, then those of the regions that the policy names, then the others.
 */
export function failoverOrder(
  { targets }: Pick<Upstream, 'targets'>,
  { failover, failoverPolicy }: ResolverNode,
  own: Locality | null,
): readonly string[] {
  if (failoverPolicy?.Mode !== 'order-by-locality') return failover;
  const regions = [own?.region ?? '', ...(failoverPolicy.Regions ?? [])];
  const placeOf = (id: string): number => {
    // What is in this datacenter is near.
    const found = targets.get(id)?.regions ?? regions.slice(0, 1);
    const place = regions.findIndex((region) => found.includes(region));
    return place < 0 ? regions.length : place;
  };
  return failover.toSorted((a, b) => placeOf(a) - placeOf(b));
}
