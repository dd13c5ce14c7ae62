import { INSTANCE_IDS, type CatalogApi, type ReadOptions } from '@tribune/protocol';
import type { StoredAnswers } from '@tribune/replica';
import { serviceHealth } from '@tribune/state-store';
import { StoredSource } from './stored-source';

/** The catalog for a client agent's DNS. While no server responds, it gives the stored answers, and fails at once without one. */
export function storedCatalog(catalog: CatalogApi, token: () => string, stored: StoredAnswers | undefined): CatalogApi {
  if (!stored?.hasDiscovery) return catalog;
  const source = new StoredSource(stored, token);
  const ask = <T>(options: ReadOptions | undefined, key: readonly unknown[], read: () => Promise<T>): Promise<T> =>
    options?.consistency === 'linearizable' ? read() : source.ask(key, read);
  const methods: Partial<CatalogApi> = {
    watch(service, options, signal) {
      const { connect = false, datacenter } = options;
      return source.watch(options, signal, {
        name: JSON.stringify(['watch', service, connect, datacenter]),
        topic: datacenter ? undefined : { kind: 'service', service },
        itemsOf: (tables) => serviceHealth(tables, service, { connect }).value,
        open: (from, until) => catalog.watch(service, { ...options, ...from }, until),
        rowsOf: (item) => [item.node, item.service, ...item.checks],
        ...INSTANCE_IDS,
      });
    },
    watchNodes(options, signal) {
      const { node, datacenter } = options;
      if (node === undefined) return catalog.watchNodes(options, signal);
      return source.watch(options, signal, {
        name: JSON.stringify(['watchNodes', node, datacenter]),
        topic: datacenter ? undefined : { kind: 'node', node },
        itemsOf: ({ nodes }) => [nodes.get(node) ?? []].flat(),
        open: (from, until) => catalog.watchNodes({ ...options, ...from }, until),
        rowsOf: (item) => [item],
        idOf: (item) => item.node.toLowerCase(),
        idOfKey: (name) => name.toLowerCase(),
      });
    },
    // One stored answer serves all clients.
    executeQuery: (query) =>
      ask(query, ['executeQuery', { ...query, clientAddress: undefined }], () => catalog.executeQuery(query)),
    instances: (query) => ask(query, ['instances', query], () => catalog.instances(query)),
    listNodes: (options) => ask(options, ['listNodes', options], () => catalog.listNodes(options)),
    listDatacenters: () => source.ask(['listDatacenters'], () => catalog.listDatacenters()),
    virtualAddress: (...name) => source.ask(['virtualAddress', name], () => catalog.virtualAddress(...name)),
  };
  return Object.assign(Object.create(catalog) as CatalogApi, methods);
}
