import type { importedHealthRecord, registerRequest, txnCheck, txnInstance, txnNode, ValueOf } from '@tribune/http-api';
import {
  catalogDefinitionProblem,
  checkIn,
  defaultPortOf,
  indexedCheck,
  indexedNode,
  indexedService,
  instanceIn,
  instanceProblems,
  isAnyAddress,
  multiError,
  nodeIdProblem,
  nodeIn,
  weightsProblem,
  type CheckServiceNode,
  type HealthCheck,
  type InstanceDraft,
  type JsonObject,
  type Node,
  type RecordIndexes,
} from '@tribune/model';
import { DEFAULT_TENANT, inDefaultTenant, type Local } from '@tribune/tenancy';
import type { RegisterCommand, Unindexed } from './command';

/** Records as clients write them. */
export type GivenNode = ValueOf<typeof txnNode>;
export type GivenInstance = ValueOf<typeof txnInstance>;
export type GivenCheck = ValueOf<typeof txnCheck>;
export type Registration = ValueOf<typeof registerRequest>;

/** The registration as a command, or Consul's error text if it is invalid. */
export function registerCommand(
  request: Registration,
  datacenter: string,
  hasTenants: boolean,
): Local<RegisterCommand> | string {
  const checks = [...(request.checks ?? []), request.check].filter((one) => one !== null);
  const service = request.service && instanceOf(request.service);
  const problem =
    peerProblem([request, request.service, ...checks]) ??
    nodeProblem(request.node, request.id) ??
    (request.address === '' && !request.skipNodeUpdate
      ? 'Must provide address if SkipNodeUpdate is not set'
      : undefined) ??
    (service ? instanceProblem(service, hasTenants) : undefined) ??
    checks.map(({ definition }) => catalogDefinitionProblem(definition)).find(Boolean);
  if (problem !== undefined) return problem;
  return {
    type: 'register',
    node: nodeOf(request, datacenter),
    skipNodeUpdate: request.skipNodeUpdate,
    ...(service ? { service: completeInstance(service) } : {}),
    checks: checks.map((one) => checkOf(one, request.node)),
  };
}

/** Records with a peer name can only be created by cluster peering. */
export const peerProblem = (records: readonly ({ readonly peerName?: string } | null)[]): string | undefined =>
  records.some((record) => record?.peerName) ? 'cannot register requests with PeerName in them' : undefined;

export function nodeProblem(node: string, id: string): string | undefined {
  if (node === '') return 'Must provide node';
  const problem = id === '' ? undefined : nodeIdProblem(id);
  return problem === undefined ? undefined : `Bad node ID: ${problem}`;
}

/** Consul's error text for an invalid instance; undefined if it is valid. */
export function instanceProblem(instance: Local<InstanceDraft>, hasTenants: boolean): string | undefined {
  const problem = multiError(instanceProblems(instance, hasTenants));
  if (problem !== undefined) return problem;
  if (instance.service === '') {
    return instance.id === ''
      ? 'service name (Service.Service) is required; both Service ID (Service.ID) and Service Name cannot be empty'
      : 'Must provide service name (Service.Service) when service ID is provided';
  }
  return isAnyAddress(instance.address) ? 'Invalid service address' : undefined;
}

/** Fills in defaults: the id is the service name, the port is the default one of `ports`. */
export const completeInstance = <Instance extends Local<InstanceDraft>>(instance: Instance): Instance => ({
  ...instance,
  id: instance.id || instance.service,
  port: instance.port || defaultPortOf(instance.ports),
});

export const nodeOf = (given: GivenNode | Registration, datacenter: string): Local<Unindexed<Node>> => ({
  id: given.id,
  node: given.node,
  address: given.address,
  datacenter: given.datacenter || datacenter,
  taggedAddresses: given.taggedAddresses,
  meta: given.meta,
  locality: given.locality,
});

/** The instance of a request, without defaults. Invalid weights are replaced, as in Consul. */
export function instanceOf({
  peerName: _,
  createIndex: _c,
  modifyIndex: _m,
  partition: _p,
  namespace: _n,
  ...given
}: GivenInstance): Local<InstanceDraft> {
  return {
    ...given,
    ports: given.ports?.length ? given.ports : null,
    weights: weightsProblem(given.weights) === undefined ? given.weights : { passing: 1, warning: 1 },
  };
}

export function checkOf(
  {
    peerName: _,
    createIndex: _c,
    modifyIndex: _m,
    partition: _p,
    namespace: _n,
    ...given
  }: GivenCheck & Partial<Local<Unindexed<HealthCheck>>>,
  node: string,
): Local<Unindexed<HealthCheck>> {
  return {
    ...given,
    node: given.node || node,
    checkId: given.checkId || given.name,
    status: given.status || 'critical',
    type: given.type || typeOf(given.definition),
    interval: given.interval ?? '',
    timeout: given.timeout ?? '',
  };
}

/** An instance with its node and checks, as another datacenter or cluster has answered it. `indexes` replace those of its rows. */
export const healthOf = (
  { node, service, checks }: ValueOf<typeof importedHealthRecord>,
  indexes?: RecordIndexes,
): CheckServiceNode => ({
  node: indexedNode(nodeIn(DEFAULT_TENANT, nodeOf(node, '')), indexes ?? node),
  service: indexedService(
    {
      ...instanceIn(DEFAULT_TENANT, completeInstance(instanceOf(service))),
      node: inDefaultTenant(node.node),
      isProtected: service.isProtected || undefined,
    },
    indexes ?? service,
  ),
  checks: (checks ?? []).map((check) =>
    indexedCheck(checkIn(DEFAULT_TENANT, checkOf(check, node.node)), indexes ?? check),
  ),
});

/** The check type of a definition, in Consul's order of precedence. Most types require an interval. */
function typeOf({ Interval, GRPC, HTTP, TTL, TCP, AliasNode, AliasService, ScriptArgs, ...rest }: JsonObject): string {
  const isTimed = Interval !== undefined && !String(Interval).startsWith('-');
  if (GRPC && isTimed) return 'grpc';
  if (HTTP && isTimed) return 'http';
  if (Number(TTL) > 0) return 'ttl';
  if (TCP && isTimed) return 'tcp';
  if (rest['UDP'] && isTimed) return 'udp';
  if (AliasNode || AliasService) return 'alias';
  if (ScriptArgs && rest['DockerContainerID'] && isTimed) return 'docker';
  if (ScriptArgs) return 'script';
  if (rest['H2PING'] && isTimed) return 'h2ping';
  return rest['OSService'] && isTimed ? 'os_service' : '';
}
