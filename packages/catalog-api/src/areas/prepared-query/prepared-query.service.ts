import { Inject, Injectable } from '@nestjs/common';
import { enforceEntry, lacksAmong, may, lackOf, toRead, toWrite, VisibleTables, type Grant } from '@tribune/acl';
import { PeerReads, type RemoteCatalogs } from '@tribune/federation';
import { tokenAbroad, withWanAddresses } from '@tribune/pipeline/forwarding';
import type { PreparedQuery, ServiceQuery } from '@tribune/http-api';
import type { Caller } from '@tribune/pipeline';
import type { Clock, Logger, Random } from '@tribune/platform';
import { HttpError, notFound, serverError } from '@tribune/platform/http-error';
import { instanceWithoutCredentials, PREPARED_QUERY, type CheckServiceNode } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { EntryWrites, type Requester } from '@tribune/replica';
import { entries, inTenant, malformedUuid, type ReadTables } from '@tribune/state-store';
import {
  conflictOf,
  findQuery,
  isAboveQuery,
  isTemplate,
  stored,
  type StoredQuery,
} from '@tribune/state-store/prepared-queries';
import { inDefaultTenant, inPartition, NO_NAME, tenantOf, unscoped, type StoredName } from '@tribune/tenancy';
import type { Evaluated } from '../../http/answers/content';
import type { Once } from '../../http/answers/reads';
import { TopicReads } from '../../http/answers/topic-reads';
import { sortNear } from '../catalog/near';
import { healthJson } from '../health/health.json';
import { protectionHeaders } from '../health/health.service';
import { QueryRun, type QueryResources } from '../../http/queries/query-run';
import { CLOCK, LOGGER, OPTIONS, QUERY_RESOURCES, RANDOM, REMOTE_CATALOGS } from '../../http/tokens';
import { preparedQueryJson, serviceOf } from './definition';
import { isToldOfHidden } from '../../http/answers/read-access';
import { requireIndex } from '../../http/given-index';
import { instanceTopics } from '../catalog/query-parameters';
import { executeQuery, hasHealthy, selectImported } from './execution';
import { hasFailover, QueryFailover, searchGroup, type FailoverRequest, type Located } from './failover';
import { problemOf, templateProblem } from './problem';
import { tenantJson } from '../../http/tenant-json';
import { groupPlaces, NO_GROUP } from '../health/sameness';
import { EXPORT_TOPICS, tablesWith } from '../catalog/imports';

export const QUERIES: readonly Topic[] = [{ kind: 'entries', of: PREPARED_QUERY }];

export interface Execution {
  /** 0 for all. */
  readonly limit: number;
  readonly connect: boolean;
  /** The node to sort by, instead of the query's own `Near`. `_agent`: this agent's; `_ip`: the one with the client's address. */
  readonly near: string;
  readonly clientAddress: string;
  /** The agent that the client has asked; '' for one of another datacenter. @default this one */
  readonly agentNode?: string;
}

/** What a query selected. */
interface ExecutedQuery extends Located {
  readonly index: number;
  readonly query: PreparedQuery;
  /** Nearest first. */
  readonly isSorted: boolean;
  /** True if the token may not read some instances that the query selects. */
  readonly isFiltered: boolean;
}

interface Selection {
  readonly instances: readonly CheckServiceNode[];
  readonly isHealthy: boolean;
  readonly isFiltered: boolean;
  readonly near: string;
}

/** After sorting, the node that was asked from is looked for among this many. */
const OWN_NODE_DEPTH = 10;

@Injectable()
export class PreparedQueryService {
  private readonly failover: QueryFailover;

  constructor(
    private readonly topics: TopicReads,
    private readonly entryWrites: EntryWrites,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    @Inject(REMOTE_CATALOGS) remote: RemoteCatalogs,
    private readonly peers: PeerReads,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(CLOCK) clock: Clock,
    @Inject(LOGGER) logger: Logger,
    @Inject(OPTIONS) private readonly local: {
      readonly nodeName: string;
      readonly datacenter: string;
      readonly segment?: string;
      readonly translatesWanAddresses?: boolean;
    },
  ) {
    this.failover = new QueryFailover(remote, { clock, logger });
  }

  list(tables: ReadTables, grant: Grant, hasTenants: boolean): Evaluated {
    const { index, watch, value } = entries(tables, PREPARED_QUERY);
    const all = value.map(stored);
    const hidden = all.filter(({ query }) => isNamed(query) && !listsQuery(grant, query));
    const needed = hidden.map(({ query }) => toRead.query(query.Name));
    const lacks = () => lacksAmong(grant.authorizer, needed);
    const rows = all.filter(({ query }) => listsQuery(grant, query)).map((one) => visibleJson(one, grant, hasTenants));
    return { index, watch, isFiltered: () => hidden.length > 0, lacks, content: { kind: 'json', value: rows } };
  }

  get(tables: ReadTables, id: string, grant: Grant, hasTenants: boolean): Evaluated {
    const malformed = malformedUuid(id);
    if (malformed !== undefined) throw serverError(`failed prepared query lookup: ${malformed}`);
    const { index, watch } = entries(tables, PREPARED_QUERY);
    const row = tables.entries.get(PREPARED_QUERY, unscoped(id));
    if (!row) throw notFound('Query not found');
    const found = stored(row);
    enforceRead(grant, found.query);
    return { index, watch, content: { kind: 'json', value: [visibleJson(found, grant, hasTenants)] } };
  }

  /** Returns the new query's id. */
  async create(query: PreparedQuery, by: Requester, hasTenants: boolean): Promise<string> {
    if (query.ID !== '') throw serverError('ID must be empty when creating a new prepared query');
    const id = this.random.uuid();
    await this.write({ ...query, ID: id }, false, by, hasTenants);
    return id;
  }

  async update(query: PreparedQuery, by: Requester, hasTenants: boolean): Promise<void> {
    await this.write(query, true, by, hasTenants);
  }

  /** With `cas`, only if the query still has that index. */
  async delete(id: string, by: Requester, cas?: number): Promise<void> {
    await this.entryWrites.write(
      PREPARED_QUERY,
      (tables, grant) => {
        enforceEntry(grant, { kind: PREPARED_QUERY, name: unscoped(id) }, tables);
        requireIndex(cas, tables.entries.get(PREPARED_QUERY, unscoped(id))?.modifyIndex, 'query');
        requireExisting(tables, id);
        return { name: unscoped(id) };
      },
      by,
    );
  }

  async explain(idOrName: string, isStale: boolean, caller: Caller, hasTenants: boolean): Promise<Once> {
    const found = await this.find(idOrName, isStale && this.topics.allowsStale(caller));
    const grant = await caller.grant();
    if (!found) throw notFound('Query not found');
    enforceRead(grant, found.query);
    return { index: found.index, value: { Query: visibleJson(found, grant, hasTenants) } };
  }

  async execute(
    idOrName: string,
    execution: Execution,
    isStale: boolean,
    caller: Caller,
    hasTenants: boolean,
  ): Promise<Once> {
    const executed = await this.run(idOrName, execution, isStale, caller);
    if (!executed) throw notFound('Query not found');
    const { index, query, instances, datacenter, peer, failovers } = executed;
    const nodes = instances.map((row) => healthJson(row, hasTenants));
    const translates = this.local.translatesWanAddresses && datacenter !== this.local.datacenter;
    return {
      index,
      headers: protectionHeaders(instances),
      isFiltered: executed.isFiltered && isToldOfHidden(await caller.grant()),
      value: {
        Service: query.Service.Service,
        ...tenantJson(tenantOf(instances[0]?.service.service ?? serviceOf(query.Service) ?? NO_NAME), hasTenants),
        Nodes: translates ? nodes.map(withWanAddresses) : nodes,
        DNS: query.DNS,
        Datacenter: datacenter,
        PeerName: peer,
        Failovers: failovers,
      },
    };
  }

  /** Undefined: there is no such query. */
  async run(
    idOrName: string,
    execution: Execution,
    acceptsStale: boolean,
    caller: Caller,
  ): Promise<ExecutedQuery | undefined> {
    const isStale = acceptsStale && this.topics.allowsStale(caller);
    if (!isStale && this.topics.isAtClient) await this.forwardEarly(idOrName, execution, caller);
    const found = await this.find(idOrName, isStale, execution.agentNode);
    if (!found) return undefined;
    if (found.query.Token === '') return this.runAs(caller, found, execution, isStale);
    // The query's own token wins, so that users without rights can run it. It lends them instances, but no credentials.
    const executed = await this.runAs(caller.as(found.query.Token), found, execution, isStale);
    return { ...executed, instances: executed.instances.map(instanceWithoutCredentials) };
  }

  private async runAs(
    runner: Caller,
    { index, query }: StoredQuery & { readonly index: number },
    execution: Execution,
    isStale: boolean,
  ): Promise<ExecutedQuery> {
    const request: FailoverRequest = {
      service: query.Service,
      limit: execution.limit,
      connect: execution.connect,
      consistency: isStale ? 'stale' : 'linearizable',
      token: () => tokenAbroad(runner),
      selectHere: async (service) => (await this.select(service, execution, isStale, runner)).instances,
    };
    if (query.Service.SamenessGroup !== '') {
      const isSorted = (execution.near || query.Service.Near) !== '';
      return { index, query, ...(await this.inGroup(request, isStale)), isSorted, isFiltered: false };
    }
    const { near, instances, isHealthy, isFiltered } = await this.select(query.Service, execution, isStale, runner);
    const { Peer: peer } = query.Service;
    const here = { instances, datacenter: peer === '' ? this.local.datacenter : '', peer, failovers: 0 };
    const isSorted = near !== '';
    if (isHealthy) return { index, query, ...here, isSorted, isFiltered };
    if (hasFailover(query.Service)) this.topics.requireServer();
    const elsewhere = await this.failover.search(request, here);
    return { index, query, ...elsewhere, isFiltered, isSorted: isSorted && elsewhere.instances === instances };
  }

  /** Call it after `run`, which has waited for the view. */
  async hasNamesBelow(name: string): Promise<boolean> {
    return (await this.topics.read(QUERIES, true, (tables) => isAboveQuery(tables, name))).value;
  }

  /** Throws if a stale run needs a server, so that such a query spends none of the servers' rate limit on fences. */
  private async forwardEarly(idOrName: string, execution: Execution, caller: Caller): Promise<void> {
    const service = (await this.find(idOrName, true, execution.agentNode))?.query.Service;
    if (service && (hasFailover(service) || service.Peer !== '' || service.SamenessGroup !== ''))
      await this.run(idOrName, execution, true, caller);
  }

  private async inGroup(request: FailoverRequest, isStale: boolean): Promise<Located> {
    this.topics.requireServer();
    const name = serviceOf(request.service);
    const { value: places } = await this.topics.read(EXPORT_TOPICS, isStale, (tables) =>
      name === undefined ? [] : groupPlaces(tables, name, request.service.SamenessGroup),
    );
    if (!places) throw serverError(NO_GROUP);
    return searchGroup(request, places, this.local.datacenter);
  }

  /** The instances that a query selects and the token may read, in this datacenter or of a peer. */
  async select(service: ServiceQuery, execution: Execution, isStale: boolean, caller: Caller): Promise<Selection> {
    const { random, peers } = this;
    const limited = (all: readonly CheckServiceNode[]): readonly CheckServiceNode[] =>
      execution.limit > 0 ? all.slice(0, execution.limit) : all;
    const connect = service.Connect || execution.connect;
    const name = serviceOf(service);
    if (name === undefined) return { near: '', instances: [], isHealthy: false, isFiltered: false };
    const tenant = tenantOf(name);
    if (service.Peer !== '') {
      this.topics.requireServer();
      const imported = await peers.instances(service.Peer, { service: name, connect }, caller);
      const selected = selectImported(imported, service, random);
      return { near: '', instances: limited(selected), isHealthy: hasHealthy(selected), isFiltered: false };
    }
    const grant = await caller.grant();
    const { authorizer } = grant;
    const wanted = execution.near || service.Near;
    const topics = instanceTopics(name, { connect, isSorted: wanted !== '' });
    const { value } = await this.topics.read(topics, isStale && this.topics.allowsStale(caller), async (all) => {
      const own = inTenant(all, tenant);
      const tables = authorizer.isUnlimited ? own : tablesWith(name, new VisibleTables(own, authorizer), grant);
      const near = this.nodeOf(tables, wanted, execution, tenant.partition);
      const selectIn = (rows: ReadTables) => executeQuery(rows, service, random, { connect, service: name });
      const visible = selectIn(tables);
      const isFiltered = tables instanceof VisibleTables && tables.hasHidden && selectIn(own).length > visible.length;
      if (isFiltered) grant.noteLacks?.(tables.lacks);
      return { near, isFiltered, instances: await this.sorted(tables, visible, near) };
    });
    const { near, instances, isFiltered } = await value;
    return { near, isFiltered, instances: limited(instances), isHealthy: hasHealthy(instances) };
  }

  private async find(
    idOrName: string,
    isStale: boolean,
    agentNode?: string,
  ): Promise<(StoredQuery & { readonly index: number }) | undefined> {
    const { value } = await this.topics.read(QUERIES, isStale, (tables) => {
      const found = findQuery(tables, idOrName, this.segmentOf(tables, agentNode));
      return found && { ...found, index: entries(tables, PREPARED_QUERY).index };
    });
    return value;
  }

  private segmentOf(tables: ReadTables, agentNode = this.local.nodeName): string | undefined {
    if (agentNode === this.local.nodeName) return this.local.segment;
    // Another agent has passed the request on to this server, which knows all nodes.
    return tables.nodes.get(inDefaultTenant(agentNode))?.meta?.['consul-network-segment'];
  }

  private nodeOf(
    tables: ReadTables,
    near: string,
    { clientAddress, agentNode }: Execution,
    partition: string,
  ): StoredName {
    const named = near === '_agent' ? (agentNode ?? this.local.nodeName) : near;
    if (near !== '_ip') return named ? inPartition(partition, named) : NO_NAME;
    if (clientAddress === '') return NO_NAME;
    for (const node of tables.nodes.rows()) if (node.address === clientAddress) return node.node;
    return NO_NAME;
  }

  private async sorted(
    tables: ReadTables,
    instances: readonly CheckServiceNode[],
    near: StoredName,
  ): Promise<readonly CheckServiceNode[]> {
    if (near === '') return instances;
    const run = new QueryRun(this.resources, () => true);
    const sorted = [...(await sortNear(run, tables, near, instances, ({ node }) => node.node))];
    const own = sorted.slice(0, OWN_NODE_DEPTH).findIndex(({ node }) => node.node.toLowerCase() === near.toLowerCase());
    if (own > 0) [sorted[0], sorted[own]] = [sorted[own]!, sorted[0]!];
    return sorted;
  }

  private async write(query: PreparedQuery, isUpdate: boolean, by: Requester, hasTenants: boolean): Promise<void> {
    await this.entryWrites.write(
      PREPARED_QUERY,
      (tables, grant) => {
        const value = JSON.stringify(query);
        enforceEntry(grant, { kind: PREPARED_QUERY, name: unscoped(query.ID), value }, tables);
        if (isUpdate) requireExisting(tables, query.ID);
        const problem = problemOf(query, hasTenants);
        if (problem !== undefined) throw serverError(`Invalid prepared query: ${problem}`);
        const conflict = conflictOf(tables, query) ?? templateProblem(query);
        if (conflict !== undefined) throw serverError(`raft apply failed: ${conflict}`);
        return { name: unscoped(query.ID), value, session: query.Session };
      },
      by,
    );
  }
}

const isNamed = (query: PreparedQuery): boolean => query.Name !== '' || isTemplate(query);

/** Queries without a name are listed only for management tokens. */
function listsQuery({ authorizer }: Grant, query: PreparedQuery): boolean {
  return may(authorizer, toWrite.acl()) || (isNamed(query) && may(authorizer, toRead.query(query.Name)));
}

/** Who knows the id of a query without a name may read it. */
function enforceRead(grant: Grant, query: PreparedQuery): void {
  if (!isNamed(query) || listsQuery(grant, query)) return;
  grant.noteLacks?.([lackOf(toRead.query(query.Name))]);
  throw new HttpError(403, 'Permission denied');
}

/** Only management tokens see the token of a query. */
function visibleJson({ query, row }: StoredQuery, { authorizer }: Grant, hasTenants: boolean): object {
  const isHidden = query.Token !== '' && !may(authorizer, toWrite.acl());
  return preparedQueryJson(isHidden ? { ...query, Token: '<hidden>' } : query, row, hasTenants);
}

function requireExisting(tables: ReadTables, id: string): void {
  const malformed = malformedUuid(id);
  if (malformed !== undefined)
    throw serverError(`Prepared Query lookup failed: failed prepared query lookup: ${malformed}`);
  if (!tables.entries.get(PREPARED_QUERY, unscoped(id)))
    throw serverError(`Cannot modify non-existent prepared query: '${id}'`);
}
