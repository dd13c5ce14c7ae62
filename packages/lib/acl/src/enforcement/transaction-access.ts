import { overrideOf, type ReadTables, type TxnError, type TxnOperation, type TxnResult } from '@tribune/state-store';
import { AccessError, forbidden } from '../access-error';
import type { Requirement } from '../authorizer';
import { lacksAmong } from '../denials/hidden-rows';
import { enforce, type Grant } from '../grant';
import { enforceCheck, enforceInstance, enforceNode, enforceOverride } from './catalog-writes';
import { enforceKeyWrite } from './key-writes';
import { toRead, toWrite, may } from './requirement';
import { shownCheck } from './row-access';

type Operation<K extends TxnOperation['kind']> = Extract<TxnOperation, { readonly kind: K }>;

/** The operations that the token may not do. Reads are allowed: {@link visibleResults} omits what the token may not read. */
export function transactionErrors(grant: Grant, operations: readonly TxnOperation[], tables: ReadTables): TxnError[] {
  return operations.flatMap((operation, opIndex) => {
    try {
      enforceOperation(grant, operation, tables);
      return [];
    } catch (error) {
      if (error instanceof AccessError) return [{ opIndex, what: error.message }];
      throw error;
    }
  });
}

export function visibleResults(grant: Grant, results: readonly TxnResult[]): readonly TxnResult[] {
  const { authorizer } = grant;
  const visible = results.filter((result) => may(authorizer, neededFor(result)));
  if (visible.length < results.length) grant.noteLacks?.(lacksAmong(authorizer, results.values().map(neededFor)));
  return visible.map((one) => (one.kind === 'check' ? { ...one, check: shownCheck(authorizer, one.check) } : one));
}

function neededFor(result: TxnResult): Requirement {
  switch (result.kind) {
    case 'kv':
      return toRead.key(result.entry.key);
    case 'node':
      return toRead.node(result.node.node);
    // As in Consul, a transaction shows an instance without a permission for its node.
    case 'service':
      return toRead.instance(result.service);
    case 'check':
      return toRead.check(result.check);
  }
}

function enforceOperation(grant: Grant, operation: TxnOperation, tables: ReadTables): void {
  if (operation.kind === 'kv') return enforceKey(grant, operation);
  if (operation.verb === 'get') return;
  switch (operation.kind) {
    case 'node':
      return enforceNode(grant, operation.node, tables);
    case 'service':
      return enforceService(grant, operation, tables);
    case 'check':
      return enforceCheck(grant, operation.check, tables);
    case 'session': {
      const session = tables.sessions.get(operation.id);
      if (session) enforce(grant, toWrite.session(session));
      else if (!grant.authorizer.allowsAny('session', 'write', grant.tenant)) throw forbidden();
    }
  }
}

function enforceService(grant: Grant, operation: Operation<'service'>, tables: ReadTables): void {
  const { verb, node, service, lasts, heals } = operation;
  enforceInstance(grant, { ...service, node }, tables);
  // Unless it is a clean-up, a deletion also changes the override of an absent instance, which can be another service's.
  if (verb === 'delete' && !(lasts && heals) && overrideOf(tables, node, service.id))
    enforceOverride(grant, { node, serviceId: service.id }, tables);
}

export function enforceKey(grant: Grant, { operation }: Operation<'kv'>): void {
  switch (operation.verb) {
    case 'get':
    case 'get-or-empty':
    case 'get-tree':
      return;
    // Whether the transaction succeeds tells something about the key.
    case 'check-index':
    case 'check-session':
      return enforce(grant, toRead.key(operation.key));
    case 'check-not-exists':
      return enforce(grant, toWrite.key(operation.key));
    default:
      return enforceKeyWrite(grant, operation);
  }
}
