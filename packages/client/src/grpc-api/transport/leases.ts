import { aimedChecks } from '../../services/definition';
import type { LeaseCalls, LeasedInstance, LeaseRegistration } from '../../transport/transport';
import type { Given } from '../call';
import type { Instance, Registration } from '../proto/lease';
import { type Calls, ttlOf } from './calls';

export const leaseCalls = (leases: Calls<'leases'>): LeaseCalls => ({
  register: async (registration, signal) =>
    leases.send('register', requestOf(registration), { signal }).then(instanceFrom),
  renew: ({ id, lease }, { number: copy, signal }) =>
    leases.send('renew', { id, lease }, { copy, signal }).then(instanceFrom),
  suspend: ({ id, lease }, reason) => leases.send('suspend', { id, lease, reason }),
  release: ({ id, lease }, drainMs, signal) =>
    leases.send('release', { id, lease, drainMs: Math.ceil(drainMs) }, { signal }),
});

const instanceFrom = ({ modifyIndex, ...instance }: Instance): LeasedInstance => ({
  ...instance,
  modifyIndex: modifyIndex === undefined ? undefined : Number(modifyIndex),
});

function requestOf(registration: LeaseRegistration): Given<Registration> {
  const { name: service, id, address, port, tags, meta, weight, ttlMs, lease } = registration;
  const weights = weight === undefined ? undefined : { passing: weight, warning: 1 };
  const checks = aimedChecks(registration, '');
  return { service, id, address, port, tags, meta, weights, lease, checks, ttlMs: ttlOf(ttlMs) };
}
