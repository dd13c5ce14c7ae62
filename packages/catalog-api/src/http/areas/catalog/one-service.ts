import { missingFor } from '@tribune/acl';
import type { Query } from '@tribune/platform/http';
import type { StoredName } from '@tribune/tenancy';
import { namingMissing, type Evaluate, type FindMissing } from '../../answers/read-access';
import { importing, mayImport } from '../../../core/catalog/imports';

/** A token that may import the service lacks nothing, because it sees all that is exported. */
export const missingOf =
  (service: StoredName): FindMissing =>
  (grant) =>
    mayImport(grant, service) ? undefined : missingFor.instances(grant.authorizer, service);

/** Makes a query about one service follow the exports, and name the permission that its token lacks. */
export const aboutService = (query: Query, service: StoredName, evaluate: Evaluate): Evaluate =>
  namingMissing(query, missingOf(service), importing(service, evaluate));
