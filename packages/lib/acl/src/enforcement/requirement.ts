import type { HealthCheck, ServiceInstance, Session } from '@tribune/model';
import {
  DEFAULT_TENANT,
  localName,
  NO_NAME,
  qualify,
  qualifyLike,
  unscoped,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import type { Authorizer, Permission, Requirement, Resource } from '../authorizer';

/** Builds a requirement from its parts. Other packages need this only to evaluate one that a user has spelled out. */
export const requirementOf = (resource: Resource, permission: Permission, name: StoredName = NO_NAME): Requirement =>
  ({ resource, permission, name }) as Requirement;

/** What guards each kind of object. A function takes the row, or the stored name where a request needs no row. */
function requirementsTo(permission: 'read' | 'write') {
  const on = (resource: Resource, name?: StoredName): Requirement => requirementOf(resource, permission, name);
  return {
    key: (key: StoredName) => on('key', key),
    node: (node: StoredName) => on('node', node),
    agent: (node: StoredName) => on('agent', node),
    service: (service: StoredName) => on('service', service),
    intention: (destination: StoredName) => on('intention', destination),
    instance: ({ service }: Pick<ServiceInstance, 'service'>) => on('service', service),
    /** A check belongs to its service, or else to its node. */
    check: ({ node, serviceName }: Pick<HealthCheck, 'node' | 'serviceName'>) =>
      serviceName === '' ? on('node', node) : on('service', serviceName),
    /** Rules about sessions name a node, but hold in the namespace of the session. */
    session: ({ node, tenant }: Pick<Session, 'node' | 'tenant'>) =>
      on('session', tenant ? qualify(tenant, localName(node)) : node),
    /** The certificate of a service. An empty local name stands for the mesh gateways of the partition. */
    identity: (service: StoredName) => on(localName(service) === '' ? 'mesh' : 'service', service),
    /** The mesh of the partition that this name is in. */
    mesh: (name: StoredName) => on('mesh', qualifyLike(name, '')),
    /** The peerings of the partition that this name is in. */
    peering: (name: StoredName) => on('peering', qualifyLike(name, '')),
    acl: (tenant: Tenant = DEFAULT_TENANT) => on('acl', qualify(tenant, '')),
    namespace: (tenant: Tenant) => on('namespace', qualify(tenant, '')),
    event: (name: string) => on('event', unscoped(name)),
    query: (name: string) => on('query', unscoped(name)),
    operator: () => on('operator'),
    keyring: () => on('keyring'),
  } as const;
}

export const toRead = requirementsTo('read');
export const toWrite = requirementsTo('write');
export const toList = { keys: (prefix: StoredName): Requirement => requirementOf('key', 'list', prefix) } as const;

export const may = (authorizer: Authorizer, { resource, permission, name }: Requirement): boolean =>
  authorizer.allows(resource, permission, name);
