import type { Query } from '@tribune/platform/http';
import type { StoredName } from '@tribune/tenancy';
import { EXPORT_KINDS } from '@tribune/config-entry/stored-entries';
import { latestEntryIndex } from '@tribune/state-store';
import { namingMissing, type Evaluate } from '../../answers/read-access';
import { mayImport, EXPORT_WATCHES, tablesWith, missingOf } from '../../../core/catalog/imports';

/** Makes a query about one service follow the exports, and name the permission that its token lacks. */
export const aboutService = (query: Query, service: StoredName, evaluate: Evaluate): Evaluate =>
  namingMissing(query, missingOf(service), importing(service, evaluate));

/** Makes a query about one service follow the exports to the partition of the token. */
export function importing(service: StoredName, evaluate: Evaluate): Evaluate {
  return (tables, grant) => {
    if (!mayImport(grant, service)) return evaluate(tables, grant);
    const found = evaluate(tablesWith(service, tables, grant), grant);
    const index = Math.max(found.index, latestEntryIndex(tables, EXPORT_KINDS));
    return { ...found, index, watch: [...found.watch, ...EXPORT_WATCHES] };
  };
}
