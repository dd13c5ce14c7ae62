import { formatGoDuration } from '@tribune/http-api';
import { LEASED_NODE, type ServiceInstance } from '@tribune/model';
import type { LeasedInstance } from '@tribune/protocol';
import { localName, tenantOf } from '@tribune/tenancy';
import { tenantJson } from '../../tenant-json';

const duration = (ms: number): string => formatGoDuration(ms * 1e6);

export const leasedInstanceJson = ({
  instance,
  lease,
  ttlMs,
  address,
  maintenanceReason,
  modifyIndex,
}: LeasedInstance): object => ({
  ID: localName(instance),
  Lease: lease,
  TTL: duration(ttlMs),
  Address: address,
  Node: LEASED_NODE,
  ...(maintenanceReason !== undefined && { MaintenanceReason: maintenanceReason }),
  ...(modifyIndex !== undefined && { ModifyIndex: modifyIndex }),
});

/** Without the lease, which only its holder needs. */
export const leaseRowJson = (
  { id, service, address, port, lease, createIndex, modifyIndex }: ServiceInstance,
  hasTenants: boolean,
): object => ({
  ID: localName(id),
  Service: localName(service),
  ...tenantJson(tenantOf(id), hasTenants),
  Address: address,
  Port: port,
  TTL: duration(lease!.ttlMs),
  Draining: lease!.isEnding === true,
  CreateIndex: createIndex,
  ModifyIndex: modifyIndex,
});
