import { checkIn, instanceIn, nodeIn, type CheckServiceNode, type HealthCheck, type Node } from '@tribune/model';
import {
  DEFAULT_NAME,
  inPartition,
  isQualified,
  localName,
  qualify,
  tenant,
  tenantOf,
  type Local,
  type StoredName,
} from '@tribune/tenancy';
import type { InstanceKey } from '../api/catalog';
import type { CatalogProto, Received, Sent } from './messages';

/* Responses of the public API have local names. Records carry their tenant in fields that are empty for `default`. */

type WireNode = Sent<CatalogProto['Node']>;
type WireInstance = Sent<CatalogProto['Instance']>;
type CheckNames = Pick<HealthCheck, 'node' | 'checkId' | 'serviceId' | 'serviceName'>;

const shownPart = (name: string): string => (name === DEFAULT_NAME ? '' : name);

function tenantToWire(name: StoredName): { readonly partition: string; readonly namespace: string } {
  const { partition, namespace } = tenantOf(name);
  return { partition: shownPart(partition), namespace: shownPart(namespace) };
}

export const localCheckNames = ({ node, checkId, serviceId, serviceName }: CheckNames): Local<CheckNames> => ({
  node: localName(node),
  checkId: localName(checkId),
  serviceId: localName(serviceId),
  serviceName: localName(serviceName),
});

export const localNode = (wire: WireNode, { node }: Node): WireNode =>
  isQualified(node) ? { ...wire, node: localName(node), partition: tenantToWire(node).partition } : wire;

export const storedNode = (node: Local<Node>, { partition }: Received<CatalogProto['Node']>): Node =>
  nodeIn(tenant(partition), node);

export function localInstance(wire: WireInstance, { node, service, checks }: CheckServiceNode): WireInstance {
  if (!isQualified(service.service)) return wire;
  return {
    ...wire,
    node: localNode(wire.node!, node),
    service: {
      ...wire.service!,
      id: localName(service.id),
      service: localName(service.service),
      ...tenantToWire(service.service),
    },
    checks: checks.map((check, at) => ({ ...wire.checks![at]!, ...localCheckNames(check) })),
  };
}

export function storedInstance(
  instance: Local<CheckServiceNode>,
  wire: Received<CatalogProto['Instance']>,
): CheckServiceNode {
  const { partition, namespace } = wire.service!;
  const own = tenant(partition, namespace);
  const node = storedNode(instance.node, wire.node!);
  return {
    node,
    service: { ...instanceIn(own, instance.service), node: node.node },
    checks: instance.checks.map((check) => ({ ...checkIn(own, check), node: node.node })),
  };
}

export const instanceKeyToWire = ({ node, serviceId }: InstanceKey): Sent<CatalogProto['InstanceKey']> => ({
  node: localName(node),
  serviceId: localName(serviceId),
  ...tenantToWire(serviceId),
});

export function instanceKeyFromWire({
  node,
  serviceId,
  partition,
  namespace,
}: Received<CatalogProto['InstanceKey']>): InstanceKey {
  const own = tenant(partition, namespace);
  return { node: inPartition(own.partition, node), serviceId: qualify(own, serviceId) };
}
