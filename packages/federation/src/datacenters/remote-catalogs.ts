import type { Node } from '@tribune/model';
import {
  ApiError,
  INSTANCE_IDS,
  watchName,
  type CatalogApi,
  type InDatacenter,
  type PublicClient,
  type Sender,
  type Watch,
  type WatchEvent,
  type WatchOptions,
} from '@tribune/protocol';
import { DEFAULT_TENANT, qualify } from '@tribune/tenancy';
import type { RemoteSubject, SharedWatches } from './shared-watches';

/** The catalogs of other datacenters. */
export interface RemoteCatalogs {
  /** Names of all datacenters: the own one first, then the nearest. */
  names(): Promise<readonly string[]>;
  /** For requests with this access token. Undefined for this datacenter, and for those of which no server is known. */
  catalogFor(datacenter: string, token: () => string, sender?: Sender): CatalogApi | undefined;
  /** On client agents, for services of peered clusters: only servers have connections to those. */
  peersFor?(token: () => string): CatalogApi;
}

/** Answers requests for this datacenter by `own`, and passes the others on. Watches of the same thing share one subscription. */
export function acrossDatacenters(
  own: CatalogApi,
  datacenter: string,
  {
    remote,
    watches,
    sender,
  }: { readonly remote: RemoteCatalogs; readonly watches: SharedWatches; readonly sender?: Sender },
  token: () => string,
): CatalogApi {
  const at = ({ datacenter: wanted = '' }: InDatacenter = {}): CatalogApi => {
    if (wanted === '' || wanted === datacenter) return own;
    const other = remote.catalogFor(wanted, token, sender);
    if (!other) throw new ApiError({ code: 'NOT_FOUND' }, 'No path to datacenter');
    return other;
  };
  /** `ids` are those of an item, and of a key. */
  const watch = <Item, Key>(
    { datacenter: wanted = '', ...options }: WatchOptions & InDatacenter,
    what: string,
    open: (
      catalog: CatalogApi,
      options: WatchOptions & InDatacenter,
      signal: AbortSignal,
    ) => Watch<WatchEvent<Item, Key>>,
    ids: Pick<RemoteSubject<Item, Key>, 'idOf' | 'idOfKey'>,
    signal: AbortSignal,
  ): Watch<WatchEvent<Item, Key>> => {
    if (wanted === '' || wanted === datacenter) return open(own, options, signal);
    const there = { datacenter: wanted };
    const name = JSON.stringify([wanted, token(), what]);
    return watches.watch({ name, open: (shared) => open(at(there), there, shared), ...ids }, signal);
  };
  return {
    register: async (registration) => at(registration.node).register(registration),
    deregister: async (deregistration) => at(deregistration).deregister(deregistration),
    listServices: async (options) => at(options).listServices(options),
    listNodes: async (options) => at(options).listNodes(options),
    instances: async (query) => at(query).instances(query),
    executeQuery: async (execution) => at(execution).executeQuery(execution),
    virtualAddress: (service, peer) => own.virtualAddress(service, peer),
    listDatacenters: () => remote.names(),
    watch: (service, { connect = false, kind, tenant, ...options }, signal) =>
      watch(
        options,
        watchName(service, { connect, kind, tenant }),
        (catalog, from, either) => catalog.watch(service, { ...from, connect, tenant, ...(kind && { kind }) }, either),
        INSTANCE_IDS,
        signal,
      ),
    watchServices: ({ tenant = DEFAULT_TENANT, ...options }, signal) =>
      watch(
        options,
        qualify(tenant, 'services'),
        (catalog, from, either) => catalog.watchServices({ ...from, tenant }, either),
        NAME_IDS,
        signal,
      ),
    watchNodes: ({ node, tenant = DEFAULT_TENANT, ...options }, signal) =>
      watch(
        options,
        `node/${node?.toLowerCase() ?? qualify(tenant, '')}`,
        (catalog, from, either) => catalog.watchNodes({ ...from, tenant, ...(node !== undefined && { node }) }, either),
        NODE_IDS,
        signal,
      ),
  };
}

const NAME_IDS = { idOf: (name: string) => name, idOfKey: (name: string) => name };
const NODE_IDS = { idOf: ({ node }: Node) => node, idOfKey: (name: string) => name };

/** For an agent that knows the servers of its own datacenter only: they pass its requests on. */
export function throughServers(catalogFor: PublicClient['catalogFor'], datacenter: string): RemoteCatalogs {
  const anonymous = catalogFor(() => '');
  return {
    names: () => anonymous.listDatacenters(),
    catalogFor: (wanted, token, sender) => (wanted === datacenter ? undefined : catalogFor(token, sender)),
    peersFor: catalogFor,
  };
}

/** Nothing beyond this datacenter can be reached. */
export const noRemoteCatalogs = (datacenter: string): RemoteCatalogs => ({
  names: async () => [datacenter],
  catalogFor: () => undefined,
});
