import { toWrite } from '@tribune/acl';
import { permissionDenied, type SessionRenewal } from '@tribune/protocol';
import { encodeDeltas, type View } from '@tribune/state-store';
import type { Clock } from '@tribune/platform';
import { DEFAULT_TENANT, isSameTenant, type Tenant } from '@tribune/tenancy';
import type { LeaderGate } from './leader-gate';
import type { RequestAccess } from './request-access';

export interface RenewalParts {
  readonly clock: Clock;
  readonly gate: LeaderGate;
  readonly access: RequestAccess;
  readonly view: View;
  readonly renewalSeconds: { observe(seconds: number): void };
  /** Resolves with undefined if no quorum confirms that this server leads. */
  readonly renew: (id: string, revision?: number) => Promise<'renewed' | 'unknown' | undefined>;
}

/** A larger session is left out, which keeps batches small. */
const ROW_BYTES_MAX = 4_096;

/** Resolves with undefined if this server does not lead. With the `revision` of its commit index, the caller confirms that. */
export async function renewAtLeader(
  id: string,
  token: string,
  tenant: Tenant | undefined,
  parts: RenewalParts,
  revision?: number,
): Promise<SessionRenewal | undefined> {
  const { gate, view, access, clock } = parts;
  const startedMs = clock.monotonicMs();
  if (!(await gate.pass())) return undefined;
  const row = view.tables.sessions.get(id);
  const isOwn = isSameTenant(row?.tenant ?? DEFAULT_TENANT, tenant ?? DEFAULT_TENANT);
  // A session never changes its tenant, so this needs no quorum.
  if (row && tenant && !isOwn) return { outcome: 'unknown' };
  const denial = row && access.denialOf(token, toWrite.session(row));
  if (denial !== undefined) {
    if (revision === undefined && (await gate.confirm())) throw permissionDenied(denial);
    return undefined;
  }
  const outcome = await parts.renew(row?.id ?? id, revision);
  if (!outcome) return undefined;
  parts.renewalSeconds.observe((clock.monotonicMs() - startedMs) / 1000);
  // An agent that names no tenant may not know tenants, and would print the stored names.
  if (outcome !== 'renewed' || !row || !isOwn) return { outcome };
  const rows = encodeDeltas([{ table: 'sessions', op: 'put', row }]);
  return rows.length <= ROW_BYTES_MAX ? { outcome, rows } : { outcome };
}
