import { ApiError } from '../api/api-error';
import { type LocalCalls } from '../api/catalog';
import type { LeaseApi } from '../api/lease';
import { isAwaited } from '../grpc/caller-presence';
import { openClient } from '../grpc/channel';
import * as wire from '../grpc/lease-wire';
import type { LeaseProto } from '../grpc/messages';
import { callerIn, type ApiClientSettings } from './tenant-caller';

/** The {@link LeaseApi} of another process. Reconnects by itself. */
export function connectLeases(settings: ApiClientSettings): LocalCalls<LeaseApi> & { close(): void } {
  const stub = openClient('tribune.lease.v1.Leases', settings);
  const caller = callerIn<LeaseProto['Leases']>(stub, settings);
  return {
    async register(registration) {
      const request = wire.registrationToWire(registration);
      // The other process can ping only this one. With UNAVAILABLE, the call would be repeated at another server.
      if (!(await isAwaited(settings.sender?.call))) throw new ApiError({ code: 'UNKNOWN' }, 'the client has left');
      return wire.instanceFromWire(await caller.write('register', request));
    },
    async renew({ instance: id, lease, hold }) {
      return wire.instanceFromWire(await caller.read('renew', { id, lease, hold }));
    },
    async release({ instance: id, lease }, drainMs = 0) {
      await caller.write('release', { id, lease, drainMs });
    },
    async suspend({ instance: id, lease }, reason) {
      await caller.write('suspend', { id, lease, reason });
    },
    close: () => stub.close(),
  };
}
