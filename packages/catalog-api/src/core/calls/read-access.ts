import { ANONYMOUS_ACCESSOR, type Grant, type MissingPermission } from '@tribune/acl';
import type { ReadAccess } from '@tribune/pipeline';

/** For everybody, and the same for everybody. */
export const PUBLIC: ReadAccess = { isFiltered: false };

/** As in Consul, the anonymous token does not get that header. */
export const isToldOfHidden = ({ accessor }: Grant): boolean => accessor !== ANONYMOUS_ACCESSOR;

/** Returns the permission that a token lacks for the whole of a list. */
export type FindMissing = (grant: Grant) => MissingPermission;
