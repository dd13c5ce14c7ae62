import { CodedError } from '@tribune/platform';
import type { Transaction } from '../transaction/transaction';
import { applyBatch } from './batch';
import type { TableCommand } from './command';
import { problemOf, isKnownCommand } from './command-shape';
import { applyEntryDelete, applyEntrySet } from './entry';
import { applyCoordinateUpdate } from './node';
import { applyKv } from './kv';
import { applyTombstoneReap } from './tombstone-reap';
import { applyLeaseEnd } from './lease';
import type { Outcome } from './outcome';
import { applyOverride } from './override';
import { applyDeregister, applyRegister } from './register';
import { applyLockDelayExpire, applySessionCreate, applySessionDestroy } from './session';
import { applySetting } from './setting';
import { applyTxn } from './txn';

/** A log entry of a newer version. The node stops instead of skipping a command that other servers apply. */
export class UnknownCommandError extends CodedError<{
  readonly code: 'STATE_COMMAND_UNKNOWN';
  readonly type: string;
}> {
  constructor(type: string) {
    super({ code: 'STATE_COMMAND_UNKNOWN', type }, `unknown command ${type} (written by a newer version)`);
  }
}

/**
 * Applies a command completely or, when its outcome is an error, not at all. An unknown command throws {@link
 * UnknownCommandError} and must stop the node. A known one with an invalid field is an error.
 */
export function applyCommand(txn: Transaction, command: TableCommand): Outcome {
  const type: unknown = command?.type;
  if (!isKnownCommand(type)) throw new UnknownCommandError(String(type));
  const problem = problemOf(command);
  if (problem !== undefined) return { kind: 'error', message: `Malformed command: ${problem}` };
  const outcome = dispatch(txn, command);
  if (outcome.kind === 'error') txn.rollback();
  return outcome;
}

function dispatch(txn: Transaction, command: TableCommand): Outcome {
  switch (command.type) {
    case 'kv':
      return applyKv(txn, command.operation);
    case 'register':
      return applyRegister(txn, command);
    case 'deregister':
      return applyDeregister(txn, command);
    case 'lease-end':
      return applyLeaseEnd(txn, command);
    case 'override':
      return applyOverride(txn, command);
    case 'txn':
      return applyTxn(txn, command.operations);
    case 'session-create':
      return applySessionCreate(txn, command.session);
    case 'session-destroy':
      return applySessionDestroy(txn, command.id);
    case 'lock-delay-expire':
      return applyLockDelayExpire(txn, command);
    case 'tombstone-reap':
      return applyTombstoneReap(txn, command);
    case 'coordinate-update':
      return applyCoordinateUpdate(txn, command);
    case 'setting':
      return applySetting(txn, command);
    case 'entry-set':
      return applyEntrySet(txn, command);
    case 'entry-delete':
      return applyEntryDelete(txn, command);
    case 'batch':
      return applyBatch(txn, command);
  }
}
