import type { CheckServiceNode, Node } from '../catalog';

/** Of the address that is asked for. */
export type AddressFamily = 'IPv4' | 'IPv6' | 'any';

/** The address of a node, or its host name. */
export const nodeAddress = (
  { address, taggedAddresses }: Pick<Node, 'address' | 'taggedAddresses'>,
  family: AddressFamily,
): string => chosen(family, address, taggedAddresses?.lan_ipv4, taggedAddresses?.lan_ipv6);

/** The same for an instance; '' if it has no address of its own. */
export const ownAddress = ({ address, taggedAddresses }: CheckServiceNode['service'], family: AddressFamily): string =>
  chosen(family, address, taggedAddresses?.lan_ipv4?.address, taggedAddresses?.lan_ipv6?.address);

/**
 * A tagged address of the requested family is used before the address itself. Questions for any family get one address, IPv6 first,
 * as in Consul.
 */
function chosen(family: AddressFamily, address: string, v4 = '', v6 = ''): string {
  if (family === 'IPv4') return v4 || address;
  if (family === 'IPv6') return v6 || address;
  return v6 || v4 || address;
}
