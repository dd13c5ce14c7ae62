import { VIRTUAL_ADDRESS_POOL } from '@tribune/model';
import type { ReadTables, Tables } from '../tables/tables';
import { bytesOfKey, bytesOfRow } from '../tenancy/row-usage';
import { Transaction } from '../transaction/transaction';
import { cutBy, type Delta, type Rows, type TableName } from '../view/delta';
import { ensureCheck } from './check';
import type {
  Command,
  EntryCommand,
  KvOperation,
  KvTxnRead,
  RegisterCommand,
  TxnOperation,
  Unindexed,
} from './command';
import { applyEntryDelete, applyEntrySet } from './entry';
import { deleteEntry, deleteTree } from './kv-delete';
import { replaceLeasedChecks } from './lease';
import { ensureNode } from './node';
import { applyOverride } from './override';
import { changesNode } from './register';
import { ensureService } from './service';
import { runCheckOperation, runNodeOperation, runServiceOperation } from './txn-catalog';

/**
 * Returns the changes that a command would make, so that admission can measure them. The commands before it in the log can still change
 * the tables. So all its conditions are taken to hold, and a row that it would write unchanged is a change whose `before` is that row.
 * Commands that only remove rows, or that write what every cluster has, return none.
 */
export function forecast(tables: ReadTables, command: Command): readonly Delta[] {
  if (command.type !== 'kv') return new Forecast(tables).of(command);
  // The most frequent command needs no copy of the tables.
  const { operation } = command;
  if (!('value' in operation)) return [];
  return [{ table: 'kv', op: 'put', row: keyRow(operation), before: tables.kv.get(operation.key) }];
}

const NEW = { createIndex: 0, modifyIndex: 0 } as const;

const keyRow = ({ key, value, flags }: Extract<KvOperation, { value: unknown }>): Rows['kv'] => ({
  key,
  value,
  flags,
  lockIndex: 0,
  session: '',
  ...NEW,
});

/** Applies a command to a copy of the tables. */
class Forecast {
  private readonly txn: Transaction;

  constructor(tables: ReadTables) {
    this.txn = new Transaction((tables as Tables).clone(), 0);
  }

  of(command: Exclude<Command, { type: 'kv' }>): readonly Delta[] {
    const { txn } = this;
    switch (command.type) {
      case 'txn':
        for (const operation of command.operations) this.operate(operation);
        break;
      case 'register':
        this.register(command);
        break;
      case 'override':
        applyOverride(txn, { ...command, cas: undefined });
        break;
      case 'session-create':
        txn.put('sessions', { ...command.session, ...NEW });
        break;
      case 'entry-set':
        this.operateOnEntry(command);
        break;
      case 'batch':
        for (const operation of command.operations) this.operate(operation);
        for (const entry of command.entries) this.operateOnEntry(entry);
        break;
      case 'deregister':
      case 'lease-end':
      case 'session-destroy':
      case 'lock-delay-expire':
      case 'tombstone-reap':
      case 'entry-delete':
      case 'coordinate-update':
      case 'setting':
      case 'audit':
      case 'cluster-level':
      case 'restore-begin':
      case 'restore-chunk':
      case 'restore-commit':
      case 'restore-abort':
        break;
      default:
        command satisfies never;
    }
    const deltas = txn.deltas.filter((delta) => !isCounter(delta));
    return deltas.some(cutBy) ? [...offsettingDeletions(deltas), ...deltas] : deltas;
  }

  private register(command: RegisterCommand): void {
    const { txn } = this;
    const { node, service } = command;
    if (changesNode(txn.read, command)) this.write('nodes', node, () => ensureNode(txn, node));
    if (service) this.writeInstance({ ...service, node: node.node });
    for (const check of this.withoutSessions(() => replaceLeasedChecks(txn, command)))
      this.write('checks', check, () => ensureCheck(txn, check));
  }

  private operate(one: TxnOperation): void {
    const { txn } = this;
    if (one.kind === 'kv') return this.operateOnKey(one.operation);
    if (one.kind === 'session' || one.verb === 'get') return;
    if (one.verb === 'delete' || one.verb === 'delete-cas') return void this.withoutSessions(() => this.remove(one));
    if (one.kind === 'node') this.write('nodes', one.node, () => ensureNode(txn, one.node));
    else if (one.kind === 'service') this.writeInstance({ ...one.service, node: one.node });
    else this.write('checks', one.check, () => ensureCheck(txn, one.check));
  }

  private operateOnKey(operation: KvOperation | KvTxnRead): void {
    const { verb, key } = operation;
    if ('value' in operation) this.txn.put('kv', keyRow(operation));
    else if (verb === 'delete' || verb === 'delete-cas') deleteEntry(this.txn, key);
    else if (verb === 'delete-tree') deleteTree(this.txn, key);
  }

  private operateOnEntry(command: EntryCommand): void {
    const { txn } = this;
    const { kind, name } = command;
    if (command.type === 'entry-delete') return void applyEntryDelete(txn, { type: 'entry-delete', kind, name });
    const given = { kind, name, value: command.value, session: command.session ?? '' };
    this.write('entries', given, () => applyEntrySet(txn, { type: 'entry-set', ...given }).kind === 'error');
  }

  private remove(one: Extract<TxnOperation, { kind: 'node' | 'service' | 'check' }>): void {
    if (one.kind === 'node') runNodeOperation(this.txn, { ...one, verb: 'delete' });
    else if (one.kind === 'service') runServiceOperation(this.txn, { ...one, verb: 'delete' });
    else runCheckOperation(this.txn, { ...one, verb: 'delete' });
  }

  private writeInstance(instance: Unindexed<Rows['services']>): void {
    this.write('services', instance, () => ensureService(this.txn, instance));
  }

  /** @param fails writes the row as the state machine does, and returns something truthy if that fails */
  private write<T extends TableName>(table: T, given: Unindexed<Rows[T]>, fails: () => unknown): void {
    const { txn } = this;
    const row = { ...given, ...NEW } as Rows[T];
    const stored = (): Rows[T] | undefined => (txn.read as Tables).table(table).find(row);
    const before = stored();
    if (this.withoutSessions(fails)) txn.put(table, row);
    else if (stored() === before) txn.put(table, before ?? row);
  }

  /** A check that fails or leaves ends sessions. What happens to their keys is no write of this command. */
  private withoutSessions<Result>(change: () => Result): Result {
    const { deltas } = this.txn;
    const start = deltas.length;
    const result = change();
    for (const delta of deltas.splice(start)) if (CATALOG.includes(delta.table)) deltas.push(delta);
    return result;
  }
}

/** Lists the keys of each large deleted tree until they outweigh all that the command writes. Further ones would change no verdict. */
function* offsettingDeletions(deltas: readonly Delta[]): Generator<Delta> {
  const puts = deltas.filter(({ op }) => op === 'put');
  const writtenBytes = puts.reduce((sum, delta) => sum + bytesOfRow(delta), 0);
  for (const delta of puts) {
    let [keys, bytes] = [0, 0];
    for (const row of cutBy(delta)?.keys() ?? []) {
      yield { table: 'kv', op: 'delete', row };
      bytes += bytesOfKey(row);
      if (++keys > puts.length && bytes > writtenBytes) break;
    }
  }
}

const CATALOG: readonly TableName[] = ['nodes', 'services', 'checks', 'entries'];

/** These rows are shared by all tenants, and only their numbers change. */
const isCounter = (delta: Delta): boolean =>
  delta.table === 'indexes' ||
  (delta.table === 'entries' &&
    delta.row.kind === VIRTUAL_ADDRESS_POOL.kind &&
    delta.row.name === VIRTUAL_ADDRESS_POOL.name);
