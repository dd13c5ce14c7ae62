import { CHOSEN_ADDRESSES, VIRTUAL_ADDRESS } from '@tribune/model';
import { lowerCased, type StoredName } from '@tribune/tenancy';
import type { Configuration } from '../configuration';

/** The address that a service was given, and those that somebody has chosen for it. */
export function virtualAddresses(service: StoredName, configuration: Configuration): readonly string[] {
  const own = configuration.row(VIRTUAL_ADDRESS, lowerCased(service));
  if (!own) return [];
  // Chosen addresses are those of the service's own network, and can mean something else in another partition.
  const row = configuration.isOwn(service) ? configuration.row(CHOSEN_ADDRESSES, lowerCased(service)) : undefined;
  const chosen = row
    ? (JSON.parse(row.value) as { readonly addresses: readonly string[]; readonly since: number })
    : undefined;
  const address = JSON.parse(own.value) as string;
  // With another index it is a new service, and the chosen addresses are those of an earlier one.
  return chosen?.since === own.createIndex ? [address, ...chosen.addresses] : [address];
}
