import { may, toRead, type Grant } from '@tribune/acl';
import type { Intention } from '@tribune/config-entry';

/** The permission for either side is enough. */
export const readsIntention = ({ authorizer }: Grant, { SourceName, DestinationName }: Intention): boolean =>
  [SourceName, DestinationName].some((name) => name !== '' && may(authorizer, toRead.intention(name)));
