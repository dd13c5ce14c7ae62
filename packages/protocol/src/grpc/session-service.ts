import type { SessionApi } from '../api/session';
import { apiUnary } from './api-unary';
import type { CallSender } from './call-sender';
import { whileAwaited } from './caller-presence';
import type { Implementation, SessionProto } from './messages';
import { safeFromWire } from './wire-fields';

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
      return { acquired: fencingToken !== undefined, fencingToken };
    }),
    unlock: apiUnary(async ({ key, session, ...request }, token, sender) => {
      const fencingToken = safeFromWire(request.fencingToken ?? '0', 'fencing_token');
      return { released: await apiFor(token, sender).unlock({ key, session, fencingToken }) };
    }),
  };
}
