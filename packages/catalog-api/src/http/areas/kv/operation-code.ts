import type { ErrorCode } from '@tribune/platform/http-error';
import type { TxnError } from '@tribune/state-store';

const NEEDS_APPROVAL = / changes only with the approval of a second token: [^"]*$/;

/** Why an operation of a transaction has failed. The leader sends only these fixed texts. */
export function operationCodeOf({ what }: TxnError): ErrorCode {
  if (what.endsWith(', index is stale')) return 'changed';
  return NEEDS_APPROVAL.test(what) ? 'needs-approval' : 'refused';
}
