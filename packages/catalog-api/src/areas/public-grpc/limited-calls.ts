import type { RequestCategory } from '@tribune/config-entry';
import { ApiError, RETRY_ELSEWHERE, type CatalogApi, type KvApi, type Watch } from '@tribune/protocol';
import { isReadOnlyTxn } from '@tribune/state-store';

/** Counts a read for the limits of one client, and tells whether it is refused. */
export type RefusesRead = (category: RequestCategory) => boolean;

/** The same catalog, where reads count as those over HTTP do. Writes are counted where all interfaces bring them. */
export function limitedCatalog(catalog: CatalogApi, refuses: RefusesRead): CatalogApi {
  const { read, watch } = counting(refuses);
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
export function limitedKv(kv: KvApi, refuses: RefusesRead): KvApi {
  const { read, watch } = counting(refuses);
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

function counting(refuses: RefusesRead) {
  const count = (category: RequestCategory): void => {
    if (refuses(category)) throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, RETRY_ELSEWHERE);
  };
  const read = async <T>(category: RequestCategory, call: () => Promise<T>): Promise<T> => {
    count(category);
    return call();
  };
  /** Counts once, when it begins. */
  async function* watch<Event>(open: () => Watch<Event>): Watch<Event> {
    count('Subscribe');
    yield* open();
  }
  return { read, watch };
}
