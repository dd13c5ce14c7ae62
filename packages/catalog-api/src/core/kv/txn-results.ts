import { transactionErrors, visibleResults, type Grant } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';
import { messageOf } from '@tribune/platform';
import {
  limitedResults,
  TXN_ROWS_MAX,
  type ReadTables,
  type TxnOperation,
  type TxnOutcome,
  type TxnResult,
} from '@tribune/state-store';

/** The outcome of a transaction with all its results. Only this can become a response. */
export type WholeOutcome = TxnOutcome & { readonly results: readonly TxnResult[] };

export const READ_TOO_LARGE = 'The result of the transaction is too large. Read fewer keys at a time.';

const OMITTED = 'they have grown beyond the limit, or the token was deleted meanwhile';

/** Returns the outcome of a read-only transaction that the token may not make. */
export function deniedRead(
  grant: Grant,
  operations: readonly TxnOperation[],
  tables: ReadTables,
): WholeOutcome | undefined {
  const errors = transactionErrors(grant, operations, tables);
  return errors.length > 0 ? { kind: 'txn', results: [], errors } : undefined;
}

/** Returns the results of a read that the token may see, or null if those are too large. */
export const resultsOfRead = ({ results }: TxnOutcome, grant: Grant, bytesMax: number): TxnOutcome['results'] =>
  limitedResults(results && visibleResults(grant, results), { rowsMax: TXN_ROWS_MAX, bytesMax });

/** The text of every failure after a transaction's commit. Its status must not be one that says that nothing has happened. */
export const appliedWithoutResults = (cause: unknown): string =>
  `The transaction was applied, but its results cannot be returned: ${messageOf(cause)}`;

/** Returns the results of a write that the caller may see. It throws if any are missing; without a caller, it hides none. */
export async function resultsOfWrite({ results }: TxnOutcome, caller?: Caller): Promise<readonly TxnResult[]> {
  if (!results) throw new Error(OMITTED);
  return caller && results.length > 0 ? visibleResults(await caller.grant(), results) : results;
}
