import { status } from '@grpc/grpc-js';
import { AccessError } from '@tribune/acl';
import { ApiError, apiErrorToStatus } from '@tribune/protocol';

/** Why a call ends. Proxies connect again after each of these. */
export function statusOf(thrown: unknown): status {
  if (thrown instanceof AccessError)
    return thrown.code === 'UNKNOWN_TOKEN' ? status.UNAUTHENTICATED : status.PERMISSION_DENIED;
  return (thrown instanceof ApiError ? apiErrorToStatus(thrown).code : undefined) ?? status.UNAVAILABLE;
}
