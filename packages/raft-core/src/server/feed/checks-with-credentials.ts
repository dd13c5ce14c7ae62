import { withoutCredentials } from '@tribune/model';
import { BoundedMap } from '@tribune/platform';
import { topicSnapshot, type Delta, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

type Source = Pick<View, 'tables' | 'revision'>;

interface Found {
  readonly revision: number;
  readonly byService: BoundedMap<string, readonly Delta[]>;
}

const SERVICES_MAX = 4_096;
/** When a server is lost, thousands of agents ask another for the same services. */
const found = new WeakMap<Source, Found>();

/** Returns the checks in the topic of a service that only their writers may read whole. */
export function checksWithCredentials(view: Source, service: StoredName): readonly Delta[] {
  const { revision, tables } = view;
  if (!found.has(view) || found.get(view)!.revision !== revision)
    found.set(view, { revision, byService: new BoundedMap({ sizeMax: SERVICES_MAX }) });
  const { byService } = found.get(view)!;
  const known = byService.use(service);
  if (known) return known;
  const checks = [...topicSnapshot(tables, { kind: 'service', service })].filter(hasCredentials);
  byService.set(service, checks);
  return checks;
}

const hasCredentials = (delta: Delta): boolean =>
  delta.table === 'checks' && withoutCredentials(delta.row) !== delta.row;
