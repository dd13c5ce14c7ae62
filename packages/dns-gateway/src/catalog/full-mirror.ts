import type { CheckServiceNode, Node } from '@tribune/model';
import type { Timer } from '@tribune/platform';
import {
  FirstSnapshot,
  keepWatching,
  type CatalogApi,
  type WatchCollaborators,
  type WatchHandler,
} from '@tribune/protocol';
import { isQualified, type StoredName } from '@tribune/tenancy';
import { WHOLE_CATALOG, type CatalogMirror, type Lookup } from './catalog-reader';
import { HiddenNames } from './hidden-names';
import { Nodes } from './nodes';
import { ServiceNames } from './service-names';
import { TokenStatus } from './token-status';
import { serviceItems, WatchPool, type PoolOptions } from './watch-pool';
import { nodeItems } from './on-demand-mirror';

/** A restarted server has no catalog until it has caught up. For this long, queries wait for it instead of failing at once. */
const START_MS = 15_000;
/** A new token or another server interrupts the watches for less than this, which is worth no warning. */
const RECONNECT_MS = 3_000;

/**
 * Keeps all service names and all nodes, and the instances of the services that are requested. Names that do not exist need no
 * request. For servers and separate gateways, which have the whole catalog nearby. Names outside of the default tenant are watched on demand.
 */
export class FullMirror implements CatalogMirror {
  private readonly nodes: Nodes;
  private readonly names: ServiceNames;
  private readonly nodesFirst = new FirstSnapshot();
  private readonly namesFirst = new FirstSnapshot();
  private readonly hiddenNodes: HiddenNames;
  private readonly hiddenServices: HiddenNames;
  private readonly pool: WatchPool;
  private readonly token: TokenStatus;
  /** The lists that have had no snapshot since the token was rejected. Until their next attempt, names are watched on demand. */
  private readonly denied = new Set<FirstSnapshot>();
  /** The lists whose watch has failed, and has not resumed yet. */
  private readonly interrupted = new Set<FirstSnapshot>();
  private aborter: AbortController | undefined;
  private watching: Promise<unknown> | undefined;
  private isReachable = true;
  private startedMs = 0;
  private warning: Timer | undefined;

  constructor(
    options: PoolOptions,
    private readonly collaborators: WatchCollaborators & { readonly catalog: CatalogApi },
    private readonly changed: (dependency: string) => void,
  ) {
    this.token = new TokenStatus(collaborators.logger);
    this.hiddenNodes = new HiddenNames(collaborators.clock);
    this.hiddenServices = new HiddenNames(collaborators.clock);
    this.nodes = new Nodes((key) => changed(`node/${key}`));
    this.names = new ServiceNames((key) => changed(`service/${key}`));
    const received = (name: string): void => {
      this.setReachable(true);
      changed(name);
    };
    this.pool = new WatchPool(options, collaborators, received, this.token);
  }

  get loaded(): boolean {
    return this.nodesFirst.arrived && this.namesFirst.arrived;
  }

  get hasData(): boolean {
    return this.nodesFirst.arrived || this.namesFirst.arrived || this.pool.hasData;
  }

  get isCutOff(): boolean {
    return this.interrupted.size > 0;
  }

  get watchCount(): number {
    return this.pool.size;
  }

  async start(): Promise<void> {
    if (this.aborter) return;
    this.aborter = new AbortController();
    this.startedMs = this.collaborators.clock.monotonicMs();
    this.watching = this.watchLists(this.collaborators.catalog, this.aborter.signal);
    this.pool.start();
  }

  async stop(): Promise<void> {
    this.aborter?.abort();
    this.aborter = undefined;
    await Promise.all([this.watching, this.pool.stop()]);
    this.warning?.cancel();
  }

  node(name: StoredName): Lookup<Node | undefined> {
    if (isQualified(name) || this.denied.has(this.nodesFirst)) {
      const found = this.pool.lookup(nodeItems(this.collaborators.catalog, name));
      return found.kind === 'known' ? { ...found, value: found.value[0] } : found;
    }
    if (!this.has(this.nodesFirst)) return this.await(this.nodesFirst);
    const sources = [{ dependency: `node/${name.toLowerCase()}` }];
    const value = this.nodes.get(name);
    if (!value)
      this.hiddenNodes.missed(() => this.collaborators.catalog.listNodes({ node: name, consistency: 'stale' }));
    return { kind: 'known', value, sources };
  }

  isAboveNode(name: string): Lookup<boolean> {
    if (!this.has(this.nodesFirst)) return this.await(this.nodesFirst);
    return { kind: 'known', value: this.nodes.isAbove(name), sources: [] };
  }

  nodeWithAddress(address: Uint8Array): Lookup<Node | undefined> {
    if (!this.has(this.nodesFirst)) return this.await(this.nodesFirst);
    return { kind: 'known', value: this.nodes.withAddress(address), sources: [] };
  }

  instances(name: StoredName): Lookup<readonly CheckServiceNode[] | undefined> {
    if (this.denied.has(this.namesFirst)) return this.lookup(name, false);
    if (!this.has(this.namesFirst)) return this.await(this.namesFirst);
    if (isQualified(name) || this.names.has(name)) return this.lookup(name, false);
    this.hiddenServices.missed(() => this.collaborators.catalog.instances({ service: name, consistency: 'stale' }));
    return { kind: 'known', value: undefined, sources: [{ dependency: `service/${name.toLowerCase()}` }] };
  }

  connectInstances(name: StoredName): Lookup<readonly CheckServiceNode[]> {
    return this.lookup(name, true);
  }

  private lookup(name: StoredName, connect: boolean): Lookup<readonly CheckServiceNode[]> {
    const found = this.pool.lookup(serviceItems(this.collaborators.catalog, name, connect));
    return found.kind === 'awaited' && !this.isReachable ? { kind: 'unreachable' } : found;
  }

  private has(list: FirstSnapshot): boolean {
    return list.arrived && !this.denied.has(list);
  }

  private await(first: FirstSnapshot): Lookup<never> {
    const isStarting = this.collaborators.clock.monotonicMs() - this.startedMs < START_MS;
    return (this.isReachable || isStarting) && !this.denied.has(first)
      ? { kind: 'awaited', until: first.wait() }
      : { kind: 'unreachable' };
  }

  private watchLists(catalog: CatalogApi, signal: AbortSignal): Promise<unknown> {
    const nodes: WatchHandler<Node, StoredName> = {
      name: 'nodes',
      open: (from, abort) => catalog.watchNodes(from, abort),
      apply: (event) => {
        this.nodes.apply(event);
        this.hiddenNodes.areLikely = Boolean(event.missingPermission);
        this.received(this.nodesFirst);
      },
      disconnected: () => this.interrupt(this.nodesFirst),
      denied: (reason) => this.deny(this.nodesFirst, reason),
    };
    const names: WatchHandler<StoredName, StoredName> = {
      name: 'service names',
      open: (from, abort) => catalog.watchServices(from, abort),
      apply: (event) => {
        this.names.apply(event);
        this.hiddenServices.areLikely = Boolean(event.missingPermission);
        this.received(this.namesFirst);
      },
      disconnected: () => this.interrupt(this.namesFirst),
      denied: (reason) => this.deny(this.namesFirst, reason),
    };
    return Promise.all([
      keepWatching(nodes, this.collaborators, signal),
      keepWatching(names, this.collaborators, signal),
    ]);
  }

  private received(list: FirstSnapshot): void {
    this.setReachable(true);
    this.token.accepted();
    this.denied.delete(list);
    this.interrupted.delete(list);
    list.complete();
  }

  private interrupt(list: FirstSnapshot): void {
    this.setReachable(false);
    this.interrupted.add(list);
  }

  private deny(list: FirstSnapshot, reason: string): void {
    // Only a catalog that is reachable can reject a token.
    this.setReachable(true);
    this.token.rejected(reason);
    this.denied.add(list);
    this.interrupted.delete(list);
    this.changed(WHOLE_CATALOG);
  }

  private setReachable(isReachable: boolean): void {
    if (this.isReachable === isReachable) return;
    this.isReachable = isReachable;
    // Before the first connection nothing is lost, and `Neighbours` logs what the process waits for.
    if (!this.loaded) return;
    const { clock, logger } = this.collaborators;
    this.warning?.cancel();
    if (isReachable) logger.info('catalog connection restored');
    else
      this.warning = clock.setTimer(RECONNECT_MS, () => logger.warn('catalog connection lost, answering from memory'));
  }
}
