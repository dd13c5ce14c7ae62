import type { CheckServiceNode, Node } from '@tribune/model';
import type { CatalogApi, ItemsDescription, WatchCollaborators } from '@tribune/protocol';
import { isQualified, lowerCased, tenant, type StoredName } from '@tribune/tenancy';
import { Fetched } from '../cache/fetched';
import { addressBytes, addressKey } from '../wire/ip-address';
import type { CatalogMirror, Lookup } from './catalog-reader';
import { namesAbove } from './nodes';
import { serviceItems, serviceNameItems, WatchPool, type PoolOptions } from './watch-pool';

/** The list of the own partition's nodes, which reverse lookups and unknown names need, is cached for this time. */
const NODE_LIST_KEEP_MS = 2000;

const lowerCase = new WeakMap<readonly string[], ReadonlySet<string>>();

function inLowerCase(names: readonly string[]): ReadonlySet<string> {
  if (!lowerCase.has(names)) lowerCase.set(names, new Set(names.map((name) => name.toLowerCase())));
  return lowerCase.get(names)!;
}

interface NodeList {
  readonly byAddress: ReadonlyMap<string, Node>;
  /** All names above those of nodes. */
  readonly above: ReadonlySet<string>;
  readonly hasFailed: boolean;
}

/**
 * Keeps only the services and nodes that are requested. For client agents: there can be thousands, and not each of them should have
 * the whole catalog. A name that does not exist needs one request.
 */
export class OnDemandMirror implements CatalogMirror {
  readonly loaded = true;
  private readonly pool: WatchPool;
  private readonly nodeList: Fetched<NodeList>;

  constructor(
    private readonly options: PoolOptions & { readonly partition?: string },
    private readonly collaborators: WatchCollaborators & {
      readonly catalog: Pick<CatalogApi, 'watch' | 'watchNodes' | 'listNodes'> &
        Partial<Pick<CatalogApi, 'watchServices'>>;
    },
    changed: (dependency: string) => void,
  ) {
    this.pool = new WatchPool(options, collaborators, changed);
    this.nodeList = new Fetched({ keepMs: NODE_LIST_KEEP_MS, entriesMax: 1 }, collaborators.clock);
  }

  get hasData(): boolean {
    return this.pool.hasData;
  }

  get watchCount(): number {
    return this.pool.size;
  }

  async start(): Promise<void> {
    this.pool.start();
  }

  async stop(): Promise<void> {
    await this.pool.stop();
  }

  node(name: StoredName): Lookup<Node | undefined> {
    const found = this.pool.lookup(nodeItems(this.collaborators.catalog, name));
    return found.kind === 'known' ? { ...found, value: found.value[0] } : found;
  }

  isAboveNode(name: string): Lookup<boolean> {
    return this.inNodeList(({ above }) => above.has(name.toLowerCase()));
  }

  nodeWithAddress(address: Uint8Array): Lookup<Node | undefined> {
    const list = this.inNodeList((whole) => whole);
    if (list.kind !== 'known') return list;
    // Resolvers would cache an NXDOMAIN for an address that exists.
    if (list.value.hasFailed) return { kind: 'unreachable' };
    return { ...list, value: list.value.byAddress.get(addressKey(address)) };
  }

  instances(name: StoredName): Lookup<readonly CheckServiceNode[] | undefined> {
    const items = serviceItems(this.collaborators.catalog, name, false);
    const found = (this.pool.has(items.name) ? undefined : this.absence(name)) ?? this.pool.lookup(items);
    return found.kind === 'known' && found.value.length === 0 ? { ...found, value: undefined } : found;
  }

  connectInstances(name: StoredName): Lookup<readonly CheckServiceNode[]> {
    return this.pool.lookup(serviceItems(this.collaborators.catalog, name, true));
  }

  /**
   * When clients ask for many names that do not exist, one watch of all names replaces a watch for each of them. Returns undefined
   * unless that watch shows that the service does not exist.
   */
  private absence(service: string): Lookup<readonly never[]> | undefined {
    const { catalog } = this.collaborators;
    if (!catalog.watchServices || isQualified(service)) return undefined;
    const names = serviceNameItems((from, signal) => catalog.watchServices!(from, signal));
    if (!this.pool.isFlooded && !this.pool.has(names.name)) return undefined;
    const found = this.pool.lookup(names);
    if (found.kind !== 'known' || inLowerCase(found.value).has(service.toLowerCase())) return undefined;
    return { ...found, value: [] };
  }

  private inNodeList<T>(find: (list: NodeList) => T): Lookup<T> {
    const fetch = this.nodeList.get('nodes', () => this.listNodes());
    if (fetch.kind === 'refused') return { kind: 'unreachable' };
    return fetch.kind === 'awaited' ? fetch : { kind: 'known', value: find(fetch.value), sources: [] };
  }

  private async listNodes(): Promise<NodeList> {
    const byAddress = new Map<string, Node>();
    const above = new Set<string>();
    try {
      const { value } = await this.collaborators.catalog.listNodes({
        consistency: 'stale',
        tenant: tenant(this.options.partition),
      });
      for (const node of value) {
        for (const name of namesAbove(node.node)) above.add(name);
        const bytes = addressBytes(node.address);
        const key = bytes && addressKey(bytes);
        if (key !== undefined && !byAddress.has(key)) byAddress.set(key, node);
      }
    } catch {
      return { byAddress, above, hasFailed: true };
    }
    return { byAddress, above, hasFailed: false };
  }
}

export function nodeItems(
  catalog: Pick<CatalogApi, 'watchNodes'>,
  node: StoredName,
): ItemsDescription<Node, StoredName> {
  const key = lowerCased(node);
  return {
    name: `node/${key}`,
    open: (from, signal) => catalog.watchNodes({ ...from, node: key }, signal),
    idOf: (item) => item.node.toLowerCase(),
    idOfKey: (name) => name.toLowerCase(),
  };
}
