import { Inject, Injectable } from '@nestjs/common';
import { enforceEntry, VisibleTables } from '@tribune/acl';
import { PeerReads, Datacenters } from '@tribune/federation';
import { tokenAbroad } from '@tribune/pipeline/forwarding';
import type { PreparedQuery, ServiceQuery } from '@tribune/http-api';
import { answeredHere, Forward, TO_SERVER, type Caller } from '@tribune/pipeline';
import type { Clock, Logger, Random } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import { instanceWithoutCredentials, PREPARED_QUERY, type CheckServiceNode } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { encodeConditions, EntryWrites, type Requester } from '@tribune/replica';
import { entries, inTenant, malformedUuid, type ReadTables, type View } from '@tribune/state-store';
import { conflictOf, findQuery, isAboveQuery, type StoredQuery } from '@tribune/state-store/prepared-queries';
import { inDefaultTenant, inPartition, NO_NAME, tenantOf, unscoped, type StoredName } from '@tribune/tenancy';
import { readRows, type ReadingCall } from '../calls/row-reader';
import type { QueryResources } from '../queries/query-run';
import { CLOCK, LOGGER, OPTIONS, QUERY_RESOURCES, RANDOM, VIEW } from '../../wiring/tokens';
import { serviceOf } from './definition';
import { requireIndex } from '../calls/refusals';
import { instanceTopics } from '../catalog/topics';
import { executeQuery, hasHealthy, rowsIndex, selectImported, sortedNear } from './execution';
import { hasFailover, QueryFailover, searchGroup, type FailoverRequest, type Located } from './failover';
import { problemOf, templateProblem } from './problem';
import { groupPlaces, NO_GROUP } from '../catalog/sameness';
import { tablesWith } from '../catalog/imports';

export const QUERIES: readonly Topic[] = [{ kind: 'entries', of: PREPARED_QUERY }];

export interface Execution {
  /** 0 for all. */
  readonly limit: number;
  readonly connect: boolean;
  /** The node to sort by, instead of the query's own `Near`. `_agent`: this agent's; `_ip`: the one with the client's address. */
  readonly near: string;
  readonly clientAddress: string;
  /** The agent that the client has asked; '' for one of another datacenter. @default this one */
  readonly agentNode?: string | undefined;
}

/** What a query selected. */
interface ExecutedQuery extends Located {
  readonly index: number;
  readonly query: PreparedQuery;
  /** Nearest first. */
  readonly isSorted: boolean;
  /** True if the token may not read some instances that the query selects. */
  readonly isFiltered: boolean;
  /** Every token that may read the instances gets the same ones until the queries or the service change after this index. */
  readonly selectionIndex?: number | undefined;
}

interface Selection {
  readonly instances: readonly CheckServiceNode[];
  readonly isHealthy: boolean;
  readonly isFiltered: boolean;
  readonly near: string;
  /** The index of the service's rows. */
  readonly index?: number;
}

type Found = StoredQuery & { readonly index: number };

@Injectable()
export class PreparedQueryService {
  private readonly failover: QueryFailover;

  constructor(
    @Inject(VIEW) private readonly view: View,
    private readonly entryWrites: EntryWrites,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    remote: Datacenters,
    private readonly peers: PeerReads,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(CLOCK) clock: Clock,
    @Inject(LOGGER) logger: Logger,
    @Inject(OPTIONS) private readonly local: {
      readonly nodeName: string;
      readonly datacenter: string;
      readonly segment?: string;
    },
  ) {
    this.failover = new QueryFailover(remote, { clock, logger });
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

  /** Returns what a client agent needs to keep a stored result up to date. */
  conditionsOf({ query: { Service: service }, instances, peer }: ExecutedQuery): string {
    const demands = {
      onlyPassing: service.OnlyPassing,
      tags: service.Tags ?? [],
      ignoredChecks: service.IgnoreCheckIDs ?? [],
      nodeMeta: Object.keys(service.NodeMeta ?? {}),
      serviceMeta: Object.keys(service.ServiceMeta ?? {}),
      peer,
    };
    return encodeConditions(demands, instances);
  }

  /** Undefined: there is no such query. The read of its definition takes the fence for all further rows. */
  async run(
    idOrName: string,
    execution: Execution,
    isStale: boolean,
    call: ReadingCall,
  ): Promise<ExecutedQuery | undefined | Forward> {
    if (!isStale && this.view.isPartial && (await this.isLeftToServers(idOrName, execution, call))) return TO_SERVER;
    const found = await this.find(call, idOrName, isStale, execution.agentNode);
    if (!found || found instanceof Forward) return found;
    if (found.query.Token === '') return this.runAs(call.caller, found, execution, isStale, call);
    // The query's own token wins, so that users without rights can run it. It lends them instances, but no credentials.
    const executed = await this.runAs(call.caller.as(found.query.Token), found, execution, isStale, call);
    if (executed instanceof Forward) return executed;
    return { ...executed, instances: executed.instances.map(instanceWithoutCredentials), selectionIndex: undefined };
  }

  /** A client agent reaches neither peers nor other datacenters. */
  private async runAs(
    runner: Caller,
    { index, query }: Found,
    execution: Execution,
    isStale: boolean,
    call: ReadingCall,
  ): Promise<ExecutedQuery | Forward> {
    const select = (service: ServiceQuery) => this.select(service, execution, true, call, runner);
    let hasHidden = false;
    const request: FailoverRequest = {
      service: query.Service,
      limit: execution.limit,
      connect: execution.connect,
      consistency: isStale ? 'stale' : 'linearizable',
      token: () => tokenAbroad(runner),
      async selectHere(service) {
        const { instances, isFiltered } = await answeredHere<Selection>(select(service));
        hasHidden ||= isFiltered;
        return instances;
      },
    };
    if (query.Service.SamenessGroup !== '') {
      if (this.view.isPartial) return TO_SERVER;
      const isSorted = (execution.near || query.Service.Near) !== '';
      return { index, query, ...(await this.inGroup(request)), isSorted, isFiltered: hasHidden };
    }
    const selection = await select(query.Service);
    if (selection instanceof Forward) return selection;
    const { near, instances, isHealthy, isFiltered } = selection;
    const { Peer: peer } = query.Service;
    const here = { instances, datacenter: peer === '' ? this.local.datacenter : '', peer, failovers: 0 };
    const isSorted = near !== '';
    const selectionIndex = selection.index && !isFiltered ? Math.max(index, selection.index) : undefined;
    if (isHealthy) return { index, query, ...here, isSorted, isFiltered, selectionIndex };
    if (this.view.isPartial && hasFailover(query.Service)) return TO_SERVER;
    const elsewhere = await this.failover.search(request, here);
    return { index, query, ...elsewhere, isFiltered, isSorted: isSorted && elsewhere.instances === instances };
  }

  /** Call it after `run`, which has waited for the view. */
  hasNamesBelow(name: string, call: ReadingCall): Promise<boolean | Forward> {
    return readRows(call, this.view, QUERIES, true, (tables) => isAboveQuery(tables, name));
  }

  /** Returns whether a stale run needs a server, so that such a query spends none of the servers' rate limit on fences. */
  private async isLeftToServers(idOrName: string, execution: Execution, call: ReadingCall): Promise<boolean> {
    const found = await this.find(call, idOrName, true, execution.agentNode);
    if (!found || found instanceof Forward) return found !== undefined;
    const { Service: service } = found.query;
    const mayLeave = hasFailover(service) || service.Peer !== '' || service.SamenessGroup !== '';
    return mayLeave && (await this.run(idOrName, execution, true, call)) instanceof Forward;
  }

  private inGroup(request: FailoverRequest): Promise<Located> {
    const name = serviceOf(request.service);
    const places = name === undefined ? [] : groupPlaces(this.view.tables, name, request.service.SamenessGroup);
    if (!places) throw serverError(NO_GROUP);
    return searchGroup(request, places, this.local.datacenter);
  }

  /** The instances that a query selects and the token may read, in this datacenter or of a peer. */
  async select(
    service: ServiceQuery,
    execution: Execution,
    isStale: boolean,
    call: ReadingCall,
    caller = call.caller,
  ): Promise<Selection | Forward> {
    const { random, peers } = this;
    const limited = (all: readonly CheckServiceNode[]): readonly CheckServiceNode[] =>
      execution.limit > 0 ? all.slice(0, execution.limit) : all;
    const connect = service.Connect || execution.connect;
    const name = serviceOf(service);
    if (name === undefined) return { near: '', instances: [], isHealthy: false, isFiltered: false };
    const tenant = tenantOf(name);
    if (service.Peer !== '') {
      if (this.view.isPartial) return TO_SERVER;
      const imported = await peers.instances(service.Peer, { service: name, connect }, caller);
      const selected = selectImported(imported, service, random);
      return { near: '', instances: limited(selected), isHealthy: hasHealthy(selected), isFiltered: false };
    }
    const wanted = execution.near || service.Near;
    const topics = instanceTopics(name, { connect, isSorted: wanted !== '' });
    const isPlain = !connect && execution.limit <= 0 && (wanted === '' || wanted === '_agent');
    return readRows(call, this.view, topics, isStale, async (all) => {
      const grant = await caller.grant();
      const { authorizer } = grant;
      const own = inTenant(all, tenant);
      const tables = authorizer.isUnlimited ? own : tablesWith(name, new VisibleTables(own, authorizer), grant);
      const near = this.nodeOf(tables, wanted, execution, tenant.partition);
      const selectIn = (rows: ReadTables) => executeQuery(rows, service, random, { connect, service: name });
      const visible = selectIn(tables);
      const isFiltered = tables instanceof VisibleTables && tables.hasHidden && selectIn(own).length > visible.length;
      if (isFiltered) grant.noteLacks?.(tables.lacks);
      const index = isPlain ? rowsIndex(all, name) : 0;
      const instances = await sortedNear(this.resources, tables, visible, near);
      return { near, isFiltered, index, instances: limited(instances), isHealthy: hasHealthy(instances) };
    });
  }

  find(
    call: ReadingCall,
    idOrName: string,
    isStale: boolean,
    agentNode?: string,
  ): Promise<Found | undefined | Forward> {
    return readRows(call, this.view, QUERIES, isStale, (tables) => {
      const found = findQuery(tables, idOrName, this.segmentOf(tables, agentNode));
      return found && { ...found, index: entries(tables, PREPARED_QUERY).index };
    });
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

function requireExisting(tables: ReadTables, id: string): void {
  const malformed = malformedUuid(id);
  if (malformed !== undefined)
    throw serverError(`Prepared Query lookup failed: failed prepared query lookup: ${malformed}`);
  if (!tables.entries.get(PREPARED_QUERY, unscoped(id)))
    throw serverError(`Cannot modify non-existent prepared query: '${id}'`);
}
