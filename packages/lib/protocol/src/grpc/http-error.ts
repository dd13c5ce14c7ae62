import { HttpError } from '@tribune/platform/http-error';
import { unreachableReason } from './channel';
import { permissionDeniedReason } from './permission';
import { rateLimitReason } from './rate-limit';
import { RpcError } from './server';

/** The HTTP answer for an error of another service, and for one that is an answer already. Undefined for all others. */
export function httpErrorOfRpc(thrown: unknown): HttpError | undefined {
  if (thrown instanceof HttpError) return thrown;
  const denied = permissionDeniedReason(thrown);
  if (denied !== undefined) return new HttpError(403, denied);
  const limited = rateLimitReason(thrown);
  if (limited !== undefined) return new HttpError(429, limited, { retryAfterS: 1, cause: thrown });
  // A client agent or a separate front end that cannot reach a server.
  if (thrown instanceof RpcError) return new HttpError(500, 'No known Consul servers', { cause: thrown });
  const reason = unreachableReason(thrown);
  return reason === undefined ? undefined : new HttpError(500, `A service of this agent cannot be reached: ${reason}`);
}
