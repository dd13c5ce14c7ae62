import { DEFAULT_NAME, inPartition, localName, tenantOf, type StoredName } from '@tribune/tenancy';
import { derivedCheckId, type HealthCheck, type Node, type Unindexed } from './catalog';

/**
 * An instance without an agent belongs to a lease: it is removed when the lease is not renewed in time. A new process that
 * takes the instance over gets a new lease, so that the old one can neither renew nor remove it.
 */
export interface Lease {
  /** UUID. */
  readonly id: string;
  readonly ttlMs: number;
  /** The address was not given: it follows the address from which the lease is renewed. */
  readonly addressFromConnection?: true;
  /** It was released, and is drained for `ttlMs` before it is removed. */
  readonly isEnding?: true;
}

/** A lease as its holder names it. */
export interface LeaseKey {
  /** Id of the instance. */
  readonly instance: StoredName;
  readonly lease: string;
  /** A renewal for a `Hold` stream has the revision of that stream's registration. */
  readonly hold?: number | undefined;
}

/**
 * `unknown`: the instance is gone, and can be registered again. `replaced`: another process has taken it over. `denied`: the
 * token may not write the service.
 */
export type LeaseRenewal = 'renewed' | 'unknown' | 'replaced' | 'denied';

/** The node of all leased instances of a partition, so that their ids are unique. It has no agent and no checks. */
export const LEASED_NODE = 'leased';

export const isLeasedNode = (name: string): boolean => localName(name).toLowerCase() === LEASED_NODE;

/** Returns the stored name of that node in the partition of another stored name, such as the ID of an instance. */
export const leasedNodeOf = (name: StoredName): StoredName => inPartition(tenantOf(name).partition, LEASED_NODE);

/** The critical check of an instance whose lease was not renewed, and that stays for a while because its service is guarded. */
export const expiredLeaseCheck = (
  serviceId: StoredName,
): Pick<HealthCheck, 'checkId' | 'name' | 'notes' | 'output' | 'type'> => ({
  ...{ checkId: derivedCheckId('_lease:', serviceId), name: 'Lease', notes: '', type: 'lease' },
  output: 'The lease was not renewed',
});

/** Every instance on it has an address of its own. */
export const leasedNode = (datacenter: string, node = inPartition(DEFAULT_NAME, LEASED_NODE)): Unindexed<Node> => ({
  id: '',
  node,
  address: '0.0.0.0',
  datacenter,
  taggedAddresses: null,
  meta: { 'synthetic-node': 'true' },
});
