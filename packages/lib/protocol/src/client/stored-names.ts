import {
  DEFAULT_TENANT,
  inPartition,
  localName,
  NO_NAME,
  qualify,
  tenantOf,
  type Local,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import type { CatalogApi, CatalogRegistration, LocalCalls, ServiceSummary, Watch, WatchEvent } from '../api/catalog';
import { localCheckNames } from '../grpc/tenant-wire';

/**
 * Returns a catalog with stored names, for the other components. On the wire a request has local names, and its tenant is in the metadata.
 * `catalogIn` makes such requests. Its records have stored names already, because they carry their tenants.
 */
export function withStoredNames(catalogIn: (tenant: Tenant) => LocalCalls<CatalogApi>): CatalogApi {
  const of = (name: StoredName, tenant = DEFAULT_TENANT): LocalCalls<CatalogApi> =>
    catalogIn(name === '' ? tenant : tenantOf(name));
  return {
    register(registration) {
      const { node, service, checks = [] } = registration;
      const name = service?.service || checks.find(({ serviceId }) => serviceId !== '')?.serviceId || node.node;
      return of(name).register(localRegistration(registration));
    },
    deregister({ node, serviceId, checkId, ...rest }) {
      const tenant = { ...tenantOf(serviceId ?? checkId ?? NO_NAME), partition: tenantOf(node).partition };
      const ids = { serviceId: serviceId && localName(serviceId), checkId: checkId && localName(checkId) };
      return catalogIn(tenant).deregister({ ...rest, ...ids, node: localName(node) });
    },
    async listServices({ tenant = DEFAULT_TENANT, ...options } = {}) {
      const list = await catalogIn(tenant).listServices(options);
      const stored = ({ service, tags }: Local<ServiceSummary>) => ({ service: qualify(tenant, service), tags });
      return { ...list, value: list.value.map(stored) };
    },
    listNodes: ({ node, ...options } = {}) =>
      of(node ?? NO_NAME, options.tenant).listNodes({ ...options, node: node && localName(node) }),
    instances: (query) => of(query.service, query.tenant).instances({ ...query, service: localName(query.service) }),
    executeQuery: (execution) => of(NO_NAME, execution.tenant).executeQuery(execution),
    virtualAddress: (service, peer) => of(service).virtualAddress(localName(service), peer),
    listDatacenters: () => of(NO_NAME).listDatacenters(),
    watch: (service, options, signal) => of(service, options.tenant).watch(localName(service), options, signal),
    watchServices({ tenant = DEFAULT_TENANT, ...options }, signal) {
      const stored = (name: string): StoredName => qualify(tenant, name);
      return renamed(catalogIn(tenant).watchServices(options, signal), stored, stored);
    },
    watchNodes({ node, tenant = DEFAULT_TENANT, ...options }, signal) {
      const own = node ? tenantOf(node) : tenant;
      const events = catalogIn(own).watchNodes({ ...options, node: node && localName(node) }, signal);
      return renamed(
        events,
        (row) => row,
        (name) => inPartition(own.partition, name),
      );
    },
  };
}

const localRegistration = ({
  node,
  service,
  checks = [],
  ...rest
}: CatalogRegistration): Local<CatalogRegistration> => ({
  ...rest,
  node: { ...node, node: localName(node.node) },
  service: service && { ...service, id: localName(service.id), service: localName(service.service) },
  checks: checks.map((check) => ({ ...check, ...localCheckNames(check) })),
});

async function* renamed<Item>(
  events: Watch<WatchEvent<Item, StoredName>>,
  item: (given: Item) => Item,
  key: (given: string) => StoredName,
): Watch<WatchEvent<Item, StoredName>> {
  for await (const event of events) {
    if (event.kind === 'snapshot') yield { ...event, items: event.items.map(item) };
    else yield { ...event, upserts: event.upserts.map(item), removals: event.removals.map(key) };
  }
}
