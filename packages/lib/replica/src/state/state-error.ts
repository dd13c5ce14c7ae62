import { CodedError } from '@tribune/platform';
import { unknownOutcome, type ProposeResult } from '@tribune/protocol';

export type StateErrorDetail =
  /** The request was not executed. */
  | { readonly code: 'NO_LEADER' }
  /** Refused because of load and not executed; a retry can succeed. */
  | { readonly code: 'OVERLOADED' }
  /** The servers or the state machine refused the command. Nothing was changed. */
  | { readonly code: 'REFUSED' }
  /** A rule for keys forbids it. */
  | { readonly code: 'INVALID' }
  /** The token of the request does not have the permission. */
  | { readonly code: 'DENIED' }
  /** Unknown whether the write was executed. */
  | { readonly code: 'OUTCOME_UNKNOWN' };

/** The state could not be read or written. `httpErrorOf` and `withApiErrors` convert it for HTTP and gRPC. */
export class StateError extends CodedError<StateErrorDetail> {}

export const noLeader = (): StateError => new StateError({ code: 'NO_LEADER' }, 'no cluster leader');

export const outcomeUnknown = (reason: string): StateError =>
  new StateError({ code: 'OUTCOME_UNKNOWN' }, unknownOutcome(reason));

export function proposalError(result: Exclude<ProposeResult, { kind: 'applied' }>): StateError {
  switch (result.kind) {
    case 'noLeader':
      return noLeader();
    case 'refused':
      if (result.denied) return new StateError({ code: 'DENIED' }, result.reason);
      if (result.invalid) return new StateError({ code: 'INVALID' }, result.reason);
      return new StateError({ code: result.retryable ? 'OVERLOADED' : 'REFUSED' }, result.reason);
    case 'unknown':
      return outcomeUnknown(result.reason);
  }
}
