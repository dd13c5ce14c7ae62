import type { LeasedInstance as LeaseResponse } from '../api/types';
import { type TribuneError, UnsupportedError } from '../errors';
import type { LeaseCalls, LeasedInstance } from '../transport/transport';
import type { Answer } from './answer';
import { bodyOf } from './definition';
import { pathOf, renewalOf } from './request';
import type { Requests } from './requests';

/** All leased instances belong to this node, which has no agent. */
export const LEASED_NODE = 'leased';

export const leaseCalls = (requests: Requests): LeaseCalls => ({
  register({ ttlMs, lease, ...definition }, signal) {
    const body = JSON.stringify({ ...bodyOf(definition, ''), TTL: `${ttlMs}ms`, Lease: lease });
    return requests.send('/v1/lease/register', { method: 'PUT', body, signal }).then(leaseFrom, explain);
  },
  renew: async ({ id, lease }, copy) =>
    leaseFrom(await requests.send(`/v1/lease/renew/${pathOf(id)}`, { ...renewalOf(copy), query: { lease } })),
  async suspend({ id, lease }, reason) {
    // The route for maintenance knows no leases, and must not reach the instance of a successor.
    await requests.send(`/v1/lease/renew/${pathOf(id)}`, { method: 'PUT', query: { lease } });
    const body = JSON.stringify({ Maintenance: reason === undefined ? null : true, Reason: reason ?? null });
    return requests.send(`/v1/catalog/instance/${LEASED_NODE}/${pathOf(id)}`, { method: 'PUT', body });
  },
  release({ id, lease }, drainMs, signal) {
    const query = { lease, drain: drainMs > 0 && `${drainMs}ms` };
    return requests.send(`/v1/lease/release/${pathOf(id)}`, { method: 'PUT', query, signal });
  },
});

function leaseFrom(answer: Answer): LeasedInstance {
  const {
    ID: id,
    Lease: lease,
    Address: address,
    MaintenanceReason: maintenanceReason,
    ModifyIndex: modifyIndex,
  } = answer.json<LeaseResponse>();
  return { id, lease, address, maintenanceReason, modifyIndex };
}

/** Consul does not have the route. Tribune responds with 404 only if the lease has ended during the request. */
function explain(error: TribuneError): never {
  throw error.code === 'NOT_FOUND' && !error.message.startsWith('The lease of')
    ? new UnsupportedError('leases')
    : error;
}
