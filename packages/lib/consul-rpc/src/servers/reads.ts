import type { Form } from '@tribune/consul-data/forms';
import {
  checkRecord,
  decodeJson,
  encodeJson,
  importedHealthRecord,
  instanceRecord,
  keyRecord,
  list,
  nodeRecord,
  parseGoDuration,
  serviceHealthRecord,
  serviceNodeRecord,
  sortedMap,
  txnCheck,
  txnNode,
  type OperationName,
  type Type,
} from '@tribune/http-api';
import { aggregatedStatus, checkIn, indexedCheck, indexedNode, nodeIn, type CheckServiceNode } from '@tribune/model';
import { checkOf, healthOf, nodeOf } from '@tribune/state-store';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import { encodeBody } from '../http/request-body';
import {
  checksInStateRequest,
  dcSpecificRequest,
  indexedCheckServiceNodes,
  indexedHealthChecks,
  indexedNodes,
  indexedNodeServices,
  indexedServiceNodes,
  indexedServices,
  nodeSpecificRequest,
  serviceSpecificRequest,
} from '../structures/catalog';
import { indexedDirEntries, indexedKeyList, keyListRequest, keyRequest } from '../structures/keys';
import { indexedNodesWithGateways, serviceDumpRequest } from '../structures/mesh';
import {
  preparedQueryExecuteRemoteRequest,
  preparedQueryExecuteRequest,
  preparedQueryExecuteResponse,
} from '../structures/queries';
import type { Meta } from '../structures/read-options';
import type { Asked, Read } from './answer';
import { keyringCall } from './keyring';

type Json = Readonly<Record<string, unknown>>;
type Content = string | Buffer | undefined;

/** `members` are those of the request besides the ones that every read has. */
export const read =
  <Answer extends Meta>(
    method: string,
    request: Form<unknown>,
    answer: Form<Answer>,
    members: (asked: Asked) => object,
    print: (found: Answer, asked: Asked) => Content,
  ): Read =>
  async (asked, { calls, datacenter, signal }) => {
    const given = { ...membersOf(asked), Datacenter: datacenter, ...members(asked) };
    const found = await calls.call(method, [request, given], answer, signal);
    return [found, print(found, asked)];
  };

function membersOf({ query, token }: Asked): Json {
  const meta = query.all('node-meta').map((one) => one.split(/:(.*)/s).slice(0, 2));
  return {
    Token: token,
    Filter: query.get('filter'),
    AllowStale: query.has('stale'),
    RequireConsistent: query.has('consistent'),
    MinQueryIndex: Number(query.get('index')) || 0,
    MaxQueryTime: parseGoDuration(query.get('wait')) ?? 0,
    MergeCentralConfig: query.has('merge-central-config'),
    ...(meta.length > 0 && { NodeMetaFilters: Object.fromEntries(meta) as object }),
  };
}

/** Rows as this version has them, from the members of Consul's structures. */
const rowsOf = <T>(type: Type<T>, given: unknown): readonly T[] =>
  decodeJson(encodeBody(given ?? []), list(type), false) ?? [];
export const instancesOf = (given: unknown): readonly CheckServiceNode[] =>
  rowsOf(importedHealthRecord, given).map((one) => healthOf(one));

const tagged = ({ name, query }: Asked): object => ({
  ServiceName: name,
  ...(query.has('tag') && { TagFilter: true, ServiceTags: query.all('tag'), ServiceTag: query.get('tag') }),
});

const HEALTH_FILTER_PASSING = 2;

const health = (kind: object): Read =>
  read(
    'Health.ServiceNodes',
    serviceSpecificRequest,
    indexedCheckServiceNodes,
    (asked) => ({
      ...tagged(asked),
      ...kind,
      ...(asked.query.has('passing') && { HealthFilterType: HEALTH_FILTER_PASSING }),
    }),
    ({ Nodes }, { query, hasTenants }) => {
      const rows = instancesOf(Nodes);
      // Earlier versions leave this to the agents.
      const shown = query.has('passing') ? rows.filter(({ checks }) => aggregatedStatus(checks) === 'passing') : rows;
      return encodeJson(shown.map((row) => serviceHealthRecord.print(row, hasTenants)));
    },
  );

const checks = (method: string, request: Form<unknown>, members: (name: string) => object): Read =>
  read(
    method,
    request,
    indexedHealthChecks,
    ({ name }) => members(name),
    ({ HealthChecks }, { hasTenants }) =>
      encodeJson(
        rowsOf(txnCheck, HealthChecks).map((row) =>
          checkRecord.print(indexedCheck(checkIn(DEFAULT_TENANT, checkOf(row, '')), row), hasTenants),
        ),
      ),
  );

/** The members of an instance and its node, which stand side by side. */
function nested(flat: Json): object {
  const { ID, Node, Address, Datacenter, TaggedAddresses, NodeMeta: Meta, CreateIndex, ModifyIndex, ...others } = flat;
  const service = Object.entries(others).map(([name, value]) => [name.replace(/^Service/, ''), value]);
  return {
    Node: { ID, Node, Address, Datacenter, TaggedAddresses, Meta },
    Service: { ...Object.fromEntries(service), Service: flat['ServiceName'], CreateIndex, ModifyIndex },
  };
}

const instances = (kind: object): Read =>
  read(
    'Catalog.ServiceNodes',
    serviceSpecificRequest,
    indexedServiceNodes,
    (asked) => ({ ...tagged(asked), ...kind }),
    ({ ServiceNodes }, { hasTenants }) =>
      encodeJson(
        instancesOf((ServiceNodes ?? []).map((one) => nested(one!))).map((row) =>
          serviceNodeRecord.print(row, hasTenants),
        ),
      ),
  );

/** A node with its services, by their ids or as a list. */
const ofNode = (shape: (services: readonly (readonly [string, object])[]) => unknown): Read =>
  read(
    'Catalog.NodeServices',
    nodeSpecificRequest,
    indexedNodeServices,
    ({ name }) => ({ Node: name }),
    ({ NodeServices: found }, { hasTenants }) => {
      if (!found) return 'null';
      const rows = instancesOf(Object.values(found.Services ?? {}).map((Service) => ({ Node: found.Node, Service })));
      const [node] = rowsOf(txnNode, [found.Node]).map((row) =>
        indexedNode(nodeIn(DEFAULT_TENANT, nodeOf(row, '')), row),
      );
      const services = rows.map(({ service }) => [service.id, instanceRecord.print(service, hasTenants)] as const);
      return encodeJson({ Node: nodeRecord.print(node!, hasTenants), Services: shape(services) });
    },
  );

const entries = (method: string): Read =>
  read(
    method,
    keyRequest,
    indexedDirEntries,
    ({ name }) => ({ Key: name }),
    ({ Entries }, { query, hasTenants }) => {
      const found = Entries ?? [];
      if (found.length === 0) return undefined;
      if (query.has('raw')) return found[0]!.Value ?? Buffer.alloc(0);
      return encodeJson(rowsOf(keyRecord, found).map((row) => keyRecord.print(row, hasTenants)));
    },
  );

const keys = read(
  'KVS.ListKeys',
  keyListRequest,
  indexedKeyList,
  ({ name, query }) => ({ Prefix: name, Seperator: query.get('separator') }),
  ({ Keys }) => (Keys?.length ? encodeJson(Keys) : undefined),
);
const [entry, tree] = [entries('KVS.Get'), entries('KVS.List')];

const executed = (method: string, request: Form<unknown>, members: (asked: Asked) => object): Read =>
  read(
    method,
    request,
    preparedQueryExecuteResponse,
    (asked) => ({ ...members(asked), Limit: Number(asked.query.get('limit')), Connect: asked.query.has('connect') }),
    ({ Service, Nodes, DNS, Datacenter, PeerName, Failovers }, { hasTenants }) => {
      const rows = instancesOf(Nodes).map((row) => serviceHealthRecord.print(row, hasTenants));
      return encodeJson({ Service, Nodes: rows, DNS, Datacenter, PeerName, Failovers });
    },
  );

/** No clients reach these two: failover and the mesh need them. */
type Inner = 'POST /v1/internal/query' | 'GET /v1/internal/instances/{kind}';

/** What can be asked of a datacenter of Consul. */
export const reads: Readonly<Partial<Record<OperationName | Inner, Read>>> = {
  'GET /v1/operator/keyring': keyringCall('list'),
  'POST /v1/operator/keyring': keyringCall('install'),
  'PUT /v1/operator/keyring': keyringCall('use'),
  'DELETE /v1/operator/keyring': keyringCall('remove'),
  'GET /v1/health/service/{service}': health({}),
  'GET /v1/health/connect/{service}': health({ Connect: true }),
  'GET /v1/health/ingress/{service}': health({ Ingress: true }),
  'GET /v1/health/checks/{service}': checks('Health.ServiceChecks', serviceSpecificRequest, (name) => ({
    ServiceName: name,
  })),
  'GET /v1/health/node/{node}': checks('Health.NodeChecks', nodeSpecificRequest, (name) => ({ Node: name })),
  'GET /v1/health/state/{state}': checks('Health.ChecksInState', checksInStateRequest, (name) => ({ State: name })),
  'GET /v1/catalog/nodes': read(
    'Catalog.ListNodes',
    dcSpecificRequest,
    indexedNodes,
    () => ({}),
    ({ Nodes }, { hasTenants }) =>
      encodeJson(
        rowsOf(txnNode, Nodes).map((row) =>
          nodeRecord.print(indexedNode(nodeIn(DEFAULT_TENANT, nodeOf(row, '')), row), hasTenants),
        ),
      ),
  ),
  'GET /v1/catalog/services': read(
    'Catalog.ListServices',
    dcSpecificRequest,
    indexedServices,
    () => ({}),
    ({ Services }) =>
      encodeJson(
        sortedMap(Object.fromEntries(Object.entries(Services ?? {}).map(([name, tags]) => [name, tags ?? []]))),
      ),
  ),
  'GET /v1/catalog/service/{service}': instances({}),
  'GET /v1/catalog/connect/{service}': instances({ Connect: true }),
  'GET /v1/catalog/node/{node}': ofNode((services) => sortedMap(Object.fromEntries(services))),
  'GET /v1/catalog/node-services/{node}': ofNode((services) =>
    services.length > 0 ? services.map(([, one]) => one) : null,
  ),
  'GET /v1/kv/{key}': (asked, at) =>
    (asked.query.has('keys') ? keys : asked.query.has('recurse') ? tree : entry)(asked, at),
  'GET /v1/query/{name}/execute': executed('PreparedQuery.Execute', preparedQueryExecuteRequest, ({ name }) => ({
    QueryIDOrName: name,
  })),
  'POST /v1/internal/query': executed('PreparedQuery.ExecuteRemote', preparedQueryExecuteRemoteRequest, ({ body }) => ({
    Query: { Service: JSON.parse(body) as object },
  })),
  'GET /v1/internal/instances/{kind}': read(
    'Internal.ServiceDump',
    serviceDumpRequest,
    indexedNodesWithGateways,
    ({ name }) => ({ ServiceKind: name, UseServiceKind: true }),
    ({ Nodes }, { hasTenants }) =>
      encodeJson(instancesOf(Nodes).map((row) => serviceHealthRecord.print(row, hasTenants))),
  ),
};
