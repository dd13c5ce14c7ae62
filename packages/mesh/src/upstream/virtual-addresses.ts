import { CHOSEN_ADDRESSES, VIRTUAL_ADDRESS } from '@tribune/model';
import type { Configuration } from '../configuration';

/** The address that a service was given, and those that somebody has chosen for it. */
export function virtualAddresses(service: string, configuration: Configuration): readonly string[] {
  const own = configuration.row(VIRTUAL_ADDRESS, service.toLowerCase());
  if (!own) return [];
  // Chosen addresses are those of the service's own network, and can mean something else in another partition.
  const row = configuration.isOwn(service) ? configuration.row(CHOSEN_ADDRESSES, service.toLowerCase()) : undefined;
  const chosen = row
    ? (JSON.parse(row.value) as { readonly addresses: readonly string[]; readonly since: number })
    : undefined;
  const address = JSON.parse(own.value) as string;
  // With another index it is a new service, and the chosen addresses are those of an earlier one.
  return chosen?.since === own.createIndex ? [address, ...chosen.addresses] : [address];
}
