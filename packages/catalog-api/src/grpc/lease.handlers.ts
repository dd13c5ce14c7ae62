import { type LeaseApi, type LocalCalls, type Sender, isAwaited } from '@tribune/protocol';
import { Leases } from '../core/lease/leases';
import { LEASE_METHODS } from './methods';
import type { Sources } from './piped-api';
import { leasesInTenant } from './tenant-calls';
import { Inject, Injectable } from '@nestjs/common';
import type { Requester } from '@tribune/replica';
import type { CatalogApiCollaborators } from '../core/collaborators';
import { COLLABORATORS } from '../wiring/tokens';
import { inTenant, PublicCalls, type Asker } from './public-calls';
import { withApiErrors } from './api-errors';

/** Says where the calls of `lease.v1` run. */
@Injectable()
export class LeaseHandlers {
  constructor(
    private readonly calls: PublicCalls,
    private readonly leases: Leases,
    @Inject(COLLABORATORS) private readonly given: CatalogApiCollaborators,
  ) {}

  for(...asker: Asker): LocalCalls<LeaseApi> {
    const sources: Sources<LocalCalls<LeaseApi>> = {
      here: (call) => inTenant(call, leasesInTenant, publicLeases(this.leases, call.caller, asker[1]?.call)),
      server: () => this.given.publicApi!.leasesFor(...asker),
    };
    return this.calls.piped(LEASE_METHODS, sources, asker);
  }
}

const publicLeases = (leases: Leases, by: Requester, served: Sender['call']): LeaseApi => ({
  register: (registration) => withApiErrors(() => leases.register(registration, by, () => isAwaited(served))),
  renew: (lease) => withApiErrors(() => leases.renew(lease, by)),
  release: (lease, drainMs = 0) => withApiErrors(() => leases.release(lease, drainMs, by)),
  suspend: (lease, reason) => withApiErrors(() => leases.suspend(lease, reason, by)),
});
