import { may, missingFor, toRead, type Authorizer, type Grant } from '@tribune/acl';
import { mayReadImported, type PeerReads, type RemoteCatalogs } from '@tribune/federation';
import { decodeJson, serviceQuery, type ServiceQuery } from '@tribune/http-api';
import { Forward, unlessForwarded } from '@tribune/pipeline';
import { messageOf } from '@tribune/platform';
import {
  inPartitionOf,
  isAnswered,
  localityOf,
  PEER_ADDRESS,
  peerAddressName,
  VIRTUAL_ADDRESS,
  type CheckServiceNode,
  type Node,
} from '@tribune/model';
import {
  ApiError,
  invalidArgument,
  watchName,
  type CatalogApi,
  type CatalogDeregistration,
  type CatalogRegistration,
  type InstanceKey,
  type InstancesQuery,
  type InTenant,
  type ListOptions,
  type NodesQuery,
  type NodesWatchEvent,
  type QueryExecution,
  type QueryResponse,
  type QueryResult,
  type Revisioned,
  type ServiceNamesWatchEvent,
  type ServiceSummary,
  type ServiceWatchEvent,
  type Topic,
  type Watch,
  type WatchedInstances,
  type WatchOptions,
} from '@tribune/protocol';
import { succeeded, type Fence } from '@tribune/replica';
import { hasTenants, listNodes, listServices, type Command, type ReadTables, type View } from '@tribune/state-store';
import {
  DEFAULT_TENANT,
  inPartition,
  localName,
  lowerCased,
  qualify,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { isToldOfHidden, type FindMissing } from '../core/calls/read-access';
import { nearestFirst } from '../core/catalog/near';
import { GATEWAY_TOPICS, gatewaysTo } from '../core/catalog/gateways';
import type { PreparedQueryService } from '../core/prepared-query/prepared-query.service';
import { kindProjection } from '../core/watch/projections/instances';
import { nodeProjection } from '../core/watch/projections/nodes';
import type { Projection } from '../core/watch/projections/projection';
import { serviceNameProjection } from '../core/watch/projections/service-names';
import { needsOf } from '../core/watch/watch-lacks';
import { instancesOf } from '../core/catalog/instances';
import { withApiErrors } from './api-errors';
import type { Forwarding } from './methods';
import type { List, RowKind } from './pages';
import type { Coverage, PublicState } from './public-state';
import { checkDeregistration, registerCommand } from './registration';
import { INSTANCES, NODES, SERVICES } from './row-kinds';
import { meantCheckId } from '../core/catalog/registration';
import { importProjection, sharedInstances } from './shared-instances';
import { tablesWith, missingOf } from '../core/catalog/imports';

const VIRTUAL_ADDRESSES: readonly Topic[] = [
  { kind: 'entries', of: VIRTUAL_ADDRESS },
  { kind: 'entries', of: PEER_ADDRESS },
];
const CATALOG: readonly Topic[] = [{ kind: 'catalog' }];

/** `catalog.v1`: reads from the view, writes as commands, watches with a shared log of changes. */
export class PublicCatalog implements Forwarding<CatalogApi> {
  constructor(
    private readonly datacenter: string,
    private readonly collaborators: {
      readonly view: View;
      readonly fence: Fence;
      readonly remote: RemoteCatalogs;
      readonly state: PublicState;
      readonly queries: PreparedQueryService;
      readonly peers: PeerReads;
    },
  ) {}

  async register(registration: CatalogRegistration): Promise<{ readonly revision: number }> {
    return this.write(
      registerCommand(registration, this.datacenter, hasTenants(this.collaborators.view.tables)),
      registration.message,
    );
  }

  async deregister(deregistration: CatalogDeregistration): Promise<{ readonly revision: number }> {
    checkDeregistration(deregistration);
    const { node, serviceId, checkId: given, message } = deregistration;
    const checkId = given && (await withApiErrors(() => meantCheckId(this.collaborators.fence, node, given)));
    return this.write({ type: 'deregister', node, serviceId, checkId, lasts: true }, message);
  }

  listServices(options: ListOptions = {}): Promise<List<ServiceSummary> | Forward> {
    return this.list(options, SERVICES, 'services', (tables) =>
      [...listServices(tables).value].map(([service, tags]) => ({ service, tags })),
    );
  }

  listNodes({ node, ...options }: NodesQuery = {}): Promise<List<Node> | Forward> {
    if (node === undefined) return this.list(options, NODES, 'nodes', (tables) => listNodes(tables).value);
    const findMissing: FindMissing = ({ authorizer }) => missingFor.node(authorizer, node);
    const scope = { consistency: options.consistency, tenant: tenantOf(node), findMissing };
    return this.collaborators.state.read([{ kind: 'node', node }], scope, ({ nodes }) =>
      [nodes.get(node) ?? []].flat(),
    );
  }

  private list<Row>(
    options: ListOptions,
    kind: RowKind<Row>,
    rows: 'services' | 'nodes',
    query: (tables: ReadTables) => readonly Row[],
  ): Promise<List<Row> | Forward> {
    const { state } = this.collaborators;
    const { consistency, tenant = DEFAULT_TENANT } = options;
    const scope = { consistency, tenant, findMissing: missingAmong(rows, tenant) };
    return state.list(options, { kind, read: () => state.read(CATALOG, scope, query) });
  }

  instances(query: InstancesQuery): Promise<List<CheckServiceNode> | Forward> {
    const read = (): Promise<List<CheckServiceNode> | Forward> =>
      unlessForwarded(this.found(query), (found) => ({
        ...found,
        value: nearestFirst(found.value, query.locality ?? null, localityOf),
      }));
    return this.collaborators.state.list(query, { kind: INSTANCES, read });
  }

  private async found(query: InstancesQuery): Promise<List<CheckServiceNode> | Forward> {
    const { service, address, consistency } = query;
    const tenant = service === '' ? (query.tenant ?? DEFAULT_TENANT) : undefined;
    const scope = { consistency, tenant, findMissing: tenant ? missingAmong('services', tenant) : missingOf(service) };
    if (service === '' && address === undefined) throw invalidArgument('service', 'is empty, and there is no address');
    if (query.peer !== undefined && query.samenessGroup !== undefined)
      throw invalidArgument('sameness_group', 'and peer exclude one another');
    if (query.peer !== undefined) return this.imported(query, query.peer);
    const isShared = query.samenessGroup !== undefined || query.exportedTo !== undefined;
    if (isShared) return this.shared(query);
    const gateway = query.ingress ? 'ingress-gateway' : query.apiGateway ? 'api-gateway' : undefined;
    if (gateway)
      return this.collaborators.state.read(GATEWAY_TOPICS, scope, (tables, { authorizer }) =>
        may(authorizer, toRead.service(service))
          ? gatewaysTo(tables, service, gateway).flatMap((name) => instancesOf(tables, name, query))
          : [],
      );
    const topics: readonly Topic[] = service === '' ? CATALOG : [{ kind: 'service', service }];
    return this.collaborators.state.read(topics, scope, (tables, grant) =>
      service === ''
        ? withAddress(tables, address!, query)
        : instancesOf(tablesWith(service, tables, grant), service, query),
    );
  }

  private shared(query: InstancesQuery): Promise<List<CheckServiceNode> | Forward> {
    if (query.service === '' || query.ingress || query.apiGateway)
      throw invalidArgument(
        query.samenessGroup ? 'sameness_group' : 'exported_to',
        'needs a service, and excludes gateways',
      );
    const { consistency } = query;
    return this.collaborators.state.read(GATEWAY_TOPICS, { consistency }, (tables, grant) =>
      sharedInstances(tables, grant, query),
    );
  }

  async executeQuery(given: QueryExecution): Promise<QueryResponse | Forward> {
    const { query, serviceJson, limit = 0, connect = false, clientAddress = '' } = given;
    const isStale = given.consistency === 'stale';
    const { queries, state, view } = this.collaborators;
    // Who names the datacenter is elsewhere, so that its own agent has no distance to the instances.
    const agentNode = given.datacenter === undefined ? state.caller.origin.node || undefined : '';
    const execution = { limit, connect, near: '', clientAddress, agentNode };
    if (serviceJson !== undefined) {
      const service = serviceFrom(serviceJson, hasTenants(this.collaborators.view.tables), given.tenant);
      const selection = await withApiErrors(() =>
        queries.select({ ...service, Near: '' }, execution, isStale, state.call),
      );
      if (selection instanceof Forward) return selection;
      const { instances, isFiltered } = selection;
      return {
        revision: view.revision,
        value: this.result(service.Service, instances),
        ...(await this.told(isFiltered)),
      };
    }
    if (query === '') throw invalidArgument('query', 'is empty');
    const executed = await withApiErrors(() => queries.run(query, execution, isStale, state.call));
    if (executed instanceof Forward) return executed;
    const hasNamesBelow =
      !executed?.instances.length && (await withApiErrors(() => queries.hasNamesBelow(query, state.call)));
    if (hasNamesBelow instanceof Forward) return hasNamesBelow;
    const response = { revision: view.revision, ...(hasNamesBelow && { hasNamesBelow }) };
    if (!executed) return { ...response, value: undefined };
    const { instances, isSorted, datacenter, failovers, selectionIndex } = executed;
    const { Service, DNS } = executed.query;
    const order = { isSorted, ...(Service.Near === '_ip' && { isNearClient: true as const }) };
    const found = { ...order, dnsTtl: DNS.TTL, datacenter, failovers, ...(selectionIndex && { selectionIndex }) };
    return {
      ...response,
      value: {
        ...this.result(Service.Service, instances),
        ...found,
        conditions: queries.conditionsOf(executed),
      },
      ...(await this.told(executed.isFiltered)),
    };
  }

  async virtualAddress(service: StoredName, peer = ''): Promise<string | Forward> {
    if (service === '') throw invalidArgument('service', 'is empty');
    const addressOf = ({ entries }: ReadTables, { authorizer }: Grant): string => {
      const isAllowed =
        peer === '' ? may(authorizer, toRead.service(service)) : mayReadImported(authorizer, tenantOf(service));
      const entry =
        peer === ''
          ? entries.get(VIRTUAL_ADDRESS, lowerCased(service))
          : entries.get(PEER_ADDRESS, peerAddressName(inPartitionOf(service, localName(peer)), service));
      return entry && isAllowed ? (JSON.parse(entry.value) as string) : '';
    };
    return unlessForwarded(this.collaborators.state.readAll(VIRTUAL_ADDRESSES, addressOf, true), ({ value }) => value);
  }

  listDatacenters(): Promise<readonly string[]> {
    return this.collaborators.remote.names();
  }

  async *watch(
    service: StoredName,
    { connect = false, kind, tenant = DEFAULT_TENANT, ...options }: WatchOptions & WatchedInstances,
    signal: AbortSignal,
  ): Watch<ServiceWatchEvent> {
    if (service === '' && !kind) throw invalidArgument('service', 'is empty');
    if (service !== '' && kind) throw invalidArgument('kind', 'and service exclude one another');
    const project = (rules: Authorizer, grant: Grant): Projection<CheckServiceNode, InstanceKey> =>
      kind ? kindProjection(kind, rules, tenant) : importProjection(service, connect, grant);
    yield* this.collaborators.state.watch(
      watchName(service, { connect, kind, tenant }),
      project,
      kind ? this.coverageOf('services', tenant) : { findMissing: missingOf(service), needs: needsOf.service(service) },
      { ...options, tenant: kind ? tenant : tenantOf(service) },
      signal,
    );
  }

  async *watchServices(
    { tenant = DEFAULT_TENANT, ...options }: WatchOptions & InTenant,
    signal: AbortSignal,
  ): Watch<ServiceNamesWatchEvent> {
    yield* this.collaborators.state.watch(
      qualify(tenant, 'service-names'),
      (rules) => serviceNameProjection(rules, tenant),
      this.coverageOf('services', tenant),
      { ...options, tenant },
      signal,
    );
  }

  async *watchNodes(
    { node, tenant = DEFAULT_TENANT, ...options }: WatchOptions & InTenant & { readonly node?: StoredName },
    signal: AbortSignal,
  ): Watch<NodesWatchEvent> {
    const name = node === undefined ? inPartition(tenant.partition, 'node-rows') : `node-row/${node.toLowerCase()}`;
    const coverage: Coverage =
      node === undefined
        ? this.coverageOf('nodes', tenant)
        : { findMissing: ({ authorizer }) => missingFor.node(authorizer, node), needs: needsOf.node(node) };
    yield* this.collaborators.state.watch(
      name,
      (rules) => nodeProjection(rules, node, tenant),
      coverage,
      options,
      signal,
    );
  }

  /** A DNS gateway watches whole lists for its own sake, so what they hide from it is no denial. */
  private coverageOf(rows: 'services' | 'nodes', tenant: Tenant): Coverage {
    const needs = this.collaborators.state.isForGateway ? undefined : needsOf[rows](tenant);
    return { findMissing: missingAmong(rows, tenant), needs };
  }

  private async imported(query: InstancesQuery, peer: string): Promise<Revisioned<readonly CheckServiceNode[]>> {
    const { peers, state, view } = this.collaborators;
    const { service, connect = false, tags = [], passingOnly = false } = query;
    const all = await withApiErrors(() => peers.instances(peer, { service, connect }, state.caller));
    const fits = (instance: CheckServiceNode): boolean =>
      tags.every((tag) => instance.service.tags?.includes(tag)) && (!passingOnly || isAnswered(instance, true));
    return { revision: view.revision, value: all.filter(fits) };
  }

  private async told(isFiltered: boolean): Promise<Pick<QueryResponse, 'isFiltered'>> {
    const { caller } = this.collaborators.state;
    return isFiltered && isToldOfHidden(await withApiErrors(() => caller.grant())) ? { isFiltered } : {};
  }

  private result(service: string, instances: readonly CheckServiceNode[]): QueryResult {
    return { service, instances, isSorted: false, dnsTtl: '', datacenter: this.datacenter, failovers: 0 };
  }

  private async write(command: Command, message?: string): Promise<{ readonly revision: number }> {
    const { revision, outcome } = await this.collaborators.state.commit(command, message);
    if (!succeeded(outcome))
      throw new ApiError({ code: 'FAILED_PRECONDITION' }, 'the catalog refused the registration');
    return { revision };
  }
}

const missingAmong =
  (rows: 'services' | 'nodes', tenant: Tenant): FindMissing =>
  ({ authorizer }) =>
    missingFor[rows](authorizer, tenant);

/** The parts of the tenant that the JSON does not name are those of the call. */
function serviceFrom(json: string, isOn: boolean, { partition, namespace } = DEFAULT_TENANT): ServiceQuery {
  try {
    const service = decodeJson(json, serviceQuery, false, isOn);
    return { ...service, Partition: service.Partition || partition, Namespace: service.Namespace || namespace };
  } catch (error) {
    throw invalidArgument('service_json', messageOf(error));
  }
}

/** Searches all instances; used for reverse DNS, which is rare. */
function withAddress(tables: ReadTables, address: string, query: InstancesQuery): readonly CheckServiceNode[] {
  const services = new Set<StoredName>();
  for (const instance of tables.services.rows()) if (instance.address === address) services.add(instance.service);
  return [...services].sort().flatMap((service) => instancesOf(tables, service, query));
}
