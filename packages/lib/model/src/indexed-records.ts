import { NO_NAME } from '@tribune/tenancy';
import type { HealthCheck, Node, ServiceInstance, Unindexed } from './catalog';

/**
 * Catalog records as they are stored. Each field is named, for two reasons: what a record of an earlier version lacks gets
 * its default, and what a newer version added is left out, so that a server that replays its log and one that restored a
 * snapshot hold equal rows. All records of a kind also share one hidden class, which keeps reads fast.
 */
export interface RecordIndexes {
  readonly createIndex: number;
  readonly modifyIndex: number;
}

export function indexedNode(from: Unindexed<Node>, { createIndex, modifyIndex }: RecordIndexes): Node {
  return {
    id: from.id,
    node: from.node,
    address: from.address,
    datacenter: from.datacenter,
    taggedAddresses: from.taggedAddresses,
    meta: from.meta,
    locality: from.locality ?? null,
    createIndex,
    modifyIndex,
  } satisfies Record<keyof Node, unknown>;
}

export function indexedService(
  from: Unindexed<ServiceInstance>,
  { createIndex, modifyIndex }: RecordIndexes,
): ServiceInstance {
  return {
    node: from.node,
    id: from.id,
    service: from.service,
    kind: from.kind,
    tags: from.tags,
    address: from.address,
    port: from.port,
    ports: from.ports ?? null,
    socketPath: from.socketPath ?? '',
    taggedAddresses: from.taggedAddresses,
    meta: from.meta,
    weights: from.weights,
    ownWeights: from.ownWeights,
    enableTagOverride: from.enableTagOverride,
    proxy: from.proxy,
    connectNative: from.connectNative,
    locality: from.locality ?? null,
    lease: from.lease,
    isProtected: from.isProtected,
    createIndex,
    modifyIndex,
  } satisfies Record<keyof ServiceInstance, unknown>;
}

/** An instance of the local agent, which needs no node and no indexes. */
export function localInstance(from: Omit<Unindexed<ServiceInstance>, 'node'>): Omit<ServiceInstance, 'node'> {
  const { node: _node, ...instance } = indexedService({ ...from, node: NO_NAME }, { createIndex: 0, modifyIndex: 0 });
  return instance;
}

export function indexedCheck(from: Unindexed<HealthCheck>, { createIndex, modifyIndex }: RecordIndexes): HealthCheck {
  return {
    node: from.node,
    checkId: from.checkId,
    name: from.name,
    status: from.status,
    notes: from.notes,
    output: from.output,
    serviceId: from.serviceId,
    serviceName: from.serviceName,
    serviceTags: from.serviceTags,
    type: from.type,
    interval: from.interval ?? '',
    timeout: from.timeout ?? '',
    exposedPort: from.exposedPort ?? 0,
    definition: from.definition,
    createIndex,
    modifyIndex,
  } satisfies Record<keyof HealthCheck, unknown>;
}
