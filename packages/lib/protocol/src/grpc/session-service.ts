import { BoundedMap } from '@tribune/platform';
import { ApiError } from '../api/api-error';
import type { HeldKey, SessionApi } from '../api/session';
import { apiUnary } from './api-unary';
import type { CallSender } from './call-sender';
import { connectionOf, requireStream, whileAwaited } from './caller-presence';
import type { Implementation, SessionProto } from './messages';
import { safeFromWire } from './wire-fields';

/** A connection remembers this many locks. An `Unlock` of an earlier one needs a ping. */
const GRANTED_MAX = 256;

/** The fencing tokens that each connection was granted. An `Unlock` that follows one there means that acquisition, and no later one. */
const granted = new WeakMap<object, BoundedMap<string, number>>();

function grantedOn(connection: object): BoundedMap<string, number> {
  if (!granted.has(connection)) granted.set(connection, new BoundedMap({ sizeMax: GRANTED_MAX }));
  return granted.get(connection)!;
}

const nameOf = ({ key, session }: HeldKey): string => `${session} ${key}`;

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
      if (connection && fencingToken) grantedOn(connection).set(nameOf(request), fencingToken);
      return { acquired: fencingToken !== undefined, fencingToken };
    }),
    unlock: apiUnary(async ({ key, session, ...request }, token, sender) => {
      const fencingToken = safeFromWire(request.fencingToken ?? '0', 'fencing_token');
      if (fencingToken === 0) requireStream(sender.call!);
      const api = apiFor(token, sender);
      const last = granted.get(connectionOf(sender.call!) ?? {})?.get(nameOf({ key, session }));
      const unlocking =
        fencingToken > 0 ? api.unlock({ key, session, fencingToken }) : unlockUnnamed(api, { key, session }, last);
      return { released: await unlocking };
    }),
  };
}

/** The token that the connection was granted mostly saves the read and the ping that an `Unlock` without one needs. */
async function unlockUnnamed(api: SessionApi, held: HeldKey, last: number | undefined): Promise<boolean> {
  try {
    if (last) return await api.unlock({ ...held, fencingToken: last });
  } catch (error) {
    if (!(error instanceof ApiError && error.code === 'FAILED_PRECONDITION')) throw error;
  }
  return api.unlock({ ...held, fencingToken: 0 });
}
