import type { Clock, Logger } from '@tribune/platform';
import type { CatalogApi } from '@tribune/protocol';
import { ANY_NAMESPACE, isInTenant, NO_NAME, type StoredName, type Tenant } from '@tribune/tenancy';
import { CatalogFetch } from '../../cache/catalog-fetch';
import type { ResolverContext } from '../context';

/** The catalog searches all instances for an address, so it is asked less often than for names. */
const LIMITS = { keepMs: 2000, entriesMax: 256 };

/**
 * Finds the service with an address, by a request to the catalog. Only reverse lookups need this; to answer them from memory, each
 * agent would need the whole catalog.
 */
export function serviceAddresses(
  catalog: CatalogApi,
  /** Returns undefined while tenants are off. Otherwise all namespaces of its partition are searched, and its own comes first. */
  ownTenant: () => Tenant | undefined,
  collaborators: { readonly clock: Clock; readonly logger: Logger },
): ResolverContext['serviceWithAddress'] {
  const ask = async (address: string): Promise<{ readonly value: StoredName | undefined }> => {
    const own = ownTenant();
    const tenant = own && { partition: own.partition, namespace: ANY_NAMESPACE };
    const { value } = await catalog.instances({ service: NO_NAME, address, tenant, consistency: 'stale' });
    const names = value.map(({ service }) => service.service);
    return { value: names.find((name) => own && isInTenant(own, name)) ?? names[0] };
  };
  const services = new CatalogFetch(ask, collaborators, LIMITS);
  return (address) => services.lookup(textOfAddress(address));
}

/** The way Go prints addresses: IPv6 with its longest run of zeros as `::` (RFC 5952). */
function textOfAddress(address: Uint8Array): string {
  if (address.length === 4) return address.join('.');
  const full = Array.from({ length: 8 }, (_, i) => ((address[2 * i]! << 8) | address[2 * i + 1]!).toString(16)).join(
    ':',
  );
  return new URL(`http://[${full}]`).hostname.slice(1, -1);
}
