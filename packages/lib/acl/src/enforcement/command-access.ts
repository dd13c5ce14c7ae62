import { quoteGo } from '@tribune/http-api';
import { ACL_MODE_SETTING, FEATURE_GATE_SETTING, PREPARED_QUERY, SAVED_SNAPSHOT, WRITE_FREEZE } from '@tribune/model';
import {
  changesNode,
  isReadOnlyTxn,
  type BatchCommand,
  type Command,
  type EntrySetCommand,
  type Outcome,
  type ReadTables,
} from '@tribune/state-store';
import { forbidden } from '../access-error';
import { enforce, type Grant } from '../grant';
import { enforceNode, enforceOverride, enforceRegistration, vetDeregistration, vetLeaseEnd } from './catalog-writes';
import { enforceEntry, queryName } from './entry-access';
import { enforceKeyWrite } from './key-writes';
import { vetRecord } from './record-access';
import { toWrite } from './requirement';
import { enforceKey, transactionErrors } from './transaction-access';

/** Only servers write the others, such as their own token. */
const OPERATOR_SETTINGS: ReadonlySet<string> = new Set(['autopilot', FEATURE_GATE_SETTING, WRITE_FREEZE]);

/**
 * Whether a token may write this command to the log. Throws an `AccessError` if not. A returned outcome is the answer to a command
 * that must not be logged, either: a transaction lists the operations that are refused.
 */
export function vetCommand(grant: Grant, command: Command, tables: ReadTables): Outcome | undefined {
  if (grant.authorizer.isUnlimited) return undefined;
  switch (command.type) {
    case 'txn': {
      if (isReadOnlyTxn(command.operations)) return { kind: 'error', message: 'the transaction writes nothing' };
      const errors = transactionErrors(grant, command.operations, tables);
      return errors.length > 0 ? { kind: 'txn', results: [], errors } : undefined;
    }
    case 'deregister':
      return vetDeregistration(grant, command, tables);
    case 'lease-end':
      return vetLeaseEnd(grant, command, tables);
    case 'session-destroy':
      return vetDestruction(grant, command.id, tables);
    case 'entry-set':
      return vetEntry(grant, command, tables);
    case 'batch':
      return vetBatch(grant, command, tables);
    default:
      enforceCommand(grant, command, tables);
      // Nobody without any permission can fill the log.
      return writesNothing(command, tables) ? DONE : undefined;
  }
}

const DONE: Outcome = { kind: 'done', ok: true };

function writesNothing(command: Command, tables: ReadTables): boolean {
  if (command.type === 'coordinate-update') return command.updates.length === 0;
  if (command.type !== 'register') return false;
  return !command.service && command.checks.length === 0 && !changesNode(tables, command);
}

/** Each part needs the permissions that it needs alone. */
function vetBatch(grant: Grant, { operations, entries }: BatchCommand, tables: ReadTables): Outcome | undefined {
  if (entries.length === 0 && isReadOnlyTxn(operations)) return { kind: 'error', message: 'the batch writes nothing' };
  for (const operation of operations) enforceKey(grant, operation);
  for (const entry of entries) {
    const outcome = vetCommand(grant, entry, tables);
    if (outcome) return outcome;
  }
  return operations.map((operation) => vetRecord(grant, operation, tables)).find(Boolean);
}

function vetEntry(grant: Grant, command: EntrySetCommand, tables: ReadTables): Outcome | undefined {
  enforceEntry(grant, command, tables);
  const { kind, value, session } = command;
  if (session) {
    const exists = tables.sessions.get(session) !== undefined;
    return exists ? undefined : { kind: 'error', message: `invalid session ${quoteGo(session)}` };
  }
  // Everybody may create queries without a name, but they end with a session.
  if (kind === PREPARED_QUERY && queryName(value) === undefined) throw forbidden();
  return undefined;
}

/** Destroying an unknown session succeeds, as in Consul, but only who may destroy any session can fill the log with that. */
function vetDestruction(grant: Grant, id: string, { sessions }: ReadTables): Outcome | undefined {
  const session = sessions.get(id);
  if (session) enforce(grant, toWrite.session(session));
  return session || grant.authorizer.allowsAny('session', 'write', grant.tenant) ? undefined : DONE;
}

function enforceCommand(
  grant: Grant,
  command: Exclude<Command, { type: 'txn' | 'deregister' | 'lease-end' | 'session-destroy' | 'entry-set' | 'batch' }>,
  tables: ReadTables,
): void {
  switch (command.type) {
    case 'kv':
      return enforceKeyWrite(grant, command.operation);
    case 'register':
      return enforceRegistration(grant, command, tables);
    case 'override':
      return enforceOverride(grant, command, tables);
    case 'session-create': {
      const { session } = command;
      // Whoever creates a session chooses its id, and must not get the locks of another one.
      for (const owner of [session, tables.sessions.get(session.id) ?? session]) enforce(grant, toWrite.session(owner));
      return;
    }
    case 'coordinate-update':
      for (const { node } of command.updates) enforceNode(grant, { id: '', node }, tables);
      return;
    case 'setting':
      // Whoever may save a snapshot may say that he did.
      if (command.name === SAVED_SNAPSHOT) return enforce(grant, toWrite.acl());
      if (command.name === ACL_MODE_SETTING) return enforce(grant, toWrite.acl());
      if (!OPERATOR_SETTINGS.has(command.name)) throw forbidden();
      return enforce(grant, toWrite.operator());
    case 'entry-delete':
      return enforceEntry(grant, command, tables);
    // A backup contains all tokens.
    case 'restore-begin':
    case 'restore-chunk':
    case 'restore-commit':
    case 'restore-abort':
      return enforce(grant, toWrite.acl());
    default:
      throw forbidden();
  }
}
