import { isQualified, type CheckServiceNode, type Node } from '@tribune/model';
import {
  FirstSnapshot,
  keepWatching,
  type CatalogApi,
  type WatchCollaborators,
  type WatchHandler,
} from '@tribune/protocol';
import type { CatalogMirror, Lookup } from './catalog-reader';
import { Nodes } from './nodes';
import { ServiceNames } from './service-names';
import { serviceItems, WatchPool, type PoolOptions } from './watch-pool';
import { nodeItems } from './on-demand-mirror';

/**
 * Keeps all service names and all nodes, and the instances of the services that are requested. Names that do not exist need no
 * request. For servers and separate gateways, which have the whole catalog nearby. Names outside of the default tenant are watched on demand.
 */
export class FullMirror implements CatalogMirror {
  private readonly nodes: Nodes;
  private readonly names: ServiceNames;
  private readonly nodesFirst = new FirstSnapshot();
  private readonly namesFirst = new FirstSnapshot();
  private readonly pool: WatchPool;
  private aborter: AbortController | undefined;
  private watching: Promise<unknown> | undefined;
  private isReachable = true;

  constructor(
    options: PoolOptions,
    private readonly collaborators: WatchCollaborators & { readonly catalog: CatalogApi },
    changed: (dependency: string) => void,
  ) {
    this.nodes = new Nodes((key) => changed(`node/${key}`));
    this.names = new ServiceNames((key) => changed(`service/${key}`));
    this.pool = new WatchPool(options, collaborators, (name) => {
      this.setReachable(true);
      changed(name);
    });
  }

  get loaded(): boolean {
    return this.nodesFirst.arrived && this.namesFirst.arrived;
  }

  get watchCount(): number {
    return this.pool.size;
  }

  async start(): Promise<void> {
    if (this.aborter) return;
    this.aborter = new AbortController();
    this.watching = this.watchLists(this.collaborators.catalog, this.aborter.signal);
    this.pool.start();
  }

  async stop(): Promise<void> {
    this.aborter?.abort();
    this.aborter = undefined;
    await Promise.all([this.watching, this.pool.stop()]);
  }

  node(name: string): Lookup<Node | undefined> {
    if (isQualified(name)) {
      const found = this.pool.lookup(nodeItems(this.collaborators.catalog, name));
      return found.kind === 'known' ? { ...found, value: found.value[0] } : found;
    }
    if (!this.nodesFirst.arrived) return this.await(this.nodesFirst);
    const sources = [{ dependency: `node/${name.toLowerCase()}` }];
    return { kind: 'known', value: this.nodes.get(name), sources };
  }

  isAboveNode(name: string): Lookup<boolean> {
    if (!this.nodesFirst.arrived) return this.await(this.nodesFirst);
    return { kind: 'known', value: this.nodes.isAbove(name), sources: [] };
  }

  nodeWithAddress(address: Uint8Array): Lookup<Node | undefined> {
    if (!this.nodesFirst.arrived) return this.await(this.nodesFirst);
    return { kind: 'known', value: this.nodes.withAddress(address), sources: [] };
  }

  instances(name: string): Lookup<readonly CheckServiceNode[] | undefined> {
    if (!this.namesFirst.arrived) return this.await(this.namesFirst);
    if (isQualified(name) || this.names.has(name)) return this.lookup(name, false);
    return { kind: 'known', value: undefined, sources: [{ dependency: `service/${name.toLowerCase()}` }] };
  }

  connectInstances(name: string): Lookup<readonly CheckServiceNode[]> {
    return this.lookup(name, true);
  }

  private lookup(name: string, connect: boolean): Lookup<readonly CheckServiceNode[]> {
    const found = this.pool.lookup(serviceItems(this.collaborators.catalog, name, connect));
    return found.kind === 'awaited' && !this.isReachable ? { kind: 'unreachable' } : found;
  }

  private await(first: FirstSnapshot): Lookup<never> {
    return this.isReachable ? { kind: 'awaited', until: first.wait() } : { kind: 'unreachable' };
  }

  private watchLists(catalog: CatalogApi, signal: AbortSignal): Promise<unknown> {
    const disconnected = (): void => this.setReachable(false);
    const nodes: WatchHandler<Node, string> = {
      name: 'nodes',
      open: (from, abort) => catalog.watchNodes(from, abort),
      apply: (event) => {
        this.nodes.apply(event);
        this.setReachable(true);
        this.nodesFirst.complete();
      },
      disconnected,
    };
    const names: WatchHandler<string, string> = {
      name: 'service names',
      open: (from, abort) => catalog.watchServices(from, abort),
      apply: (event) => {
        this.names.apply(event);
        this.setReachable(true);
        this.namesFirst.complete();
      },
      disconnected,
    };
    return Promise.all([
      keepWatching(nodes, this.collaborators, signal),
      keepWatching(names, this.collaborators, signal),
    ]);
  }

  private setReachable(isReachable: boolean): void {
    if (this.isReachable === isReachable) return;
    this.isReachable = isReachable;
    // Before the first connection nothing is lost, and `Neighbours` logs what the process waits for.
    if (!this.loaded) return;
    const { logger } = this.collaborators;
    if (isReachable) logger.info('catalog connection restored');
    else logger.warn('catalog connection lost, answering from memory');
  }
}
