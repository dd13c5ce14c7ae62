import { toRead, may } from '@tribune/acl';
import type { Charge } from '@tribune/client-limits';
import type { FenceResult, KeyRead, KeyResult } from '@tribune/protocol';
import { encodeDeltas, hasStaged, hasTenants, kvGet, type View } from '@tribune/state-store';
import type { RequestAccess } from './request-access';
import type { ServerLimits } from './server-limits';

export interface KeyReadParts {
  readonly view: Pick<View, 'tables' | 'revision' | 'atLeast'>;
  readonly fence: { get(): FenceResult | Promise<FenceResult> };
  readonly access: Pick<RequestAccess, 'grantOf'>;
  readonly limits: Pick<ServerLimits, 'countsReads'>;
  readonly charge: Charge;
}

const DECLINED: KeyResult = { kind: 'declined' };
/** A batch with larger values would hold up the others. */
const VALUE_BYTES_MAX = 16 << 10;

/** Reads one key for the client of an agent. Only the HTTP API knows the other responses, such as a denial. */
export async function readKey(read: KeyRead, parts: KeyReadParts): Promise<KeyResult> {
  const { key, token, stale, node, address, hasTenant = false } = read;
  const { view, access, limits } = parts;
  if (!stale) {
    const fence = await parts.fence.get();
    if (fence.kind !== 'confirmed') return fence;
    await view.atLeast(fence.revision);
  }
  const { tables, revision } = view;
  if (revision === 0 || hasTenant !== hasTenants(tables)) return DECLINED;
  // The token is resolved after the fence, so that a deleted one reads nothing.
  const grant = access.grantOf(token);
  if (!grant || !may(grant.authorizer, toRead.key(key)) || hasStaged(tables, key)) return DECLINED;
  if (limits.countsReads({ kind: 'kvPrefix', prefix: key }, grant)) return DECLINED;
  const { index, value: row } = kvGet(tables, key);
  if (row && row.value.length > VALUE_BYTES_MAX) return DECLINED;
  grant.usedFrom?.({ node, address });
  parts.charge({ token, origin: read, verb: 'read', route: 'kv', bytes: row?.value.length ?? 0 });
  return { kind: 'read', index, rows: encodeDeltas(row ? [{ table: 'kv', op: 'put', row }] : []) };
}
