import { CodedError } from '@tribune/platform';
import { localName } from '@tribune/tenancy';

export type HistoryErrorDetail =
  /** The journal no longer has it, or never had: it is older than the journal. */
  | { readonly code: 'NOT_KEPT' }
  /** The token may not read the values of that time. */
  | { readonly code: 'WITHHELD' }
  /** No such revision, or none that fits. */
  | { readonly code: 'NO_SUCH_REVISION' }
  /** More changes than can be read at once. */
  | { readonly code: 'TOO_MANY_CHANGES' };

/** The past of a key is not known. `httpErrorOf` and `withApiErrors` convert it for HTTP and gRPC. */
export class HistoryError extends CodedError<HistoryErrorDetail> {}

export const withheld = (key: string): HistoryError =>
  new HistoryError(
    { code: 'WITHHELD' },
    `Permission denied: the token lacks permission 'key:write' on ${JSON.stringify(localName(key))}, ` +
      'which it needs for a value from before the last change of its permissions',
  );
