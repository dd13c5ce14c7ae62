import { isUsableIn } from '@tribune/config-entry';
import { displayName, type StoredName } from '@tribune/tenancy';
import type { Configuration } from '../configuration';

/** Whether a service is in the proxy's partition, or exported to it. */
export const isUsable = (service: StoredName, { entries, partition }: Configuration): boolean =>
  isUsableIn(entries, service, partition);

/** Says why a proxy gets nothing of a service. */
export const denialOf = (service: string): string =>
  `the token lacks service:read on ${JSON.stringify(displayName(service))}`;
