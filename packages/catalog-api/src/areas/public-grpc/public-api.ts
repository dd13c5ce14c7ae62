import { NO_ACCESS_CONTROL, type AccessControl } from '@tribune/acl';
import type { ClientLimits } from '@tribune/client-limits';
import {
  acrossDatacenters,
  noRemoteCatalogs,
  PeerReads,
  Peers,
  SharedWatches,
  type RemoteCatalogs,
} from '@tribune/federation';
import { tokenAbroad } from '@tribune/forwarding';
import type { Clock, Logger, Metrics, Random } from '@tribune/platform';
import {
  addRelay,
  ApiError,
  catalogService,
  kvService,
  leaseService,
  PROXY_SERVICES,
  RETRY_ELSEWHERE,
  vouchedSender,
  type Callers,
  type CallSender,
  type CatalogApi,
  type GrpcServer,
  type JournalApi,
  type KvApi,
  type LeaseApi,
  type MembershipApi,
  type RelayOptions,
  type Sender,
  type StateApi,
} from '@tribune/protocol';
import { EntryWrites, Fence, LeaderHold, LeaderWatch, Writes } from '@tribune/replica';
import { hasTenants, type View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { GrantedWaits } from '../../http/answers/granted-waits';
import { catalogApiDefaults } from '../../http/options';
import { PreparedQueryService } from '../prepared-query/prepared-query.service';
import { createQueryResources } from '../../http/queries/query-run';
import { KeyHistory } from '../kv/history/key-history';
import { Leases } from '../lease/leases';
import { Renewals } from '../lease/renewals';
import { Watches } from '../../watch/watches';
import { PublicCatalog } from './catalog';
import { PublicKv } from './kv';
import { publicLeases } from './leases';
import { limitedCatalog, limitedKv, type CountRead } from './limited-calls';
import type { PublicApiOptions } from './options';
import { PublicState, withApiErrors } from './public-state';
import { callTenant, type CallTenant } from './call-tenant';
import { catalogInTenant, kvInTenant, leasesInTenant } from './tenant-calls';
import { payerOf } from '../../http/limited-reads';

export interface PublicApiCollaborators {
  readonly state: StateApi;
  readonly journal: JournalApi;
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Whether namespaces and admin partitions are enabled. @default as the view says */
  readonly tenancy?: { readonly isEnabled: boolean };
  /** @default no other datacenters */
  readonly remote?: RemoteCatalogs;
  /** Connections to peered clusters. @default new ones */
  readonly peers?: Peers;
  /** @default no access control */
  readonly access?: AccessControl;
  /** Shared with the HTTP API, which closes them. @default new ones */
  readonly watches?: Watches;
  /** Shared with the HTTP API, which makes them follow the state. @default none */
  readonly clientLimits?: ClientLimits;
  /** Knows the addresses of agents that are not in the catalog yet. @default nobody does */
  readonly membership?: Pick<MembershipApi, 'members'>;
}

/** The public API inside this process. */
export interface PublicApi {
  /**
   * For requests with this token; '' is the anonymous one. Without `sender` this agent asks for itself. `tenant` is given for an application: its
   * requests have local names, and the parts that it does not name are those of the token.
   */
  catalogFor(token: () => string, sender?: Sender, tenant?: Partial<Tenant>): CatalogApi;
  kvFor(token: () => string, sender?: Sender, tenant?: Partial<Tenant>): KvApi;
  leasesFor(token: () => string, sender?: Sender, tenant?: Partial<Tenant>): LeaseApi;
  /** For reads that come by gRPC. @default none */
  readonly limits?: ClientLimits;
  /** Counts a read for the request rate in the quota of its namespace, and says why it is refused. */
  refusalInNamespace?(token: string, tenant: Partial<Tenant>): Promise<string | undefined>;
  /** Releases the view. Running watches end when their callers abort them. */
  close(): void;
}

/** `catalog.v1`, `kv.v1` and `lease.v1`, for applications and the DNS gateway. */
export function createPublicApi(options: PublicApiOptions, collaborators: PublicApiCollaborators): PublicApi {
  const { state, view, clock, random, logger, metrics, access = NO_ACCESS_CONTROL } = collaborators;
  const { membership } = collaborators;
  const { datacenter } = options;
  const { remote = noRemoteCatalogs(datacenter) } = collaborators;
  const hold = new LeaderHold(clock, random, options);
  const fence = new Fence(state, view, hold);
  const leader = new LeaderWatch(state, view, fence, clock, options);
  const writes = new Writes(state, hold);
  const resources = createQueryResources(catalogApiDefaults.limits);
  const remoteWatches = new SharedWatches();
  const entryWrites = new EntryWrites(writes, fence, access);
  const { peers: links = new Peers(view, { clock, random, logger }) } = collaborators;
  const peers = new PeerReads(view, links, remote);
  const queries = new PreparedQueryService(
    fence,
    entryWrites,
    resources,
    remote,
    peers,
    random,
    clock,
    logger,
    options,
  );
  const { watches = new Watches(collaborators) } = collaborators;
  const waits = new GrantedWaits(view, access);
  const history = new KeyHistory(fence, collaborators.journal);
  const renewals = new Renewals(state, clock);
  const leases = new Leases(writes, renewals, fence, view, random, options, membership);
  const own: Sender = { node: options.nodeName, address: '' };
  const stateFor = (token: () => string, sender = own): PublicState =>
    new PublicState({ fence, leader, writes, watches, access, waits }, token, sender);
  const inTenant = <Api>(
    api: Api,
    translate: (api: Api, tenant: CallTenant) => Api,
    own: PublicState,
    named?: Partial<Tenant>,
  ): Api => {
    const tenant =
      named && callTenant(named, collaborators.tenancy?.isEnabled ?? hasTenants(view.tables), () => own.caller());
    return tenant ? translate(api, tenant) : api;
  };
  const gauge = metrics.gauge('tribune_catalog_api_watches', 'Watches of the public API', ['kind']);
  const collect = (): void => {
    gauge.set({ kind: 'watchers' }, watches.counts.watchers);
    gauge.set({ kind: 'subjects' }, watches.counts.subjects);
  };
  Object.assign(gauge, { collect });
  return {
    limits: collaborators.clientLimits,
    catalogFor(token, sender, tenant) {
      const own = stateFor(token, sender);
      const catalog = new PublicCatalog(datacenter, { view, fence, state: own, queries, peers, remote });
      const everywhere = acrossDatacenters(catalog, datacenter, { remote, watches: remoteWatches, sender }, () =>
        tokenAbroad(own.caller()),
      );
      return inTenant(everywhere, catalogInTenant, own, tenant);
    },
    kvFor(token, sender, tenant) {
      const own = stateFor(token, sender);
      return inTenant<KvApi>(new PublicKv({ state: own, history }), kvInTenant, own, tenant);
    },
    leasesFor(token, sender, tenant) {
      const own = stateFor(token, sender);
      return inTenant(
        publicLeases(leases, () => own.caller()),
        leasesInTenant,
        own,
        tenant,
      );
    },
    async refusalInNamespace(token, named) {
      const caller = stateFor(() => token).caller();
      const tenant = await callTenant(named, true, () => caller)!(true);
      const payer = payerOf(await withApiErrors(() => caller.grant()), tenant);
      return payer && collaborators.clientLimits?.refusalIn(payer, 'read');
    },
    close() {
      if (!collaborators.watches) watches.close();
      if (!collaborators.peers) void links.stop();
    },
  };
}

export interface PublicGrpcOptions {
  readonly nodeName: string;
  readonly callers: Callers;
  /** What configures Envoy proxies, and answers the programs that start them. @default nothing */
  readonly discovery?: RelayOptions;
}

const UNNAMED: Partial<Tenant> = {};
const exhausted = (reason: string): ApiError => new ApiError({ code: 'RESOURCE_EXHAUSTED' }, reason);

/** Serves the public API over gRPC; call before the server starts. Other agents are believed for whom they ask. */
export function servePublicGrpc(
  server: GrpcServer,
  api: PublicApi,
  { nodeName, callers, discovery }: PublicGrpcOptions,
): void {
  const known = (sender: CallSender | undefined): Sender | undefined =>
    sender && vouchedSender(sender, nodeName, callers);
  const { limits } = api;
  /** Undefined while there are no limits, and for what agents and their pieces ask for themselves. */
  const limitOf = (token: string, sender: CallSender | undefined): CountRead | undefined => {
    if (!(limits?.isOn || limits?.hasNamespaceRates) || !sender || (callers === 'agents' && !sender.relayed))
      return undefined;
    const client = vouchedSender(sender, nodeName, callers);
    return async (category) => {
      if (limits.refuses({ op: 'read', category, token, ...client })) throw exhausted(RETRY_ELSEWHERE);
      if (!limits.hasNamespaceRates || client.address === '') return;
      const refusal = await api.refusalInNamespace?.(token, sender.tenant ?? UNNAMED);
      if (refusal !== undefined) throw exhausted(refusal);
    };
  };
  if (discovery)
    for (const name of PROXY_SERVICES)
      addRelay(server, name, { ...discovery, sender: (one) => vouchedSender(one, nodeName, callers) });
  server.add(
    'tribune.catalog.v1.Catalog',
    catalogService((token, sender) => {
      const catalog = api.catalogFor(() => token, known(sender), sender?.tenant ?? UNNAMED);
      const count = limitOf(token, sender);
      return count ? limitedCatalog(catalog, count) : catalog;
    }),
  );
  server.add(
    'tribune.kv.v1.KV',
    kvService((token, sender) => {
      const kv = api.kvFor(() => token, known(sender), sender?.tenant ?? UNNAMED);
      const count = limitOf(token, sender);
      return count ? limitedKv(kv, count) : kv;
    }),
  );
  server.add(
    'tribune.lease.v1.Leases',
    leaseService((token, sender) => api.leasesFor(() => token, known(sender), sender?.tenant ?? UNNAMED)),
  );
}
