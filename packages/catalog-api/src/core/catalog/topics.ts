import type { Topic } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';

export const CATALOG = [{ kind: 'catalog' }] as const;

/** The entries of the gateways to a service are in its own topic, not in the catalog. */
export function instanceTopics(
  service: StoredName,
  { connect, isSorted }: { readonly connect: boolean; readonly isSorted: boolean },
): readonly Topic[] {
  const own = { kind: 'service', service } as const;
  if (!isSorted) return [own];
  return connect ? [...CATALOG, own] : CATALOG;
}
