import { ApiError } from '../api/api-error';
import type { HeldKey, SessionApi, UnlockRequest } from '../api/session';
import { apiUnary } from './api-unary';
import type { CallSender } from './call-sender';
import { connectionOf, requireStream, whileAwaited } from './caller-presence';
import type { Implementation, SessionProto } from './messages';
import { safeFromWire } from './wire-fields';

/** The last lock that was granted on each connection. An `Unlock` that follows it there means that acquisition, and no later one. */
const lastLocks = new WeakMap<object, UnlockRequest>();

/** Serves `session.v1` with the {@link SessionApi} of each caller's token. */
export function sessionService(
  apiFor: (token: string, sender?: CallSender) => SessionApi,
): Implementation<SessionProto['Sessions']> {
  return {
    create: apiUnary((request, token, sender) => apiFor(token, sender).create(request)),
    renew: apiUnary(({ id }, token, sender) => apiFor(token, sender).renew(id)),
    destroy: apiUnary(async ({ id }, token, sender) => {
      await apiFor(token, sender).destroy(id);
      return {};
    }),
    get: apiUnary(async ({ id }, token, sender) => {
      const { revision, value, isFiltered } = await apiFor(token, sender).get(id);
      return { revision, session: value, filteredByAcls: isFiltered };
    }),
    lock: apiUnary(async (request, token, sender) => {
      const fencingToken = await whileAwaited(sender.call!, (call) => apiFor(token, { ...sender, call }).lock(request));
      const connection = connectionOf(sender.call!);
      if (connection && fencingToken)
        lastLocks.set(connection, { key: request.key, session: request.session, fencingToken });
      return { acquired: fencingToken !== undefined, fencingToken };
    }),
    unlock: apiUnary(async ({ key, session, ...request }, token, sender) => {
      const fencingToken = safeFromWire(request.fencingToken ?? '0', 'fencing_token');
      if (fencingToken === 0) requireStream(sender.call!);
      const api = apiFor(token, sender);
      const last = lastLocks.get(connectionOf(sender.call!) ?? {});
      const unlocking =
        fencingToken > 0 ? api.unlock({ key, session, fencingToken }) : unlockUnnamed(api, { key, session }, last);
      return { released: await unlocking };
    }),
  };
}

/** The token of the connection's last lock mostly saves the read and the ping that an `Unlock` without one needs. */
async function unlockUnnamed(api: SessionApi, held: HeldKey, last: UnlockRequest | undefined): Promise<boolean> {
  try {
    if (last?.key === held.key && last.session === held.session) return await api.unlock(last);
  } catch (error) {
    if (!(error instanceof ApiError && error.code === 'FAILED_PRECONDITION')) throw error;
  }
  return api.unlock({ ...held, fencingToken: 0 });
}
