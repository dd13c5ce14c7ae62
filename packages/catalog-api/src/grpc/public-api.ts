import { NO_ACCESS_CONTROL, type AccessControl } from '@tribune/acl';
import { fairnessOf, type ClientLimits } from '@tribune/client-limits';
import { noRemoteCatalogs, otherDatacenter, PeerReads, SharedWatches, type RemoteCatalogs } from '@tribune/federation';
import { tokenAbroad } from '@tribune/pipeline/forwarding';
import { createPipeline, keyOf, Deadlines } from '@tribune/pipeline';
import type { Clock, Logger, Metrics, Random } from '@tribune/platform';
import {
  COMMAND_BYTES_MAX,
  KV_VALUE_BYTES_MAX,
  valueLimitOf,
  type CatalogApi,
  type JournalApi,
  type KvApi,
  type LeaseApi,
  type LocalCalls,
  type MembershipApi,
  type PublicClient,
  type QueryExecution,
  type QueryResponse,
  type Sender,
  type SessionApi,
  type StateApi,
} from '@tribune/protocol';
import {
  EntryWrites,
  Fence,
  LeaderHold,
  LeaderWatch,
  Writes,
  type Permits,
  type StoredAnswers,
} from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { Tenancy, Tenant } from '@tribune/tenancy';
import { catalogApiDefaults } from '../wiring/options';
import { PreparedQueryService } from '../core/prepared-query/prepared-query.service';
import { createQueryResources } from '../core/queries/query-run';
import { KeyHistory } from '../core/kv/key-history';
import { Leases } from '../core/lease/leases';
import { Renewals } from '../core/lease/renewals';
import { SessionService } from '../core/session/session.service';
import { Watches } from '../core/watch/watches';
import { PublicCatalog } from './catalog';
import { PublicKv } from './kv';
import { publicLeases } from './leases';
import { CATALOG_METHODS, KV_METHODS, LEASE_METHODS, SESSION_METHODS } from './methods';
import type { PublicApiOptions } from './options';
import { Pages } from './pages';
import { pipedApi, type Client, type Sources } from './piped-api';
import { PublicState } from './public-state';
import { RepeatedQueries } from './repeated-queries';
import { replicatedWatch } from './replicated-watches';
import { PublicSessions } from './sessions';
import type { CallTenant } from './call-tenant';
import { firstStateOf } from './first-state';
import type { GrpcCall } from './grpc-call';
import { catalogInTenant, kvInTenant, leasesInTenant } from './tenant-calls';

export interface PublicApiCollaborators {
  readonly state: StateApi;
  readonly journal: JournalApi;
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Whether namespaces and admin partitions are enabled. @default as the view says */
  readonly tenancy?: Tenancy;
  /** @default no other datacenters */
  readonly remote?: RemoteCatalogs;
  /** @default no access control */
  readonly access?: AccessControl;
  /** Shared with the HTTP API, which closes them. @default new ones */
  readonly watches?: Watches;
  /** Shared with the HTTP API, which makes them follow the state. @default none */
  readonly clientLimits?: ClientLimits;
  /** Knows the addresses of agents that are not in the catalog yet. @default nobody does */
  readonly membership?: Pick<MembershipApi, 'members'>;
  /** On a client agent, the API of the servers. */
  readonly servers?: PublicClient | undefined;
  /** What a client agent may answer from `view` after all. @default nothing */
  readonly permits?: Permits | undefined;
  /** Only a client agent has them. */
  readonly stored?: StoredAnswers | undefined;
  /** Fetches a token that is unknown here from the primary datacenter. @default this is the primary */
  readonly findToken?: ((secret: string) => Promise<void> | undefined) | undefined;
}

/** The public API inside this process. Without `sender`, this agent asks for itself. Running watches outlast `close`. */
export interface PublicApi extends PublicClient {
  /** The catalog for the DNS gateway of this process. */
  dnsCatalogFor(token: () => string): CatalogApi;
  /** Resolves with whether this agent follows a leader that commits, or does so within `patienceMs`. */
  hasLeader(patienceMs: number): Promise<boolean>;
  reload(settings: PublicApiOptions): void;
}

/** The public gRPC services, for applications and the DNS gateway. */
export function createPublicApi(settings: PublicApiOptions, collaborators: PublicApiCollaborators): PublicApi {
  const { state, view, clock, random, logger, metrics, access = NO_ACCESS_CONTROL } = collaborators;
  const { membership, servers, permits } = collaborators;
  const asksServers = servers !== undefined;
  // The services keep this object, so that a reload reaches them.
  const options = { sessionTtlMinNs: catalogApiDefaults.sessionTtlMinNs, ...settings };
  const { datacenter } = options;
  const { remote = noRemoteCatalogs(datacenter) } = collaborators;
  const hold = new LeaderHold(clock, random, options);
  const fence = new Fence(state, view, hold);
  const leader = new LeaderWatch(state, view, fence, clock, options);
  const writes = new Writes(state, hold);
  const resources = createQueryResources(catalogApiDefaults.limits);
  const remoteWatches = new SharedWatches();
  const entryWrites = new EntryWrites(writes, fence, access);
  const peers = new PeerReads(view, remote);
  const queries = new PreparedQueryService(view, entryWrites, resources, remote, peers, random, clock, logger, options);
  const { watches = new Watches(collaborators) } = collaborators;
  const history = new KeyHistory(fence, collaborators.journal);
  const renewals = new Renewals(state, clock);
  const leases = new Leases(writes, renewals, fence, view, clock, random, options, membership);
  const sessions = new SessionService(state, writes, fence, random, view, options);
  const pages = new Pages(clock);
  const pipeline = createPipeline({
    ...{ datacenter, leaderHoldMs: options.leaderHoldMs, state, view, access, clock, random, permits, asksServers },
    tenancy: collaborators.tenancy,
    stored: collaborators.stored,
    limits: collaborators.clientLimits,
    fairness: fairnessOf(collaborators),
    findToken: collaborators.findToken,
    reaches: () => !asksServers,
  });
  const { guards } = pipeline;
  const deadlines = new Deadlines(clock, options.leaderHoldMs);
  const parts = { pipeline, deadlines, access, firstState: firstStateOf(view, clock) };
  const own: Sender = { node: options.nodeName, address: '' };
  const stateOf = (call: GrpcCall): PublicState =>
    new PublicState({ leader, writes, watches, guards, pages, deadlines }, call);
  const catalogSources = (
    token: () => string,
    sender?: Sender,
    named?: Partial<Tenant>,
  ): Sources<LocalCalls<CatalogApi>> => ({
    here: (call) =>
      inTenant(
        call,
        catalogInTenant,
        new PublicCatalog(datacenter, { view, fence, state: stateOf(call), queries, peers, remote }),
      ),
    server: () => servers!.catalogFor(token, sender ?? own, named),
    // With ACLs, the agent's own calls, such as those for DNS, have the stored answers instead.
    get agentBytesMax() {
      return permits && (named || permits.areUnrestricted) ? 0 : undefined;
    },
    datacenter: (call) => {
      const there = remote.catalogFor(call.datacenter, () => tokenAbroad(call.caller), sender);
      return inTenant(
        call,
        catalogInTenant,
        otherDatacenter(there, call.datacenter, remoteWatches, (what) => keyOf(call, 'token', what)),
      );
    },
  });
  const repeated = permits && new RepeatedQueries(options.nodeName, { view, resources, random });
  const forDns: Pick<Sources<LocalCalls<CatalogApi>>, 'replica' | 'answered'> | undefined = repeated && {
    replica: (name, args) =>
      name === 'executeQuery'
        ? repeated.queryFor(args[0] as QueryExecution)
        : replicatedWatch({ view, guards }, name, args),
    answered: (name, [execution], response) =>
      name === 'executeQuery' && repeated.note(execution as QueryExecution, response as QueryResponse),
  };
  const clientOf = (token: () => string, sender = own, named?: Partial<Tenant>): Client => ({ token, sender, named });
  const valueLimitFor = (sender: Sender | undefined): number => {
    const here = Math.min(options.valueBytesMax ?? KV_VALUE_BYTES_MAX, view.serverValueBytesMax ?? Infinity);
    return sender?.valueBytesMax === undefined ? here : valueLimitOf(sender.valueBytesMax, here);
  };
  const gauge = metrics.gauge('tribune_catalog_api_watches', 'Watches of the public API', ['kind']);
  const collect = (): void => {
    gauge.set({ kind: 'watchers' }, watches.counts.watchers);
    gauge.set({ kind: 'subjects' }, watches.counts.subjects);
  };
  Object.assign(gauge, { collect });
  return {
    catalogFor(...given: Parameters<typeof clientOf>) {
      const client = clientOf(...given);
      return pipedApi(
        CATALOG_METHODS,
        catalogSources(...given),
        { ...client, isGateway: client.sender.isComponent },
        parts,
      );
    },
    dnsCatalogFor(token) {
      const client = { ...clientOf(token), isGateway: true };
      return pipedApi(CATALOG_METHODS, Object.assign(catalogSources(token), forDns), client, parts);
    },
    kvFor(token, sender, named) {
      const limit = valueLimitFor(sender);
      const sources: Sources<LocalCalls<KvApi>> = {
        here: (call) =>
          inTenant(call, kvInTenant, new PublicKv({ state: stateOf(call), history, valueBytesMax: limit })),
        agentBytesMax: permits && Math.min(limit, COMMAND_BYTES_MAX),
        server: () => servers!.kvFor(token, sender && { ...sender, valueBytesMax: limit }, named),
      };
      return pipedApi(KV_METHODS, sources, clientOf(token, sender, named), parts);
    },
    leasesFor(...client) {
      const sources: Sources<LocalCalls<LeaseApi>> = {
        here: (call) => inTenant(call, leasesInTenant, publicLeases(leases, call.caller, client[1]?.call)),
        server: () => servers!.leasesFor(...client),
      };
      return pipedApi(LEASE_METHODS, sources, clientOf(...client), parts);
    },
    sessionsFor(token, sender, named) {
      const limit = valueLimitFor(sender);
      const sources: Sources<SessionApi> = {
        here(call) {
          const ofCall = stateOf(call);
          const kv = new PublicKv({ state: ofCall, history, valueBytesMax: limit });
          return new PublicSessions(sessions, { state: ofCall, kv, view, clock, served: sender?.call }, call);
        },
        agentBytesMax: permits && Math.min(limit, COMMAND_BYTES_MAX),
        server: () => servers!.sessionsFor(token, sender && { ...sender, valueBytesMax: limit }, named),
      };
      return pipedApi(SESSION_METHODS, sources, clientOf(token, sender, named), parts);
    },
    hasLeader: (patienceMs) => leader.hasLeader(patienceMs),
    reload: (next) => void Object.assign(options, next),
    close() {
      if (!collaborators.watches) watches.close();
    },
  };
}

/** Returns an API that takes the names of this call. Without tenants, and for components, they are the stored ones. */
const inTenant = <Api, Local>(
  { tenantOfCall }: GrpcCall,
  translate: (api: Api, tenant: CallTenant) => Local,
  api: NoInfer<Api>,
): Local => (tenantOfCall ? translate(api, tenantOfCall) : (api as unknown as Local));
