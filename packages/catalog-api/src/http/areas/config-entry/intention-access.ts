import { lacksAmong, may, toRead, type Grant, type Lack } from '@tribune/acl';
import type { Intention } from '@tribune/config-entry';

/** The permission for either side is enough. */
export const readsIntention = ({ authorizer }: Grant, { SourceName, DestinationName }: Intention): boolean =>
  [SourceName, DestinationName].some((name) => name !== '' && may(authorizer, toRead.intention(name)));

/** It names the destination, to which an intention belongs. */
export function lacksForIntentions(grant: Grant, intentions: readonly Intention[]): readonly Lack[] {
  const hidden = intentions.values().filter((one) => !readsIntention(grant, one));
  const needed = hidden.map(({ DestinationName }) => toRead.intention(DestinationName));
  return lacksAmong(grant.authorizer, needed);
}
