import {
  checkWithTagsOrNull,
  indexFrom,
  instanceWithTagsOrNull,
  list,
  named,
  nodeRecord,
  optional,
  record,
  text,
  txnCheck,
  txnInstance,
  txnNode,
  uint64,
  type ValueOf,
} from '@tribune/http-api';
import { catalogDefinitionProblem } from '@tribune/model';
import {
  checkOf,
  completeInstance,
  instanceOf,
  instanceProblem,
  nodeOf,
  nodeProblem,
  peerProblem,
  type TxnError,
  type TxnOperation,
  type TxnResult,
} from '@tribune/state-store';
import { withLocalNames, type Local } from '@tribune/tenancy';
import { goBytes } from '../../go-bytes';
import type { NamedTenant } from '../../../core/calls/named-tenant';
import { kvEntryJson } from '../kv/kv.json';

const kv = record(
  'KVTxnOp',
  {
    Verb: named('api.KVOp'),
    Key: text,
    Value: goBytes,
    Flags: uint64,
    Index: uint64,
    Session: text,
    Namespace: text,
    Partition: text,
  },
  { goName: 'api.KVTxnOp' },
);
/** The body of `PUT /v1/txn`. */
export const txnRequest = list(
  optional(
    record(
      'TxnOp',
      {
        KV: optional(kv),
        Node: optional(record('NodeTxnOp', { Verb: named('api.NodeOp'), Node: txnNode }, { goName: 'api.NodeTxnOp' })),
        Service: optional(
          record(
            'ServiceTxnOp',
            { Verb: named('api.ServiceOp'), Node: text, Service: txnInstance },
            { goName: 'api.ServiceTxnOp' },
          ),
        ),
        Check: optional(
          record('CheckTxnOp', { Verb: named('api.CheckOp'), Check: txnCheck }, { goName: 'api.CheckTxnOp' }),
        ),
      },
      { goName: 'api.TxnOp' },
    ),
  ),
  'api.TxnOps',
);
export type TxnRequest = NonNullable<ValueOf<typeof txnRequest>>;
type TxnOp = NonNullable<TxnRequest[number]>;
type KvOp = NonNullable<TxnOp['KV']>;

const CATALOG_VERBS = new Set(['get', 'set', 'cas', 'delete', 'delete-cas']);
const NO_VALUE = new Uint8Array(0);

export interface ReadOperations {
  readonly operations: readonly Local<TxnOperation>[];
  /** What each operation says about its tenant. */
  readonly tenants: readonly NamedTenant[];
  readonly errors: readonly TxnError[];
}

/** The operations, and the errors found before any is applied. An empty operation is ignored. */
export function operationsOf(request: TxnRequest, datacenter: string, hasTenants: boolean): ReadOperations {
  const isWrite = request.some(writes);
  const operations: Local<TxnOperation>[] = [];
  const tenants: NamedTenant[] = [];
  const errors: TxnError[] = [];
  request.forEach((op, opIndex) => {
    const read = op && operationOf(op, datacenter, isWrite, hasTenants);
    if (typeof read === 'string') errors.push({ opIndex, what: read });
    else if (read) {
      operations.push(read);
      tenants.push(tenantNamedIn(op));
    }
  });
  return { operations, tenants, errors };
}

export const tenantNamedIn = ({ KV, Node, Service, Check }: TxnOp): NamedTenant =>
  KV ? { partition: KV.Partition, namespace: KV.Namespace } : (Node?.Node ?? Service?.Service ?? Check?.Check ?? {});

const KV_WRITES = new Set(['set', 'cas', 'lock', 'unlock', 'delete', 'delete-cas', 'delete-tree']);

/** Whether an operation is a write. As in Consul, unknown KV verbs count as reads, other unknown verbs as writes. */
export function writes(op: TxnRequest[number]): boolean {
  if (op?.KV) return KV_WRITES.has(op.KV.Verb);
  const verb = op?.Node?.Verb ?? op?.Service?.Verb ?? op?.Check?.Verb ?? 'get';
  return verb !== 'get';
}

/** The operation or its error text; undefined if it is empty. */
function operationOf(
  op: TxnOp,
  datacenter: string,
  isWrite: boolean,
  hasTenants: boolean,
): Local<TxnOperation> | string | undefined {
  if (op.KV) return kvOperationOf(op.KV);
  // Reads are not validated, even in a transaction with writes.
  const isValidated = isWrite && writes(op);
  if (op.Node) return nodeOperationOf(op.Node, datacenter, isValidated);
  if (op.Service) return serviceOperationOf(op.Service, isValidated, hasTenants);
  return op.Check ? checkOperationOf(op.Check) : undefined;
}

function kvOperationOf(op: KvOp): Local<TxnOperation> | string {
  const { Verb: verb, Key: key, Flags: flags, Session: session } = op;
  const value = op.Value ?? NO_VALUE;
  const index = indexFrom(op.Index);
  // Only delete-tree accepts an empty key: it deletes all keys.
  if (key === '' && verb !== 'delete-tree') return 'Must provide key';
  switch (verb) {
    case 'set':
      return { kind: 'kv', operation: { verb, key, value, flags } };
    case 'cas':
      return { kind: 'kv', operation: { verb, key, value, flags, index } };
    case 'lock':
    case 'unlock':
      return { kind: 'kv', operation: { verb, key, value, flags, session } };
    case 'delete':
    case 'delete-tree':
    case 'get':
    case 'get-or-empty':
    case 'get-tree':
    case 'check-not-exists':
      return { kind: 'kv', operation: { verb, key } };
    case 'delete-cas':
    case 'check-index':
      return { kind: 'kv', operation: { verb, key, index } };
    case 'check-session':
      return { kind: 'kv', operation: { verb, key, session } };
    default:
      return `unknown KV verb ${JSON.stringify(verb)}`;
  }
}

type CatalogVerb = Extract<TxnOperation, { kind: 'node' }>['verb'];
const isCatalogVerb = (verb: string): verb is CatalogVerb => CATALOG_VERBS.has(verb);
/** Whoever deletes something here expects the same as from `/v1/catalog/deregister`. */
const isDeletion = (verb: CatalogVerb): true | undefined => (verb.startsWith('delete') ? true : undefined);

/** Returns the operation as `?lasting` means it: what it removes does not return by itself. */
export const asLasting = (operation: TxnOperation): TxnOperation =>
  'heals' in operation ? { ...operation, heals: undefined } : operation;

function nodeOperationOf(
  op: NonNullable<TxnOp['Node']>,
  datacenter: string,
  isValidated: boolean,
): Local<TxnOperation> | string {
  const { Verb: verb, Node: given } = op;
  const problem = peerProblem([given]) ?? nodeProblem(given.node, isValidated ? given.id : '');
  if (problem !== undefined) return problem;
  if (!isCatalogVerb(verb)) return `unknown Node verb ${JSON.stringify(verb)}`;
  return {
    kind: 'node',
    verb,
    node: nodeOf(given, datacenter),
    index: given.modifyIndex,
    lasts: isDeletion(verb),
    heals: isDeletion(verb),
  };
}

function serviceOperationOf(
  op: NonNullable<TxnOp['Service']>,
  isValidated: boolean,
  hasTenants: boolean,
): Local<TxnOperation> | string {
  const { Verb: verb, Service: given } = op;
  const instance = instanceOf(given);
  const problem = peerProblem([given]) ?? (isValidated ? instanceProblem(instance, hasTenants) : undefined);
  if (problem !== undefined) return problem;
  if (!isCatalogVerb(verb)) return `unknown Service verb ${JSON.stringify(verb)}`;
  return {
    kind: 'service',
    verb,
    node: op.Node,
    service: { ...completeInstance(instance), node: op.Node },
    index: given.modifyIndex,
    lasts: isDeletion(verb),
    heals: isDeletion(verb),
  };
}

function checkOperationOf(op: NonNullable<TxnOp['Check']>): Local<TxnOperation> | string {
  const { Verb: verb, Check: given } = op;
  const problem = peerProblem([given]) ?? catalogDefinitionProblem(given.definition);
  if (problem !== undefined) return problem;
  if (!isCatalogVerb(verb)) return `unknown Check verb ${JSON.stringify(verb)}`;
  return { kind: 'check', verb, check: checkOf(given, given.node), index: given.modifyIndex };
}

export function resultJson(result: TxnResult, hasTenants: boolean): Record<string, unknown> {
  switch (result.kind) {
    case 'kv':
      return {
        KV: result.withValue
          ? kvEntryJson(result.entry, hasTenants)
          : { ...kvEntryJson(result.entry, hasTenants), Value: null },
      };
    case 'node':
      return { Node: nodeRecord.print(result.node, hasTenants) };
    case 'service':
      return { Service: instanceWithTagsOrNull.print(result.service, hasTenants) };
    case 'check':
      return { Check: checkWithTagsOrNull.print(result.check, hasTenants) };
  }
}

export const errorJson = ({ opIndex, what }: TxnError, hasTenants: boolean): object => ({
  OpIndex: opIndex,
  What: hasTenants ? withLocalNames(what) : what,
});
