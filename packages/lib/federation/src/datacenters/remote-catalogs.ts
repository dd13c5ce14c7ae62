import type { Node } from '@tribune/model';
import {
  ApiError,
  INSTANCE_IDS,
  watchName,
  type CatalogApi,
  type InDatacenter,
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
  const watch = <Item, Key>(
    subject: Omit<RemoteSubject<Item, Key>, 'open'>,
    open: (from: WatchOptions & InDatacenter, signal: AbortSignal) => Watch<WatchEvent<Item, Key>>,
    { fromRevision, history, isStale, relay }: WatchOptions,
    signal: AbortSignal,
  ): Watch<WatchEvent<Item, Key>> =>
    // A shared subscription begins with a snapshot, which suffices for DNS but not for a client that resumes.
    fromRevision && !isStale
      ? open({ datacenter, fromRevision, history, relay }, signal)
      : watches.watch(
          { ...subject, name: keyOf(subject.name), open: (either) => open({ datacenter }, either) },
          signal,
        );
  const shared: Pick<CatalogApi, 'watch' | 'watchServices' | 'watchNodes'> = {
    watch: (service, { connect = false, kind, tenant, ...position }, signal) =>
      watch(
        { name: watchName(service, { connect, kind, tenant }), ...INSTANCE_IDS },
        (from, either) => catalog.watch(service, { ...from, connect, tenant, ...(kind && { kind }) }, either),
        position,
        signal,
      ),
    watchServices: ({ tenant = DEFAULT_TENANT, ...position }, signal) =>
      watch(
        { name: qualify(tenant, 'services'), ...NAME_IDS },
        (from, either) => catalog.watchServices({ ...from, tenant }, either),
        position,
        signal,
      ),
    watchNodes: ({ node, tenant = DEFAULT_TENANT, ...position }, signal) =>
      watch(
        { name: `node/${node?.toLowerCase() ?? qualify(tenant, '')}`, ...NODE_IDS },
        (from, either) => catalog.watchNodes({ ...from, tenant, ...(node !== undefined && { node }) }, either),
        position,
        signal,
      ),
  };
  return Object.assign(Object.create(catalog) as CatalogApi, shared);
}

const NAME_IDS = { idOf: (name: string) => name, idOfKey: (name: string) => name };
const NODE_IDS = { idOf: ({ node }: Node) => node, idOfKey: (name: string) => name };
