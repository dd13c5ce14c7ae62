import type { SessionApi } from '../api/session';
import { apiUnary } from './api-unary';
import type { CallSender } from './call-sender';
import type { Implementation, SessionProto } from './messages';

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
      const fencingToken = await apiFor(token, sender).lock(request);
      return { acquired: fencingToken !== undefined, fencingToken };
    }),
    unlock: apiUnary(async (request, token, sender) => ({ released: await apiFor(token, sender).unlock(request) })),
  };
}
