import { AccessError } from '@tribune/acl';
import { ApiError, rateLimitReason, type ApiErrorDetail, RpcError } from '@tribune/protocol';
import { ReplicaError, StateError } from '@tribune/replica';
import { HttpError } from '@tribune/platform/http-error';
import { HistoryError } from '../core/history/history-error';

const CODES = {
  NO_LEADER: 'UNAVAILABLE',
  OVERLOADED: 'RESOURCE_EXHAUSTED',
  REFUSED: 'FAILED_PRECONDITION',
  INVALID: 'FAILED_PRECONDITION',
  DENIED: 'PERMISSION_DENIED',
  OUTCOME_UNKNOWN: 'UNKNOWN',
} as const satisfies Record<StateError['code'], ApiErrorDetail['code']>;

const HISTORY_CODES = {
  NOT_KEPT: { code: 'FAILED_PRECONDITION' },
  WITHHELD: { code: 'PERMISSION_DENIED' },
  NO_SUCH_REVISION: { code: 'INVALID_ARGUMENT', field: 'revision' },
  TOO_MANY_CHANGES: { code: 'RESOURCE_EXHAUSTED' },
} as const satisfies Record<HistoryError['code'], ApiErrorDetail>;

/** Runs `use`, a read or write of the state, and converts errors to gRPC statuses. */
export async function withApiErrors<T>(use: () => T | Promise<T>): Promise<T> {
  try {
    return await use();
  } catch (thrown) {
    if (thrown instanceof StateError)
      throw new ApiError({ code: CODES[thrown.code] }, thrown.message, { cause: thrown });
    if (thrown instanceof AccessError)
      throw new ApiError(
        { code: thrown.code === 'UNKNOWN_TOKEN' ? 'UNAUTHENTICATED' : 'PERMISSION_DENIED' },
        thrown.message,
        { cause: thrown },
      );
    if (thrown instanceof HistoryError)
      throw new ApiError(HISTORY_CODES[thrown.code], thrown.message, { cause: thrown });
    // The journal's own status tells more than the 503 of HTTP.
    if (thrown instanceof HttpError && thrown.cause instanceof RpcError) throw thrown.cause;
    const limited = rateLimitReason(thrown);
    if (limited !== undefined) throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, limited, { cause: thrown });
    if (!(thrown instanceof ReplicaError)) throw thrown;
    throw new ApiError({ code: 'UNAVAILABLE' }, `no server can be reached: ${thrown.message}`, { cause: thrown });
  }
}
