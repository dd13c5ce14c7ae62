import { INSTANCE_IDS, type CatalogApi, type ReadOptions, type Topic } from '@tribune/protocol';
import { placeOf, type Question, type StoredAnswers } from '@tribune/replica';
import { serviceHealth } from '@tribune/state-store';
import { ADDRESSES, instancesOf, NODES, resultOfQuery, reviseInstances, reviseNodes, rowsOf } from './stored-lists';
import { StoredSource, type Asked } from './stored-source';

type Where = ReadOptions & { readonly datacenter?: string; readonly peer?: string; readonly samenessGroup?: string };

const placed = (topic: Topic, datacenter: string | undefined): Pick<Question, 'topics' | 'place' | 'subject'> =>
  datacenter ? { topics: [], place: placeOf(datacenter), subject: topic } : { topics: [topic] };

/** The catalog for a client agent's DNS. While no server responds, it gives the stored answers, and fails at once without one. */
export function storedCatalog(catalog: CatalogApi, token: () => string, stored: StoredAnswers | undefined): CatalogApi {
  if (!stored?.hasDiscovery) return catalog;
  const source = new StoredSource(stored, token);
  const ask = <T>(name: string, query: Where | undefined, read: () => Promise<T>, asked: Asked<T>): Promise<T> => {
    if (query?.consistency === 'linearizable') return read();
    const question = { ...asked.question, place: placeOf(query?.datacenter, query?.peer) };
    return source.ask([name, query], read, query?.samenessGroup ? {} : { ...asked, question });
  };
  const methods: Partial<CatalogApi> = {
    watch(service, options, signal) {
      const { connect = false, datacenter } = options;
      const topic = { kind: 'service', service } as const;
      return source.watch(options, signal, {
        name: JSON.stringify(['watch', service, connect, datacenter]),
        question: {
          ...placed(topic, datacenter),
          ...(connect ? { isOfProxies: true } : { listing: { topic } }),
          revise: reviseInstances,
        },
        itemsOf: (tables) => serviceHealth(tables, service, { connect }).value,
        open: (from, until) => catalog.watch(service, { ...options, ...from }, until),
        rowsOf,
        ...INSTANCE_IDS,
      });
    },
    watchNodes(options, signal) {
      const { node, datacenter } = options;
      if (node === undefined) return catalog.watchNodes(options, signal);
      return source.watch(options, signal, {
        name: JSON.stringify(['watchNodes', node, datacenter]),
        question: { ...placed({ kind: 'node', node }, datacenter), shows: 'nodes', revise: reviseNodes },
        itemsOf: ({ nodes }) => [nodes.get(node) ?? []].flat(),
        open: (from, until) => catalog.watchNodes({ ...options, ...from }, until),
        rowsOf: (item) => [item],
        idOf: (item) => item.node.toLowerCase(),
        idOfKey: (name) => name.toLowerCase(),
      });
    },
    // One stored answer serves all clients.
    executeQuery(query) {
      const { clientAddress: _, ...shared } = query;
      return ask('executeQuery', shared, () => catalog.executeQuery(query), resultOfQuery(query));
    },
    instances: (query) =>
      ask('instances', query, () => catalog.instances(query), query.address ? ADDRESSES : instancesOf(query)),
    listNodes: (query) => ask('listNodes', query, () => catalog.listNodes(query), NODES),
    listDatacenters: () => source.ask(['listDatacenters'], () => catalog.listDatacenters()),
    virtualAddress: (...name) => source.ask(['virtualAddress', name], () => catalog.virtualAddress(...name)),
  };
  return Object.assign(Object.create(catalog) as CatalogApi, methods);
}
