import { TribuneError } from '../errors';
import type { Listing } from '../transport/transport';
import type { Instance } from './instance';

/** The token can see no instance of the service, wherever it runs. */
export const seesNone = ({ missingPermission }: Listing<Instance>): boolean =>
  missingPermission?.endsWith('; all') ?? false;

/** Returns the error that names the missing permission, if that may be why the list is empty. */
export function denialOf(name: string, listing: Listing<Instance>): TribuneError | undefined {
  if (listing.rows.length > 0 || !(listing.isFiltered || listing.missingPermission)) return undefined;
  return new TribuneError('FORBIDDEN', `The token may read no instance of "${name}": it lacks ${lackOf(listing)}`);
}

function lackOf(listing: Listing<Instance>): string {
  const { missingPermission } = listing;
  if (!missingPermission) return 'service:read for it, or node:read for its nodes';
  if (missingPermission.startsWith('service:')) return 'service:read for it';
  return seesNone(listing) ? 'node:read' : 'node:read for some nodes';
}
