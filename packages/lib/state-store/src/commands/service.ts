import {
  indexedService,
  isLeasedNode,
  LEASED_NODE,
  serviceMetadataProblem,
  type ServiceInstance,
} from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { connectTarget } from '../tables/services';
import type { Transaction } from '../transaction/transaction';
import { deleteCheck } from './check';
import type { Unindexed } from './command';
import { withWeightSet } from './override-records';
import { resumeOverride, subjectOf } from './overriding-checks';
import { sameRow } from './same-row';
import { noteDeparture, touchInstance } from './service-indexes';
import { releaseVirtualAddress, withVirtualAddress } from './virtual-address';

/** Creates or updates an instance on an existing node. Returns the error message of Consul, if any. */
export function ensureService(txn: Transaction, service: Unindexed<ServiceInstance>): string | undefined {
  const badMeta = serviceMetadataProblem(service);
  if (badMeta) return `Invalid Service Meta for node ${service.node} and serviceID ${service.id}: ${badMeta}`;
  const node = txn.read.nodes.get(service.node);
  if (!node) return 'Missing node registration';
  if (service.id === '') return 'failed inserting service: object missing primary index';
  if (service.lease && !isLeasedNode(node.node)) return `Only instances on node ${LEASED_NODE} have a lease`;
  if (service.lease && node.id !== '') return `Node ${node.node} has an agent: rename it to use leases`;

  const existing = txn.read.services.get(service.node, service.id);
  // The mark is not the agent's.
  const given = { ...withLease(service, existing), isProtected: existing?.isProtected };
  const row = indexedService(withVirtualAddress(txn, withWeightSet(txn, given)), {
    createIndex: existing?.createIndex ?? txn.index,
    modifyIndex: txn.index,
  });
  if (existing && sameRow(existing, row)) return undefined;
  txn.put('services', row);
  txn.touch('services');
  touchInstance(txn, row);
  if (!existing) resumeOverride(txn, subjectOf(row));
  // When the service name changes, the index of the old name must change as well.
  if (existing && changesGroup(existing, row)) leave(txn, existing);
  return undefined;
}

/** Whoever edits a leased instance in the catalog does not make it permanent. */
function withLease(service: Unindexed<ServiceInstance>, existing?: ServiceInstance): Unindexed<ServiceInstance> {
  return existing?.lease && !service.lease ? { ...service, lease: existing.lease } : service;
}

export function deleteService(txn: Transaction, node: StoredName, id: StoredName): void {
  const existing = txn.read.services.get(node, id);
  if (!existing) return;
  for (const check of txn.read.checks.ofInstance(node, id)) deleteCheck(txn, node, check.checkId);
  txn.remove('services', existing);
  txn.touch('services');
  leave(txn, existing);
}

/** The instance no longer belongs to its services. */
function leave(txn: Transaction, instance: ServiceInstance): void {
  noteDeparture(txn, instance);
  releaseVirtualAddress(txn, connectTarget(instance) || instance.service);
}

function changesGroup(before: ServiceInstance, after: ServiceInstance): boolean {
  return before.service !== after.service || connectTarget(before) !== connectTarget(after);
}
