import { AccessError, ObjectError, RulesError } from '@tribune/acl';
import { ImportsUnknown } from '@tribune/federation';
import { QUOTA_RATE_EXCEEDED } from '@tribune/model';
import { badRequest, HttpError, serverError } from '@tribune/platform/http-error';
import { ABOVE_SHARE, COMMAND_TOO_LARGE, httpErrorOfRpc, RETRY_ELSEWHERE } from '@tribune/protocol';
import { ReplicaError, StateError } from '@tribune/replica';
import { HistoryError } from '../core/history/history-error';
import { noClusterLeader } from '../core/calls/refusals';

const HISTORY_STATUS = { NOT_KEPT: 410, WITHHELD: 403, NO_SUCH_REVISION: 400, TOO_MANY_CHANGES: 413 } as const;

export const tooManyQueries = (): HttpError =>
  new HttpError(429, 'Too many blocking queries on this agent', { retryAfterS: 1 });

const isAboveRate = (reason: string): boolean =>
  reason === RETRY_ELSEWHERE || reason === ABOVE_SHARE || reason.startsWith(QUOTA_RATE_EXCEEDED);

/** The answer to a failed request; undefined for an internal error, which must be logged. */
export function httpErrorOf(thrown: unknown): HttpError | undefined {
  if (thrown instanceof AccessError)
    return new HttpError(thrown.code === 'DISABLED' ? 401 : 403, thrown.message, {
      errorCode: thrown.detail.errorCode,
    });
  if (thrown instanceof ObjectError || thrown instanceof RulesError || thrown instanceof ImportsUnknown)
    return serverError(thrown.message);
  if (thrown instanceof HistoryError) return new HttpError(HISTORY_STATUS[thrown.code], thrown.message);
  // A client agent or a separate front end that cannot reach a server.
  if (thrown instanceof ReplicaError) return new HttpError(500, 'No known Consul servers', { cause: thrown });
  if (!(thrown instanceof StateError)) return httpErrorOfRpc(thrown);
  if (thrown.code === 'NO_LEADER') return noClusterLeader();
  if (thrown.code === 'INVALID') return badRequest(thrown.message);
  if (thrown.code === 'DENIED') return new HttpError(403, thrown.message);
  if (thrown.message.startsWith(COMMAND_TOO_LARGE)) return new HttpError(413, thrown.message);
  if (thrown.code === 'OVERLOADED')
    return new HttpError(isAboveRate(thrown.message) ? 429 : 503, thrown.message, {
      retryAfterS: 1,
      cause: thrown,
    });
  return new HttpError(500, thrown.message, { cause: thrown });
}
