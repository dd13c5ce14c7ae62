import { quoteGo } from '@tribune/http-api';
import { assert } from '@tribune/platform';
import type { ReadTables, Tables } from '../tables/tables';
import { Transaction } from '../transaction/transaction';
import type { TxnOperation } from './command';
import type { OperationEffect, ResultLimits, TxnError, TxnOutcome, TxnResult } from './outcome';
import { destroySession } from './session';
import { runCheckOperation, runNodeOperation, runServiceOperation } from './txn-catalog';
import { runKvOperation } from './txn-kv';

/** The outcome of a write is sent from the leader in one message, and is created on the event loop of consensus. */
export const WRITE_RESULTS: ResultLimits = { rowsMax: 4_096, bytesMax: 3 << 20 };

/**
 * All operations in order, or none. Operations after a failed one still run, so that the answer can contain every
 * error. Then everything is rolled back.
 */
export function applyTxn(
  txn: Transaction,
  operations: readonly TxnOperation[],
  limits: ResultLimits = WRITE_RESULTS,
): TxnOutcome {
  const delayed = lockDelayErrors(txn, operations);
  if (delayed.length > 0) return { kind: 'txn', results: [], errors: delayed };
  const results = new ResultList(limits);
  const errors: TxnError[] = [];
  operations.forEach((operation, opIndex) => {
    const effect = runOperation(txn, operation, results.rowsLeft);
    if ('what' in effect) errors.push({ opIndex, what: effect.what });
    else results.add(effect.results);
  });
  if (errors.length === 0) return { kind: 'txn', results: results.isOversized ? null : results.rows, errors };
  txn.rollback();
  return { kind: 'txn', results: [], errors };
}

export const kvResultBytes = ({ key, value }: { readonly key: string; readonly value?: Uint8Array }): number =>
  Buffer.byteLength(key) + (value?.length ?? 0);

class ResultList {
  readonly rows: TxnResult[] = [];
  isOversized = false;
  private bytes = 0;

  constructor(private readonly limits: ResultLimits) {}

  get rowsLeft(): number {
    return this.isOversized ? 0 : this.limits.rowsMax - this.rows.length;
  }

  add(results: readonly TxnResult[]): void {
    if (results.length > this.rowsLeft) this.isOversized = true;
    if (this.isOversized) return;
    for (const result of results) {
      this.rows.push(result);
      if (result.kind === 'kv') this.bytes += kvResultBytes(result.entry);
    }
    this.isOversized = this.bytes > this.limits.bytesMax;
  }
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
export function readTxn(tables: ReadTables, operations: readonly TxnOperation[], limits: ResultLimits): TxnOutcome {
  assert(isReadOnlyTxn(operations), 'the transaction is read-only');
  return applyTxn(new Transaction(tables as Tables, 0), operations, limits);
}
