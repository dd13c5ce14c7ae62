import { unscoped, withSuffix, type StoredName } from '@tribune/tenancy';

/** Entries of this kind are the virtual addresses of services, named by the service in lower case; the value is JSON text. */
export const VIRTUAL_ADDRESS = 'virtual-address';

/** Entries of this kind hold further virtual addresses that were chosen for a service. */
export const CHOSEN_ADDRESSES = 'virtual-address-chosen';

/**
 * The number of virtual addresses that have been assigned. The leader creates this entry once every server knows what it
 * means; from then on services get addresses.
 */
export const VIRTUAL_ADDRESS_POOL = { kind: 'virtual-address-pool', name: unscoped('consul') } as const;

/** The network that virtual addresses are from, as JSON text. */
export const VIRTUAL_NETWORK = { kind: VIRTUAL_ADDRESS_POOL.kind, name: unscoped('network') } as const;

/** No other network uses it (RFC 1112, section 4). */
export const DEFAULT_VIRTUAL_NETWORK = '240.0.0.0/4';

/** Created as the pool is; from then on also services that terminating gateways lead to get addresses. */
export const LINKED_ADDRESSES = { kind: VIRTUAL_ADDRESS_POOL.kind, name: unscoped('terminating-gateways') } as const;

/** The same for services of peered clusters, named by {@link peerAddressName}. */
export const PEER_ADDRESS = 'virtual-address-peer';

export const peerAddressName = (peer: StoredName, service: string): StoredName =>
  withSuffix(peer, `/${service.toLowerCase()}`);

/** Created as the pool is; from then on also services that peered clusters export get addresses. */
export const PEER_ADDRESSES = { kind: VIRTUAL_ADDRESS_POOL.kind, name: unscoped('peers') } as const;

/** The tagged address of an instance that holds the virtual address of its service. */
export const VIRTUAL_ADDRESS_TAG = 'consul-virtual';
