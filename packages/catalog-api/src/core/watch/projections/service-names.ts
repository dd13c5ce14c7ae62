import { may, toRead, type Authorizer } from '@tribune/acl';
import { inTenant, listServices, type Delta } from '@tribune/state-store';
import { DEFAULT_TENANT, isInTenant, type StoredName } from '@tribune/tenancy';
import { PastRows } from '../past-rows';
import { visibleTo, type Projection } from './projection';

/** The names of a tenant's services that have instances. */
export const serviceNameProjection = (
  rules: Authorizer,
  tenant = DEFAULT_TENANT,
): Projection<StoredName, StoredName> => ({
  topics: [{ kind: 'catalog' }],
  watch: ['services'],
  bytesOf: (name) => name.length,
  items: (tables) => [...listServices(visibleTo(rules, inTenant(tables, tenant))).value.keys()],
  *changes(tables, revisions) {
    const rows = new PastRows(tables, revisions);
    // The name can have another letter case than that of other instances.
    const exists = (name: StoredName): boolean =>
      rows.someInstance(name, ({ service, node }) => service === name && may(rules, toRead.node(node)));
    for (const { revision, deltas } of revisions) {
      const names = [...new Set(deltas.flatMap(comingOrGoing))].filter(
        (name) => isInTenant(tenant, name) && may(rules, toRead.service(name)),
      );
      const before = names.map(exists);
      rows.apply(deltas);
      const after = names.map(exists);
      const upserts = names.filter((_, at) => after[at] && !before[at]);
      const removals = names.filter((_, at) => before[at] && !after[at]);
      if (upserts.length + removals.length > 0) yield { revision, upserts, removals };
    }
  },
});

/** Names that this change can have added or removed: none, if an instance only has other details. */
function comingOrGoing(delta: Delta): readonly StoredName[] {
  if (delta.table !== 'services') return [];
  const { service } = delta.row;
  const before = delta.op === 'put' ? delta.before?.service : undefined;
  if (before === service) return [];
  return before === undefined ? [service] : [before, service];
}
