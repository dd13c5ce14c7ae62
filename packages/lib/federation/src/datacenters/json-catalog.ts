import type { Agent } from 'node:http';
import { askForWhole } from '@tribune/pipeline/forwarding';
import { decodeJson, importedHealthRecord, list, parseJson, txnNode, type ApiPath } from '@tribune/http-api';
import { withTimeLimit } from '@tribune/platform';
import { indexedNode, nodeIn, type CheckServiceNode, type Node } from '@tribune/model';
import {
  ApiError,
  onlyNode,
  type CatalogApi,
  type InstancesQuery,
  type InTenant,
  type NodesQuery,
  type QueryExecution,
  type QueryResult,
  type ReadConsistency,
  type ReadOptions,
  type Revisioned,
  type Watch,
  type WatchChange,
  type WatchedInstances,
  type WatchEvent,
} from '@tribune/protocol';
import { healthOf, nodeOf } from '@tribune/state-store';
import {
  DEFAULT_TENANT,
  inDefaultTenant,
  isDefaultTenant,
  isQualified,
  qualify,
  type StoredName,
} from '@tribune/tenancy';

const ANSWER_BYTES_MAX = 64 << 20;
/** For whoever does not wait for a change. Milliseconds. */
const ANSWER_MS_MAX = 7_000;

type Parameters = Readonly<Record<string, string | number | boolean | undefined>>;
type Decode<T> = (json: string) => T;
/** What `consul-rpc` answers besides operations of the API. */
type InnerPath = '/v1/internal/query' | `/v1/internal/instances/${string}`;

const health = list(importedHealthRecord);
const nodes = list(txnNode);

const instancesIn: Decode<readonly CheckServiceNode[]> = (json) =>
  (decodeJson(json, health, false) ?? []).map((one) => healthOf(one));
const nodesIn: Decode<readonly Node[]> = (json) =>
  (decodeJson(json, nodes, false) ?? []).map((row) => indexedNode(nodeIn(DEFAULT_TENANT, nodeOf(row, '')), row));

function singleNodeIn(json: string): readonly Node[] {
  const found = parseJson(json) as { readonly Node: object } | null;
  return found ? nodesIn(JSON.stringify([found.Node])) : [];
}

interface Executed {
  readonly Service: string;
  readonly Nodes: readonly object[];
  readonly DNS: { readonly TTL: string };
  readonly Datacenter: string;
  readonly Failovers: number;
}

/** The catalog of a datacenter that is run by Consul, by its HTTP API. It can only be read. */
export class JsonCatalog implements CatalogApi {
  constructor(
    private readonly agent: Agent,
    private readonly token: () => string,
  ) {}

  register(): Promise<never> {
    return this.refuse();
  }

  deregister(): Promise<never> {
    return this.refuse();
  }

  async listServices({ consistency, tenant }: ReadOptions & InTenant = {}) {
    requireDefault('', { tenant });
    const { value, ...result } = await this.ask('/v1/catalog/services', options(consistency), parseJson);
    const services = value as Readonly<Record<string, readonly string[]>>;
    return {
      ...result,
      value: Object.entries(services).map(([service, tags]) => ({ service: qualify(DEFAULT_TENANT, service), tags })),
    };
  }

  async listNodes({ node, consistency, tenant }: NodesQuery = {}): Promise<Revisioned<readonly Node[]>> {
    requireDefault(node ?? '', { tenant });
    if (node === undefined) return this.ask('/v1/catalog/nodes', options(consistency), nodesIn);
    const path: ApiPath = `/v1/catalog/node/${encodeURIComponent(node)}`;
    // Consul also finds a node by its ID.
    return onlyNode(await this.ask(path, options(consistency), singleNodeIn), node);
  }

  async instances(query: InstancesQuery): Promise<Revisioned<readonly CheckServiceNode[]>> {
    const { service, connect, ingress, apiGateway, passingOnly, address, tags = [], consistency } = query;
    requireDefault(service, query);
    // Its servers find neither of these by RPC.
    if (service === '' || apiGateway) return { revision: 0, value: [] };
    const kind = ingress ? 'ingress' : connect ? 'connect' : 'service';
    const path: ApiPath = `/v1/health/${kind}/${encodeURIComponent(service)}`;
    const { value, ...result } = await this.ask(path, { ...options(consistency), passing: passingOnly }, instancesIn);
    const hasTags = (own: readonly string[] | null): boolean =>
      tags.every((tag) => own?.some((one) => one.toLowerCase() === tag.toLowerCase()));
    const fits = ({ service: one }: CheckServiceNode): boolean =>
      hasTags(one.tags) && (address === undefined || one.address === address);
    return { ...result, value: value.filter(fits) };
  }

  async executeQuery(execution: QueryExecution): Promise<Revisioned<QueryResult | undefined>> {
    const { query, serviceJson, limit, connect, consistency } = execution;
    requireDefault('', execution);
    const path = serviceJson === undefined ? executionOf(query) : '/v1/internal/query';
    const parameters = { ...options(consistency), limit: limit || undefined, connect };
    try {
      return await this.ask(path, parameters, resultIn, { body: serviceJson });
    } catch (error) {
      if (error instanceof ApiError && error.message.includes('Query not found'))
        return { revision: 0, value: undefined };
      throw error;
    }
  }

  /** Only the proxies of its own datacenter use it. */
  async virtualAddress(): Promise<string> {
    return '';
  }

  async listDatacenters(): Promise<readonly string[]> {
    return [];
  }

  watch(
    service: string,
    { connect, kind, tenant }: WatchedInstances,
    signal: AbortSignal,
  ): Watch<WatchEvent<CheckServiceNode, never>> {
    requireDefault(service, { tenant });
    const path: ApiPath = `/v1/health/${connect ? 'connect' : 'service'}/${encodeURIComponent(service)}`;
    return this.follow(kind ? `/v1/internal/instances/${kind}` : path, instancesIn, signal);
  }

  watchServices(options: InTenant, signal: AbortSignal): Watch<WatchEvent<StoredName, never>> {
    requireDefault('', options);
    const namesIn = (json: string): StoredName[] => Object.keys(parseJson(json) as object).map(inDefaultTenant);
    return this.follow('/v1/catalog/services', namesIn, signal);
  }

  watchNodes(
    { node: wanted, tenant }: InTenant & { readonly node?: string },
    signal: AbortSignal,
  ): Watch<WatchEvent<Node, never>> {
    requireDefault(wanted ?? '', { tenant });
    const isMeant = ({ node }: Node): boolean => wanted === undefined || node.toLowerCase() === wanted.toLowerCase();
    return this.follow('/v1/catalog/nodes', (json) => nodesIn(json).filter(isMeant), signal);
  }

  /** Everything again after each change. */
  private async *follow<Item>(
    path: ApiPath | InnerPath,
    decode: Decode<readonly Item[]>,
    signal: AbortSignal,
  ): AsyncGenerator<WatchEvent<Item, never>> {
    for (let index = 0; !signal.aborted;) {
      const { revision, value } = await this.ask(path, { stale: true, index: index || undefined }, decode, { signal });
      // Indexes can go back, such as after a restore: the next question must not wait for the former one.
      const isNews = revision !== index;
      index = revision < index ? 0 : revision;
      const change: WatchChange<Item, never> = { kind: 'snapshot', revision, items: value };
      if (isNews) yield { ...change, history: '' };
    }
  }

  private async ask<T>(
    path: ApiPath | InnerPath,
    parameters: Parameters,
    decode: Decode<T>,
    { body, signal }: { readonly body?: string | undefined; readonly signal?: AbortSignal } = {},
  ): Promise<Revisioned<T>> {
    const token = this.token();
    const question = {
      method: body === undefined ? 'GET' : 'POST',
      path: `${path}${queryOf(parameters)}`,
      headers: token === '' ? {} : { 'X-Consul-Token': token },
      signal: signal ?? withTimeLimit(new AbortController().signal, ANSWER_MS_MAX),
      ...(body !== undefined && { body }),
    };
    const answer = await askForWhole(this.agent, question, ANSWER_BYTES_MAX).catch((error: Error) => {
      throw new ApiError({ code: 'UNAVAILABLE' }, error.message);
    });
    const text = answer.body?.toString();
    if (text === undefined) throw new ApiError({ code: 'UNAVAILABLE' }, 'the answer is too long or incomplete');
    if (answer.status === 403) throw new ApiError({ code: 'PERMISSION_DENIED' }, text);
    if (answer.status !== 200) throw new ApiError({ code: 'UNAVAILABLE' }, text);
    const result = { revision: Number(answer.headers['x-consul-index'] ?? 0), value: decode(text) };
    return answer.headers['x-consul-results-filtered-by-acls'] === 'true' ? { ...result, isFiltered: true } : result;
  }

  private async refuse(): Promise<never> {
    throw new ApiError({ code: 'FAILED_PRECONDITION' }, 'the datacenter is run by Consul: register at its own agents');
  }
}

/** Consul's servers are asked without a tenant, so they would answer from `default`. */
function requireDefault(name: string, { tenant }: InTenant): void {
  if (isQualified(name) || (tenant && !isDefaultTenant(tenant)))
    throw new ApiError(
      { code: 'FAILED_PRECONDITION' },
      'the datacenter is run by Consul: only its default namespace can be read',
    );
}

const executionOf = (query: string): ApiPath => `/v1/query/${encodeURIComponent(query)}/execute`;

const options = (consistency: ReadConsistency | undefined): Parameters => ({ stale: consistency === 'stale' });

function queryOf(parameters: Parameters): string {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== false);
  return given.length === 0 ? '' : `?${given.map(([name, value]) => `${name}=${value}`).join('&')}`;
}

function resultIn(json: string): QueryResult {
  const { Service, Nodes, DNS, Datacenter, Failovers } = parseJson(json) as unknown as Executed;
  return {
    ...{ service: Service, instances: instancesIn(JSON.stringify(Nodes)), isSorted: false },
    ...{ dnsTtl: DNS.TTL, datacenter: Datacenter, failovers: Failovers },
  };
}
