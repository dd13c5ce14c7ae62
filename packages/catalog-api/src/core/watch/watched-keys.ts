import type { Authorizer } from '@tribune/acl';
import { STAGED_KEY, type KvEntry } from '@tribune/model';
import { sharedKey } from '@tribune/pipeline/shared-key';
import { hasStaged, latestEntryIndex, type KeyReader, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { keyProjection, oneKeyProjection } from './projections/keys';
import type { Subject } from './subject';
import type { Watched, Watches } from './watches';

type WatchedKeys = Watched<Subject<KvEntry, StoredName>>;

/**
 * The entries below a prefix, to be watched by this client. All share them, unless some clients have other values. When that begins or ends, the
 * watch has to be opened again: see `TokenGuard`.
 */
export function watchedKeys(
  watches: Watches,
  prefix: StoredName,
  rules: Authorizer,
  reader: KeyReader,
  isExact = false,
): WatchedKeys | Promise<WatchedKeys> {
  const [name, project] = isExact ? [`kv-exact/${prefix}`, oneKeyProjection] : [`kv/${prefix}`, keyProjection];
  return hasStaged(watches.view.tables, prefix)
    ? watches.rows(sharedKey({ token: reader.accessor, origin: reader }, name), rules, (own) =>
        project(prefix, own, reader),
      )
    : watches.rows(name, rules, (own) => project(prefix, own));
}

/** The last time when the values of some clients have changed. */
export const stagedAt = (tables: ReadTables): number => latestEntryIndex(tables, [STAGED_KEY]);
