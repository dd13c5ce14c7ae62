import type { ReadTables, Tables } from '../tables/tables';
import { Transaction } from '../transaction/transaction';
import type { TxnOperation } from './command';
import type { ResultLimits } from './outcome';
import { applyTxn, kvResultBytes, readTxn, WRITE_RESULTS } from './txn';

/** Whether a transaction that reads values would succeed on these tables with more results than a write can return. */
export function wouldOmitResults(tables: ReadTables, operations: readonly TxnOperation[]): boolean {
  const reads = operations.flatMap(asValueRead);
  if (reads.length === 0 || readTxn(tables, reads, roomFor(reads.length, operations)).results) return false;
  // Only a trial on a copy shows how its own writes change what it reads.
  return applyTxn(new Transaction((tables as Tables).clone(), 0), operations).results === null;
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
