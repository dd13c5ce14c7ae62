import { quoteGo } from '@tribune/http-api';
import { assert } from '@tribune/platform';
import type { ReadTables, Tables } from '../tables/tables';
import { Transaction } from '../transaction/transaction';
import type { TxnOperation } from './command';
import type { OperationEffect, ResultLimits, TxnError, TxnOutcome, TxnResult } from './outcome';
import { destroySession } from './session';
import { runCheckOperation, runNodeOperation, runServiceOperation } from './txn-catalog';
import { runKvOperation } from './txn-kv';

/** A transaction runs in one turn, so it collects at most this many rows, including those that its token may not read. */
export const TXN_ROWS_MAX = 65_536;

/** The leader sends the results of a write that its token may read in one message. */
export const WRITE_RESULTS: ResultLimits = { rowsMax: 4_096, bytesMax: 3 << 20 };

/**
 * All operations in order, or none. Operations after a failed one still run, so that the answer can contain every
 * error. Then everything is rolled back.
 */
export function applyTxn(txn: Transaction, operations: readonly TxnOperation[]): TxnOutcome {
  const delayed = lockDelayErrors(txn, operations);
  if (delayed.length > 0) return { kind: 'txn', results: [], errors: delayed };
  const results: TxnResult[] = [];
  const errors: TxnError[] = [];
  operations.forEach((operation, opIndex) => {
    const effect = runOperation(txn, operation, TXN_ROWS_MAX - results.length);
    if ('what' in effect) errors.push({ opIndex, what: effect.what });
    else for (const result of effect.results) results.push(result);
  });
  if (errors.length === 0) return { kind: 'txn', results: results.length > TXN_ROWS_MAX ? null : results, errors };
  txn.rollback();
  return { kind: 'txn', results: [], errors };
}

export const kvResultBytes = ({ key, value }: { readonly key: string; readonly value?: Uint8Array }): number =>
  Buffer.byteLength(key) + (value?.length ?? 0);

/** Returns the results, or null if they exceed the limits. */
export function limitedResults(
  results: readonly TxnResult[] | null,
  { rowsMax, bytesMax }: ResultLimits,
): readonly TxnResult[] | null {
  if (!results || results.length > rowsMax) return null;
  const bytes = results.reduce((sum, one) => sum + (one.kind === 'kv' ? kvResultBytes(one.entry) : 0), 0);
  return bytes > bytesMax ? null : results;
}

/** Lock delays are checked before anything else, as in Consul. */
function lockDelayErrors(txn: Transaction, operations: readonly TxnOperation[]): TxnError[] {
  return operations.flatMap((operation, opIndex) => {
    const locks = operation.kind === 'kv' && operation.operation.verb === 'lock';
    if (!locks || !txn.read.lockDelays.get(operation.operation.key)) return [];
    return [{ opIndex, what: `failed to lock key ${quoteGo(operation.operation.key)} due to lock delay` }];
  });
}

/** @param rowsMax a larger tree is read only up to one row more */
function runOperation(txn: Transaction, operation: TxnOperation, rowsMax: number): OperationEffect {
  switch (operation.kind) {
    case 'kv':
      return runKvOperation(txn, operation.operation, rowsMax);
    case 'node':
      return runNodeOperation(txn, operation);
    case 'service':
      return runServiceOperation(txn, operation);
    case 'check':
      return runCheckOperation(txn, operation);
    case 'session':
      destroySession(txn, operation.id);
      return { results: [] };
    default:
      return { what: 'no operation specified' };
  }
}

/** Operations with these verbs change nothing. */
export const READ_VERBS: ReadonlySet<string> = new Set([
  ...['get', 'get-or-empty', 'get-tree'],
  ...['check-not-exists', 'check-index', 'check-session'],
]);

/** A read-only transaction needs no log entry: see {@link readTxn}. */
export function isReadOnlyTxn(operations: readonly TxnOperation[]): boolean {
  return operations.every((operation) =>
    READ_VERBS.has(operation.kind === 'kv' ? operation.operation.verb : operation.verb),
  );
}

/** Answers a read-only transaction from these tables. */
export function readTxn(tables: ReadTables, operations: readonly TxnOperation[]): TxnOutcome {
  assert(isReadOnlyTxn(operations), 'the transaction is read-only');
  return applyTxn(new Transaction(tables as Tables, 0), operations);
}
