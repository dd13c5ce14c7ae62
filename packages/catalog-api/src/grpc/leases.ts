import { isAwaited, type LeaseApi, type Sender } from '@tribune/protocol';
import type { Requester } from '@tribune/replica';
import type { Leases } from '../core/lease/leases';
import { withApiErrors } from './api-errors';

/** `lease.v1` for one caller. */
export const publicLeases = (leases: Leases, by: Requester, served: Sender['call']): LeaseApi => ({
  register: (registration) => withApiErrors(() => leases.register(registration, by, () => isAwaited(served))),
  renew: (lease) => withApiErrors(() => leases.renew(lease, by)),
  release: (lease, drainMs = 0) => withApiErrors(() => leases.release(lease, drainMs, by)),
  suspend: (lease, reason) => withApiErrors(() => leases.suspend(lease, reason, by)),
});
