import {
  type CheckDefinition,
  type ServiceDefinition,
  type HealthCheck,
  type JsonObject,
  localInstance,
  exactJson,
  parseExactJson,
} from '@tribune/model';
import { decodedName, decodedNames } from '@tribune/tenancy';
import type { AgentOutcome, LocalNode, LocalService } from '../api/agent';
import type { AgentProto, Received, Sent } from './messages';
import { WireError } from './state-wire';

const invalid = (field: string, problem: string): WireError =>
  new WireError({ code: 'WIRE_INVALID', field }, `${field} ${problem}`);

type Service = ServiceDefinition['service'];

const orNull = <T extends object>(value: T): T | null => (Object.keys(value).length === 0 ? null : value);

export const serviceToWire = (service: Service): Sent<AgentProto['Service']> => ({
  id: service.id,
  service: service.service,
  kind: service.kind,
  tags: service.tags ?? [],
  address: service.address,
  port: service.port,
  taggedAddresses: service.taggedAddresses ?? {},
  meta: service.meta ?? {},
  weights: service.weights,
  enableTagOverride: service.enableTagOverride,
  proxyJson: service.proxy === null ? '' : exactJson(service.proxy),
  connectNative: service.connectNative,
  ports: service.ports ?? [],
  socketPath: service.socketPath ?? '',
  locality: service.locality ?? null,
});

export function serviceFromWire(wire: Received<AgentProto['Service']> | null): Service {
  if (!wire) throw invalid('service', 'is missing');
  const addresses = Object.entries(wire.taggedAddresses).map(
    ([name, { address, port }]) => [name, { address, port: integer(port, 'tagged_addresses.port') }] as const,
  );
  return {
    id: decodedName(wire.id),
    service: decodedName(wire.service),
    kind: wire.kind,
    tags: wire.tags.length > 0 ? wire.tags : null,
    address: wire.address,
    port: integer(wire.port, 'port'),
    taggedAddresses: orNull(Object.fromEntries(addresses)),
    meta: orNull({ ...wire.meta }),
    weights: {
      passing: integer(wire.weights?.passing ?? 1, 'weights.passing'),
      warning: integer(wire.weights?.warning ?? 1, 'weights.warning'),
    },
    enableTagOverride: wire.enableTagOverride,
    proxy: wire.proxyJson === '' ? null : proxyFromWire(wire.proxyJson),
    connectNative: wire.connectNative,
    ports: wire.ports.length > 0 ? wire.ports.map((one) => ({ ...one, port: integer(one.port, 'ports.port') })) : null,
    socketPath: wire.socketPath,
    locality: wire.locality,
  };
}

function proxyFromWire(text: string): JsonObject {
  try {
    return parseExactJson(text) as JsonObject;
  } catch {
    throw invalid('proxy_json', 'is not JSON');
  }
}

export const localServiceToWire = ({ service, fromFile }: LocalService): Sent<AgentProto['LocalService']> => ({
  service: serviceToWire(service),
  fromFile,
});

export const localServiceFromWire = ({ service, fromFile }: Received<AgentProto['LocalService']>): LocalService => ({
  service: localInstance(serviceFromWire(service)),
  fromFile,
});

export const checkToWire = (check: HealthCheck): Sent<AgentProto['Check']> => ({
  node: check.node,
  checkId: check.checkId,
  name: check.name,
  status: check.status,
  notes: check.notes,
  output: check.output,
  serviceId: check.serviceId,
  serviceName: check.serviceName,
  serviceTags: check.serviceTags ?? [],
  type: check.type,
  interval: check.interval,
  timeout: check.timeout,
  exposedPort: check.exposedPort,
});

export const checkFromWire = (wire: Received<AgentProto['Check']>): HealthCheck =>
  decodedNames({
    ...wire,
    serviceTags: wire.serviceTags.length > 0 ? wire.serviceTags : null,
    exposedPort: integer(wire.exposedPort, 'exposed_port'),
    definition: {},
    createIndex: 0,
    modifyIndex: 0,
  });

export const checkDefinitionToWire = (definition: CheckDefinition): Sent<AgentProto['CheckDefinition']> => ({
  ...definition,
  expectedStatus: definition.expectedStatus ?? '',
  expectedBody: definition.expectedBody ?? '',
  startPeriodNs: definition.startPeriodNs ?? 0,
  isGuarded: definition.isGuarded ?? false,
  header: Object.fromEntries(Object.entries(definition.header).map(([name, values]) => [name, { values }])),
});

const NUMBERS = [
  'ttlNs',
  'intervalNs',
  'timeoutNs',
  'deregisterCriticalServiceAfterNs',
  'successBeforePassing',
  'failuresBeforeWarning',
  'failuresBeforeCritical',
  'outputMaxSize',
] as const;
type Numbers = Record<(typeof NUMBERS)[number], number>;

export function checkDefinitionFromWire(wire: Received<AgentProto['CheckDefinition']> | null): CheckDefinition {
  if (!wire) throw invalid('definition', 'is missing');
  const numbers = Object.fromEntries(NUMBERS.map((name) => [name, integer(wire[name], name)])) as Numbers;
  const header = Object.fromEntries(Object.entries(wire.header).map(([name, { values }]) => [name, values]));
  const optional = {
    expectedStatus: wire.expectedStatus || undefined,
    expectedBody: wire.expectedBody || undefined,
    startPeriodNs: integer(wire.startPeriodNs, 'start_period_ns') || undefined,
    isGuarded: wire.isGuarded || undefined,
  };
  return decodedNames({ ...wire, ...numbers, ...optional, header });
}

export const serviceDefinitionToWire = (definition: ServiceDefinition): Sent<AgentProto['ServiceDefinition']> => ({
  service: serviceToWire(definition.service),
  checks: definition.checks.map(checkDefinitionToWire),
  token: definition.token,
  sidecar: definition.sidecar ? serviceDefinitionToWire(definition.sidecar) : null,
  isGuarded: definition.isGuarded ?? false,
});

export function serviceDefinitionFromWire(wire: Received<AgentProto['ServiceDefinition']> | null): ServiceDefinition {
  if (!wire) throw invalid('definition', 'is missing');
  return {
    service: serviceFromWire(wire.service),
    checks: wire.checks.map(checkDefinitionFromWire),
    token: wire.token,
    ...(wire.sidecar ? { sidecar: serviceDefinitionFromWire(wire.sidecar) } : {}),
    ...(wire.isGuarded && { isGuarded: true }),
  };
}

export const nodeFromWire = (wire: Received<AgentProto['LocalNode']>): LocalNode => ({
  ...wire,
  taggedAddresses: { ...wire.taggedAddresses },
  meta: { ...wire.meta },
});

const KINDS = { invalid: 'INVALID', notFound: 'NOT_FOUND', failed: 'FAILED' } as const;

export const outcomeToWire = (outcome: AgentOutcome): Sent<AgentProto['OutcomeResponse']> =>
  outcome.ok ? { kind: 'OK', reason: '' } : { kind: KINDS[outcome.kind], reason: outcome.reason };

export function outcomeFromWire({ kind, reason }: Received<AgentProto['OutcomeResponse']>): AgentOutcome {
  switch (kind) {
    case 'OK':
      return { ok: true };
    case 'INVALID':
      return { ok: false, kind: 'invalid', reason };
    case 'NOT_FOUND':
      return { ok: false, kind: 'notFound', reason };
    case 'FAILED':
      return { ok: false, kind: 'failed', reason };
  }
}

export function integer(value: string | number, field: string): number {
  const number = Number(value);
  if (!Number.isSafeInteger(number)) throw invalid(field, 'is out of range');
  return number;
}
