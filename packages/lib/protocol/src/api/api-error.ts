import { CodedError } from '@tribune/platform';
import { isQualified, tenantNameProblem } from '@tribune/tenancy';

/** Why a call to {@link CatalogApi} or {@link KvApi} failed; the same for the object in the process and over gRPC. */
export type ApiErrorDetail =
  /** The request is invalid; a retry does not help. `field` is the name in the `.proto` file (`service.weights.passing`). */
  | { readonly code: 'INVALID_ARGUMENT'; readonly field: string }
  | { readonly code: 'NOT_FOUND' }
  /** The state machine refused it (unknown session, lock delay). Nothing was changed. */
  | { readonly code: 'FAILED_PRECONDITION' }
  /** The token does not exist. */
  | { readonly code: 'UNAUTHENTICATED' }
  /** The token does not have the permission. */
  | { readonly code: 'PERMISSION_DENIED' }
  /**
   * No leader, or the server cannot be reached. It was not executed and can be repeated. With `isFinal`, the agent knows
   * that waiting does not help, and that what it has sent before must no longer be used.
   */
  | { readonly code: 'UNAVAILABLE'; readonly isFinal?: boolean }
  /** Refused because of load. It was not executed and can be repeated later. */
  | { readonly code: 'RESOURCE_EXHAUSTED' }
  /** Unknown whether the write was executed. */
  | { readonly code: 'UNKNOWN' };

export class ApiError extends CodedError<ApiErrorDetail> {}

export const isFinal = (error: unknown): boolean =>
  error instanceof ApiError && error.detail.code === 'UNAVAILABLE' && error.detail.isFinal === true;

export const invalidArgument = (field: string, rule: string): ApiError =>
  new ApiError({ code: 'INVALID_ARGUMENT', field }, `${field}: ${rule}`);

export function checkTenantName(part: string, name: string): void {
  const problem = tenantNameProblem(name);
  if (problem !== undefined) throw invalidArgument(part, problem);
}

/** Throws for a name that would pose as a name of another tenant. */
export function unmarked(field: string, name = ''): string {
  if (isQualified(name)) throw invalidArgument(field, 'must not begin with the control character U+001F');
  return name;
}

const UNKNOWN_OUTCOME = 'the write may or may not have been executed: ';

/** Returns the message for a write without a result. The reason stays at the end, where Consul's clients look for `EOF`. */
export const unknownOutcome = (reason: string): string =>
  reason.startsWith(UNKNOWN_OUTCOME) ? reason : UNKNOWN_OUTCOME + reason;
