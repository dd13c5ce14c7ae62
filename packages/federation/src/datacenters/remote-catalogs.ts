import type { Node } from '@tribune/model';
import {
  ApiError,
  INSTANCE_IDS,
  watchName,
  type CatalogApi,
  type PublicClient,
  type Sender,
  type Watch,
  type WatchEvent,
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

/**
 * Returns the catalog of another datacenter, where watches of the same thing share one subscription.
 *
 * @param catalog undefined if no server of that datacenter is known
 * @param keyOf returns the key under which the caller may share a watch of `what`
 */
export function otherDatacenter(
  catalog: CatalogApi | undefined,
  datacenter: string,
  watches: SharedWatches,
  keyOf: (what: string) => string,
): CatalogApi {
  if (!catalog) throw new ApiError({ code: 'NOT_FOUND' }, 'No path to datacenter');
  /** `ids` are those of an item, and of a key. */
  const watch = <Item, Key>(
    what: string,
    open: RemoteSubject<Item, Key>['open'],
    ids: Pick<RemoteSubject<Item, Key>, 'idOf' | 'idOfKey'>,
    signal: AbortSignal,
  ): Watch<WatchEvent<Item, Key>> => watches.watch({ name: keyOf(what), open, ...ids }, signal);
  const shared: Pick<CatalogApi, 'watch' | 'watchServices' | 'watchNodes'> = {
    watch: (service, { connect = false, kind, tenant }, signal) =>
      watch(
        watchName(service, { connect, kind, tenant }),
        (either) => catalog.watch(service, { datacenter, connect, tenant, ...(kind && { kind }) }, either),
        INSTANCE_IDS,
        signal,
      ),
    watchServices: ({ tenant = DEFAULT_TENANT }, signal) =>
      watch(
        qualify(tenant, 'services'),
        (either) => catalog.watchServices({ datacenter, tenant }, either),
        NAME_IDS,
        signal,
      ),
    watchNodes: ({ node, tenant = DEFAULT_TENANT }, signal) =>
      watch(
        `node/${node?.toLowerCase() ?? qualify(tenant, '')}`,
        (either) => catalog.watchNodes({ datacenter, tenant, ...(node !== undefined && { node }) }, either),
        NODE_IDS,
        signal,
      ),
  };
  return Object.assign(Object.create(catalog) as CatalogApi, shared);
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
