import {
  leasedNode,
  leasedNodeOf,
  proxyDestination,
  type HealthCheck,
  type Node,
  type ServiceInstance,
} from '@tribune/model';
import {
  changesNode,
  overrideOf,
  registeredCheck,
  type DeregisterCommand,
  type LeaseEndCommand,
  type Outcome,
  type OverrideCommand,
  type ReadTables,
  type RegisterCommand,
} from '@tribune/state-store';
import { ANY_NAMESPACE, isSameTenant, tenantOf, type StoredName } from '@tribune/tenancy';
import { forbidden } from '../access-error';
import { lackOf } from '../denials/lack';
import type { Requirement } from '../authorizer';
import { enforce, type Grant } from '../grant';
import { enforceEnvoyCode } from './envoy-code';
import { toWrite } from './requirement';

type GivenNode = Pick<Node, 'id' | 'node'>;
type GivenInstance = Pick<ServiceInstance, 'node' | 'id' | 'service' | 'kind' | 'proxy'>;
type GivenCheck = Pick<HealthCheck, 'node' | 'checkId' | 'serviceId' | 'serviceName'>;

/** An agent sends its node with every registration: only a change of it needs a permission for the node. */
export function enforceRegistration(grant: Grant, command: RegisterCommand, tables: ReadTables): void {
  const { node, service, checks } = command;
  if (service) enforceInstance(grant, { ...service, node: node.node }, tables);
  if (changesNode(tables, command) && !createsLeasedNode(grant, command, tables)) enforceNode(grant, node, tables);
  for (const check of checks) {
    if (isOnlyWorse(check, tables) && grant.authorizer.allows('node', 'write', check.node)) continue;
    const isOfService = check.serviceId !== '' && check.serviceId === service?.id;
    enforceCheck(grant, isOfService ? { ...check, serviceName: service.service } : check, tables);
  }
}

const SEVERITIES = ['passing', 'warning', 'critical'];

/**
 * Whether nothing of a known check changes but that its service gets fewer requests. Who may write a node may remove
 * its services, and so may do this, too: an agent reports the death of a service whose token was deleted.
 */
function isOnlyWorse(check: RegisterCommand['checks'][number], tables: ReadTables): boolean {
  if (check.status === 'passing') return false;
  const known = registeredCheck(tables, check.node, check.checkId);
  if (!known || SEVERITIES.indexOf(check.status) < SEVERITIES.indexOf(known.status)) return false;
  const { createIndex: _created, modifyIndex: _modified, ...before } = known;
  return (
    JSON.stringify(inOrder(before)) ===
    JSON.stringify(inOrder({ ...check, status: known.status, output: known.output }))
  );
}

const inOrder = (row: object): [string, unknown][] => Object.entries(row).sort(([a], [b]) => (a < b ? -1 : 1));

/** The node without an agent belongs to nobody. The first leased instance or session on it creates it as it must be. */
function createsLeasedNode(grant: Grant, { node, service }: RegisterCommand, { nodes }: ReadTables): boolean {
  const expected = leasedNode(node.datacenter, leasedNodeOf(service?.id ?? node.node));
  if (nodes.get(node.node) || JSON.stringify(node) !== JSON.stringify(expected)) return false;
  if (service) return service.lease !== undefined;
  return grant.authorizer.allowsAny('session', 'write', { ...tenantOf(node.node), namespace: ANY_NAMESPACE });
}

/** Names are compared without regard to case, and a known id with another name renames its node: all of them are written. */
export function enforceNode(grant: Grant, node: GivenNode, tables: ReadTables): void {
  for (const name of namesOf(node, tables)) enforce(grant, toWrite.node(name));
}

const namesOf = ({ id, node }: GivenNode, { nodes }: ReadTables): readonly StoredName[] => [
  ...new Set([node, nodes.get(node)?.node ?? node, nodes.byId(id)?.node ?? node]),
];

export function enforceInstance(grant: Grant, instance: GivenInstance, { services }: ReadTables): void {
  const { node, id, service, kind, proxy } = instance;
  enforce(grant, toWrite.instance(instance));
  if (!isInOneTenant(node, id, service)) throw forbidden();
  // A proxy receives the requests for its destination.
  if (kind === 'connect-proxy') enforce(grant, toWrite.service(proxyDestination(instance)));
  enforceEnvoyCode(grant, proxy, service);
  const replaced = services.get(node, id);
  // The answer must not tell which service has this id.
  if (!replaced || grant.authorizer.allows('service', 'write', replaced.service)) return;
  grant.noteLacks?.([lackOf(toWrite.instance(replaced))]);
  throw forbidden();
}

/** The permission is checked for the service, so its id and its node must not belong to another tenant. */
const isInOneTenant = (node: StoredName, id: StoredName, service: StoredName): boolean =>
  isSameTenant(tenantOf(id), tenantOf(service)) && tenantOf(node).partition === tenantOf(service).partition;

/** Of an instance that has left with its node, nobody knows the service any more: then it is about the node. */
export function enforceOverride(
  grant: Grant,
  { node, serviceId }: Pick<OverrideCommand, 'node' | 'serviceId'>,
  tables: ReadTables,
): void {
  const known = serviceId ? (tables.services.get(node, serviceId) ?? overrideOf(tables, node, serviceId)) : undefined;
  if (known?.service !== undefined) enforce(grant, toWrite.service(known.service));
  else enforceNode(grant, { id: '', node }, tables);
}

/** A check belongs to its service or its node. One that moves needs the permissions for both. */
export function enforceCheck(grant: Grant, check: GivenCheck, tables: ReadTables): void {
  const owner = ownerOf(check, tables);
  enforce(grant, owner);
  if (check.serviceId !== '' && !isInOneTenant(check.node, check.checkId, owner.name)) throw forbidden();
  const replaced = tables.checks.get(check.node, check.checkId);
  if (replaced) enforce(grant, ownerOf(replaced, tables));
}

function ownerOf({ node, serviceId, serviceName }: GivenCheck, { services }: ReadTables): Requirement {
  if (serviceId === '') return toWrite.node(node);
  return toWrite.service(services.get(node, serviceId)?.service ?? serviceName);
}

/**
 * Who may write a node may remove everything on it: an agent removes services for which it has no token any more. Returns an outcome
 * when there is nothing to remove; agents know these texts.
 */
export function vetDeregistration(
  grant: Grant,
  { node, serviceId, checkId }: DeregisterCommand,
  tables: ReadTables,
): Outcome | undefined {
  const names = namesOf({ id: '', node }, tables);
  if (names.every((name) => grant.authorizer.allows('node', 'write', name))) return undefined;
  if (serviceId) {
    const instance = tables.services.get(node, serviceId);
    if (!instance) return { kind: 'error', message: `Unknown service ID '${serviceId}'` };
    enforce(grant, toWrite.instance(instance));
  } else if (checkId) {
    const check = tables.checks.get(node, checkId);
    if (!check) return { kind: 'error', message: `Unknown check ID '${checkId}'` };
    enforce(grant, ownerOf(check, tables));
  } else {
    enforceNode(grant, { id: '', node }, tables);
  }
  return undefined;
}

/** Leases that are over are no secret, and their end need not be logged. */
export function vetLeaseEnd(grant: Grant, { leases }: LeaseEndCommand, { services }: ReadTables): Outcome | undefined {
  const instances = leases.flatMap(({ instance }) => services.get(leasedNodeOf(instance), instance) ?? []);
  for (const { service } of instances) enforce(grant, toWrite.service(service));
  return instances.length === 0 ? { kind: 'done', ok: true } : undefined;
}
