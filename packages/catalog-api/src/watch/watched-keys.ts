import type { Authorizer } from '@tribune/acl';
import { STAGED_KEY } from '@tribune/model';
import { sharedKey } from '@tribune/pipeline/shared-key';
import { hasStaged, latestEntryIndex, type KeyReader, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { keyProjection } from './projections/keys';
import type { Watches } from './watches';

/**
 * The entries below a prefix, to be watched by this client. All share them, unless some clients have other values. When that begins or ends, the
 * watch has to be opened again: see `TokenGuard`.
 */
export const watchedKeys = (watches: Watches, prefix: StoredName, rules: Authorizer, reader: KeyReader) =>
  hasStaged(watches.view.tables, prefix)
    ? watches.rows(sharedKey({ token: reader.accessor, origin: reader }, `kv/${prefix}`), rules, (own) =>
        keyProjection(prefix, own, reader),
      )
    : watches.rows(`kv/${prefix}`, rules, (own) => keyProjection(prefix, own));

/** The last time when the values of some clients have changed. */
export const stagedAt = (tables: ReadTables): number => latestEntryIndex(tables, [STAGED_KEY]);
