import type { ReadTables, Tables } from '../tables/tables';
import { Transaction } from '../transaction/transaction';
import type { TxnOperation } from './command';
import type { ResultLimits, TxnOutcome } from './outcome';
import { applyTxn, kvResultBytes, limitedResults, readTxn, WRITE_RESULTS } from './txn';

/** Returns the outcome that a transaction would have on these tables, or undefined if its results are certain to be within the limits of a write. */
export function forecastTxn(tables: ReadTables, operations: readonly TxnOperation[]): TxnOutcome | undefined {
  const reads = operations.flatMap(asValueRead);
  if (reads.length === 0 || limitedResults(readTxn(tables, reads).results, roomFor(reads.length, operations)))
    return undefined;
  // Only a trial on a copy shows how its own writes change what it reads.
  return applyTxn(new Transaction((tables as Tables).clone(), 0), operations);
}

/** A key that is missing now may be written by an earlier operation. */
function asValueRead(one: TxnOperation): readonly TxnOperation[] {
  if (one.kind !== 'kv') return [];
  const { verb, key } = one.operation;
  if (verb === 'get-tree') return [one];
  return verb === 'get' || verb === 'get-or-empty' ? [{ kind: 'kv', operation: { verb: 'get-or-empty', key } }] : [];
}

/** The limits that are left for stored keys if every operation has a result, and every read also finds all that is written. */
function roomFor(reads: number, operations: readonly TxnOperation[]): ResultLimits {
  const bytes = operations.reduce((sum, one) => sum + (one.kind === 'kv' ? kvResultBytes(one.operation) : 0), 0);
  return {
    rowsMax: WRITE_RESULTS.rowsMax - operations.length * (reads + 1),
    bytesMax: WRITE_RESULTS.bytesMax - bytes * (reads + 1),
  };
}
