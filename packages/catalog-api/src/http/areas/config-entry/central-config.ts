import { withCentralConfig, type Proxy } from '@tribune/config-entry';
import { entriesIndex, ENTRY_WATCHES, StoredEntries } from '@tribune/config-entry/stored-entries';
import { proxyDestination, type JsonObject, type ServiceInstance } from '@tribune/model';
import type { Indexed, NodeServices, ReadTables } from '@tribune/state-store';

/** `?merge-central-config`: proxies and gateways with the settings that configuration entries give them. */
export function mergeCentralConfig<T extends { readonly service: ServiceInstance }>(
  tables: ReadTables,
  { index, watch, value }: Indexed<readonly T[]>,
): Indexed<readonly T[]> {
  const entries = new StoredEntries(tables);
  return {
    index: Math.max(index, entriesIndex(tables)),
    watch: [...watch, ...ENTRY_WATCHES],
    value: value.map((row) => ({ ...row, service: withProxySettings(row.service, entries) })),
  };
}

/** The same for the services of one node. */
export function mergeOnNode(
  tables: ReadTables,
  found: Indexed<NodeServices | undefined>,
): Indexed<NodeServices | undefined> {
  if (!found.value) return found;
  const rows = found.value.services.map((service) => ({ service }));
  const { index, watch, value } = mergeCentralConfig(tables, { ...found, value: rows });
  return { index, watch, value: { ...found.value, services: value.map(({ service }) => service) } };
}

/** Proxies and gateways with the settings that their registration leaves open. Others stay the same object. */
export function withProxySettings<T extends Pick<ServiceInstance, 'kind' | 'service' | 'proxy'>>(
  instance: T,
  entries: StoredEntries,
): T {
  const { kind, service, proxy } = instance;
  if (kind === '') return instance;
  const registered = (proxy ?? {}) as Proxy;
  const name = kind === 'connect-proxy' ? proxyDestination(instance) : service;
  return { ...instance, proxy: withCentralConfig(name, registered, entries) as JsonObject };
}
