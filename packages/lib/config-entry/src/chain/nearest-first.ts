import type { StoredName } from '@tribune/tenancy';
import type { Entries } from '../entries';
import { proxyDefaultsFor } from '../kinds/proxy-defaults';
import {
  isNearestFirst,
  serviceResolver,
  type PrioritizeByLocality,
  type ServiceResolver,
} from '../kinds/service-resolver';

/** The entry of the service decides, then that of all proxies. */
export const localityPriority = (
  service: StoredName,
  { PrioritizeByLocality: own }: ServiceResolver,
  entries: Entries,
): PrioritizeByLocality | null => own ?? proxyDefaultsFor(entries, service)?.PrioritizeByLocality ?? null;

/** Whether proxies use the instances of a service that are near them first. */
export const isNearestFirstFor = (service: StoredName, entries: Entries): boolean =>
  isNearestFirst(
    localityPriority(service, entries.get(serviceResolver, service) ?? serviceResolver.type.zero, entries),
  );
