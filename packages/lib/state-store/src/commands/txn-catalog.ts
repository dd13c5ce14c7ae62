import { quoteGo } from '@tribune/http-api';
import type { Transaction } from '../transaction/transaction';
import { ensureCheck, removeCheck } from './check';
import type { TxnOperation } from './command';
import { ensureNode, isElsewhere } from './node';
import type { OperationEffect, TxnResult } from './outcome';
import { removeInstance, removeNode } from './removal';
import { ensureService } from './service';

type Operation<K extends TxnOperation['kind']> = Extract<TxnOperation, { readonly kind: K }>;

/** The operations `get`, `set`, `cas`, `delete` and `delete-cas` for the three kinds of catalog rows. */
interface Subject<Row extends { readonly modifyIndex: number }> {
  /** The row before the operation, or after it. */
  find(): Row | undefined;
  /** Writes the row; returns an error message, if any. */
  ensure(): string | undefined;
  delete(): void;
  result(row: Row): TxnResult;
  /** `node "n1"`, `service "web" on node "n1"` …, for error messages. */
  readonly name: string;
}

export function runNodeOperation(
  txn: Transaction,
  { verb, node, index, lasts, heals }: Operation<'node'>,
): OperationEffect {
  const { nodes } = txn.read;
  return run(verb, index, {
    // By id if there is one, except that conditions use the name.
    find() {
      const found = node.id !== '' && !verb.endsWith('cas') ? nodes.byId(node.id) : nodes.get(node.node);
      return found && isElsewhere(txn, found, node) ? undefined : found;
    },
    ensure: () => ensureNode(txn, node),
    delete: () => removeNode(txn, node.node, { lasts, heals }),
    result: (row) => ({ kind: 'node', node: row }),
    name: `node ${quoteGo(node.node)}`,
  });
}

export function runServiceOperation(
  txn: Transaction,
  { verb, node, service, index, lasts, heals }: Operation<'service'>,
): OperationEffect {
  return run(verb, index, {
    find: () => txn.read.services.get(node, service.id),
    ensure: () => ensureService(txn, { ...service, node }),
    delete: () => removeInstance(txn, node, service.id, { lasts, heals }),
    result: (row) => ({ kind: 'service', service: row }),
    name: `service ${quoteGo(service.id)} on node ${quoteGo(node)}`,
  });
}

export function runCheckOperation(txn: Transaction, { verb, check, index }: Operation<'check'>): OperationEffect {
  return run(verb, index, {
    find: () => txn.read.checks.get(check.node, check.checkId),
    ensure: () => ensureCheck(txn, check),
    delete: () => removeCheck(txn, check.node, check.checkId),
    result: (row) => ({ kind: 'check', check: row }),
    name: `check ${quoteGo(check.checkId)} on node ${quoteGo(check.node)}`,
  });
}

function run<Row extends { readonly modifyIndex: number }>(
  verb: Operation<'node'>['verb'],
  index: number,
  subject: Subject<Row>,
): OperationEffect {
  const existing = subject.find();
  switch (verb) {
    case 'get':
      return existing ? { results: [subject.result(existing)] } : { what: `${subject.name} doesn't exist` };
    case 'set':
      return ensured(subject);
    case 'cas':
      // Index 0 means "only if it does not exist".
      if ((existing?.modifyIndex ?? 0) !== index) return { what: `failed to set ${subject.name}, index is stale` };
      return ensured(subject);
    case 'delete':
      subject.delete();
      return { results: [] };
    case 'delete-cas':
      if (existing?.modifyIndex !== index) return { what: `failed to delete ${subject.name}, index is stale` };
      subject.delete();
      return { results: [] };
  }
}

function ensured<Row extends { readonly modifyIndex: number }>(subject: Subject<Row>): OperationEffect {
  const what = subject.ensure();
  if (what !== undefined) return { what };
  const row = subject.find();
  return { results: row ? [subject.result(row)] : [] };
}
