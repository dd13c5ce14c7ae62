import type { RequestCategory } from '@tribune/config-entry';
import type { CatalogApi, KvApi, Watch } from '@tribune/protocol';
import { isReadOnlyTxn } from '@tribune/state-store';

/** Counts a read for the limits of its client and its namespace. Rejects if one of them is exceeded. */
export type CountRead = (category: RequestCategory) => Promise<void>;

/** The same catalog, where reads count as those over HTTP do. Writes are counted where all interfaces bring them. */
export function limitedCatalog(catalog: CatalogApi, count: CountRead): CatalogApi {
  const { read, watch } = counting(count);
  return {
    register: (...given) => catalog.register(...given),
    deregister: (...given) => catalog.deregister(...given),
    listServices: (...given) => read('Catalog', () => catalog.listServices(...given)),
    listNodes: (...given) => read('Catalog', () => catalog.listNodes(...given)),
    listDatacenters: () => read('Catalog', () => catalog.listDatacenters()),
    virtualAddress: (...given) => read('Catalog', () => catalog.virtualAddress(...given)),
    instances: (...given) => read('Health', () => catalog.instances(...given)),
    executeQuery: (...given) => read('PreparedQuery', () => catalog.executeQuery(...given)),
    watch: (...given) => watch(() => catalog.watch(...given)),
    watchServices: (...given) => watch(() => catalog.watchServices(...given)),
    watchNodes: (...given) => watch(() => catalog.watchNodes(...given)),
  };
}

/** The same for keys. */
export function limitedKv(kv: KvApi, count: CountRead): KvApi {
  const { read, watch } = counting(count);
  return {
    put: (...given) => kv.put(...given),
    delete: (...given) => kv.delete(...given),
    get: (...given) => read('KV', () => kv.get(...given)),
    list: (...given) => read('KV', () => kv.list(...given)),
    listKeys: (...given) => read('KV', () => kv.listKeys(...given)),
    history: (...given) => read('KV', () => kv.history(...given)),
    txn: (operations, options) =>
      isReadOnlyTxn(operations.map((operation) => ({ kind: 'kv', operation })))
        ? read('Txn', () => kv.txn(operations, options))
        : kv.txn(operations, options),
    watch: (...given) => watch(() => kv.watch(...given)),
  };
}

function counting(count: CountRead) {
  const read = async <T>(category: RequestCategory, call: () => Promise<T>): Promise<T> => {
    await count(category);
    return call();
  };
  /** Counts once, when it begins. */
  async function* watch<Event>(open: () => Watch<Event>): Watch<Event> {
    await count('Subscribe');
    yield* open();
  }
  return { read, watch };
}
