import { aimedChecks } from '../../services/definition';
import type { LeaseCalls, LeaseRegistration } from '../../transport/transport';
import type { Given } from '../call';
import type { Registration } from '../proto/lease';
import { type Calls, ttlOf } from './calls';

export const leaseCalls = (leases: Calls<'leases'>): LeaseCalls => ({
  register: async (registration, signal) => leases.send('register', requestOf(registration), { signal }),
  renew: ({ id, lease }, { number: copy, signal }) => leases.send('renew', { id, lease }, { copy, signal }),
  suspend: ({ id, lease }, reason) => leases.send('suspend', { id, lease, reason }),
  release: ({ id, lease }, drainMs) => leases.send('release', { id, lease, drainMs: Math.ceil(drainMs) }),
});

function requestOf(registration: LeaseRegistration): Given<Registration> {
  const { name: service, id, address, port, tags, meta, weight, ttlMs, lease } = registration;
  const weights = weight === undefined ? undefined : { passing: weight, warning: 1 };
  const checks = aimedChecks(registration, '');
  return { service, id, address, port, tags, meta, weights, lease, checks, ttlMs: ttlOf(ttlMs) };
}
