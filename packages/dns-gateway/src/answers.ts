import { setMaxListeners } from 'node:events';
import type { Clock, Logger, Random, Startable } from '@tribune/platform';
import type { CheckServiceNode } from '@tribune/model';
import { ApiError, type CatalogApi, type ReadConsistency } from '@tribune/protocol';
import { decodedName, isDefaultTenant, tenant, type Tenancy, type Tenant } from '@tribune/tenancy';
import { PreparedQueries } from './resolvers/query/prepared-queries';
import { AnswerCache } from './cache/answer-cache';
import { CatalogFetch } from './cache/catalog-fetch';
import { WHOLE_CATALOG } from './catalog/catalog-reader';
import { FullMirror } from './catalog/full-mirror';
import { OnDemandMirror } from './catalog/on-demand-mirror';
import { behindGateway } from './datacenters/remote-datacenter';
import { RemoteDatacenters } from './datacenters/remote-datacenters';
import type { DnsMetrics } from './metrics';
import type { DnsGatewayOptions, DnsSettings } from './options';
import type { ResolverContext, SharedQuery } from './resolvers/context';
import { ExternalNames } from './resolvers/forward/external-names';
import { Forwarder } from './resolvers/forward/forwarder';
import { serviceAddresses } from './resolvers/ptr/service-addresses';
import { StalenessLimit } from './resolvers/staleness-limit';
import { QueryHandler } from './server/query-handler';
import { nameFromText, type Name } from './wire/name';

/** The cluster's switch for namespaces and admin partitions. */
export interface FollowedTenancy extends Tenancy {
  /** Whether the agent has yet to learn the position of the switch. @default false */
  readonly isUndecided?: boolean;
  /** Asks for the switch again, unless its position is current. It is needed only where changes are not pushed. */
  refresh?(): Promise<void> | undefined;
  follow(listener: () => void): () => void;
}

export interface AnswersCollaborators {
  /** The only source of data. */
  readonly catalog: CatalogApi;
  readonly random: Random;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: DnsMetrics;
  /** @default tenants are off */
  readonly tenancy?: FollowedTenancy;
}

/** Answers queries from the catalog, as one access token may read it. `ownTenant` is that of names which say none. */
export class Answers implements Startable {
  readonly handler: QueryHandler;
  private context: ResolverContext;
  private readonly aborter = new AbortController();
  private readonly cache: AnswerCache;
  private readonly mirror: FullMirror | OnDemandMirror;
  private readonly elsewhere: RemoteDatacenters;
  private readonly external: ExternalNames;
  private readonly serviceAddresses: ResolverContext['serviceWithAddress'];
  private readonly preparedQueries: PreparedQueries;
  private readonly gatewayInstances: CatalogFetch<readonly CheckServiceNode[]>;
  private readonly virtualAddresses: CatalogFetch<string>;
  private readonly importedInstances: CatalogFetch<readonly CheckServiceNode[]>;
  private readonly sharedInstances: CatalogFetch<readonly CheckServiceNode[]>;
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly options: Omit<DnsGatewayOptions, 'settings'>,
    private settings: DnsSettings,
    private readonly collaborators: AnswersCollaborators,
    private readonly ownTenant: Tenant = tenant(options.partition),
  ) {
    const { bounds } = options;
    const { catalog, random, clock, logger, metrics } = collaborators;
    const { signal } = this.aborter;
    // Each waiting query listens to it.
    setMaxListeners(0, signal);
    this.cache = new AnswerCache(bounds);
    const Mirror = options.catalogScope === 'full' && isDefaultTenant(ownTenant) ? FullMirror : OnDemandMirror;
    const changed = (dependency: string): void =>
      dependency === WHOLE_CATALOG ? this.cache.clear() : this.cache.drop(dependency);
    this.mirror = new Mirror({ ...bounds, partition: ownTenant.partition }, collaborators, changed);
    this.elsewhere = new RemoteDatacenters(bounds, collaborators, changed);
    const forwarder = new Forwarder(() => this.settings, {
      clock,
      random,
      logger,
      failed: (recursor) => metrics.recursorFailed(recursor),
    });
    const isRecursive = (): boolean => this.settings.recursors.length > 0;
    this.external = new ExternalNames(isRecursive, { forwarder, clock, random, signal });
    this.serviceAddresses = serviceAddresses(catalog, () => (this.context.hasTenants ? ownTenant : undefined), {
      clock,
      logger,
    });
    const consistency = (): ReadConsistency => (this.settings.staleMsMax === 0 ? 'linearizable' : 'stale');
    this.preparedQueries = new PreparedQueries(
      (asked) => catalog.executeQuery({ ...asked, consistency: consistency() }),
      collaborators,
    );
    const gateways = (key: string) => catalog.instances({ ...behindGateway(key), consistency: consistency() });
    this.gatewayInstances = new CatalogFetch(gateways, { clock, logger });
    const virtual = async (key: string) => {
      const { peer, service } = ofPeer(key);
      return { value: await catalog.virtualAddress(service, peer) };
    };
    this.virtualAddresses = new CatalogFetch(virtual, { clock, logger });
    const imported = (key: string) => catalog.instances({ ...ofPeer(key), consistency: consistency() });
    this.importedInstances = new CatalogFetch(imported, { clock, logger });
    const shared = (key: string) =>
      catalog.instances({ ...(JSON.parse(key) as SharedQuery), consistency: consistency() }).catch(noneIfMissing);
    this.sharedInstances = new CatalogFetch(shared, { clock, logger });
    this.context = this.contextNow();
    const { cache } = this;
    const context = (): ResolverContext => this.context;
    const staleness = new StalenessLimit(collaborators);
    this.handler = new QueryHandler(bounds, {
      context,
      cache,
      forwarder,
      staleness,
      random,
      clock,
      logger,
      metrics,
      signal,
    });
  }

  /** Whether the names and nodes of the catalog are known. */
  get isReady(): boolean {
    return this.mirror.loaded;
  }

  get hasData(): boolean {
    return this.mirror.hasData || this.elsewhere.hasData;
  }

  get cachedAnswers(): number {
    return this.cache.size;
  }

  get watchCount(): number {
    return this.mirror.watchCount + this.elsewhere.watchCount;
  }

  start(): Promise<void> {
    this.unfollow ??= this.collaborators.tenancy?.follow(() => this.reload(this.settings));
    this.context = this.contextNow();
    return this.mirror.start();
  }

  /** Waiting queries get SERVFAIL, so that resolvers try another server at once. */
  abort(): void {
    this.aborter.abort();
  }

  async stop(): Promise<void> {
    this.abort();
    this.unfollow?.();
    this.unfollow = undefined;
    await Promise.all([this.mirror.stop(), this.elsewhere.stop()]);
  }

  reload(next: DnsSettings): void {
    this.settings = next;
    this.context = this.contextNow();
    this.cache.clear();
  }

  private contextNow(): ResolverContext {
    const { options, settings, mirror } = this;
    return {
      catalog: mirror,
      client: undefined,
      elsewhere: this.elsewhere.lookup,
      hasDatacenter: this.elsewhere.has,
      serviceWithAddress: this.serviceAddresses,
      preparedQuery: this.preparedQueries.lookup,
      gatewayInstances: this.gatewayInstances.lookup,
      virtualAddress: this.virtualAddresses.lookup,
      importedInstances: this.importedInstances.lookup,
      sharedInstances: this.sharedInstances.lookup,
      hasTenants: this.collaborators.tenancy?.hasTenants ?? false,
      isTenancyUndecided: () => this.collaborators.tenancy?.isUndecided ?? false,
      refreshTenancy: () => this.collaborators.tenancy?.refresh?.(),
      tenant: this.ownTenant,
      ownTenant: this.ownTenant,
      settings,
      datacenter: options.datacenter,
      ownDatacenter: options.datacenter,
      domains: domainsOf(options),
      nowSeconds: () => Math.floor(this.collaborators.clock.wallMs() / 1000),
      random: this.collaborators.random,
      external: this.external.lookup,
    };
  }
}

/** A sameness group that cannot be used has no instances. */
function noneIfMissing(error: unknown): { readonly value: readonly CheckServiceNode[] } {
  if (error instanceof ApiError && error.code === 'NOT_FOUND') return { value: [] };
  throw error;
}

/** `<peer>/<service>` */
const ofPeer = (key: string) => ({
  peer: key.slice(0, key.indexOf('/')),
  service: decodedName(key.slice(key.indexOf('/') + 1)),
});

function domainsOf({ domain, altDomain }: Pick<DnsGatewayOptions, 'domain' | 'altDomain'>): Name[] {
  return [domain, altDomain].filter((text) => text !== '').map((text) => nameFromText(text)!);
}
