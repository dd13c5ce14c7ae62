import type { CheckServiceNode, Node } from '@tribune/model';
import { datacenterOf, type ResolverContext } from './context';

export interface ReachedInstance extends CheckServiceNode {
  /** The node's address before it was translated. */
  readonly lanAddress?: string;
}

/**
 * Instances of other datacenters at the addresses and ports at which they are reached from outside (`translate_wan_addrs`). In an
 * answer those of one version of IP come before the general one, so they replace the LAN's.
 */
export function reachedInstance(instance: CheckServiceNode, context: ResolverContext): ReachedInstance {
  const node = reachedNode(instance.node, context);
  if (node === instance.node) return instance;
  const { service } = instance;
  const { wan, wan_ipv4: v4, wan_ipv6: v6 } = service.taggedAddresses ?? {};
  const tagged = { ...service.taggedAddresses, ...(v4 && { lan_ipv4: v4 }), ...(v6 && { lan_ipv6: v6 }) };
  const { address = service.address, port = 0 } = wan ?? {};
  const reached = { ...service, address, port: port || service.port, taggedAddresses: tagged };
  return { ...instance, node, service: reached, lanAddress: instance.node.address };
}

export function reachedNode(node: Node, context: ResolverContext): Node {
  if (!context.settings.translateWanAddrs || datacenterOf(node, context) === context.ownDatacenter) return node;
  const { wan: address = node.address, wan_ipv4: v4, wan_ipv6: v6 } = node.taggedAddresses ?? {};
  const tagged = { ...node.taggedAddresses, ...(v4 && { lan_ipv4: v4 }), ...(v6 && { lan_ipv6: v6 }) };
  return { ...node, address, taggedAddresses: tagged };
}
