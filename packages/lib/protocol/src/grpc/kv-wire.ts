import { invalidArgument } from '../api/api-error';
import type {
  KvDelete,
  KvHistory,
  KvHistoryRequest,
  KvPut,
  KvPutCondition,
  KvTxnOp,
  KvTxnOutcome,
  KvVersion,
} from '../api/kv';
import type { KvEntry } from '@tribune/model';
import { inDefaultTenant, shownName, withLocalNames, type Local } from '@tribune/tenancy';
import type { KvProto, Received, Sent } from './messages';
import { bigFromWire, bigToWire, safeFromWire } from './wire-fields';

const VERBS = {
  SET: 'set',
  CAS: 'cas',
  LOCK: 'lock',
  UNLOCK: 'unlock',
  GET: 'get',
  GET_OR_EMPTY: 'get-or-empty',
  GET_TREE: 'get-tree',
  CHECK_INDEX: 'check-index',
  CHECK_SESSION: 'check-session',
  CHECK_NOT_EXISTS: 'check-not-exists',
  DELETE: 'delete',
  DELETE_TREE: 'delete-tree',
  DELETE_CAS: 'delete-cas',
} as const satisfies Record<string, KvTxnOp['verb']>;
const WIRE_VERBS = new Map(Object.entries(VERBS).map(([wire, verb]) => [verb, wire as keyof typeof VERBS]));
const NO_BYTES = new Uint8Array(0);

export const entryToWire = (entry: KvEntry, hasTenants: boolean): Sent<KvProto['Entry']> => ({
  key: shownName(entry.key, hasTenants),
  value: entry.value,
  flags: String(entry.flags),
  lockIndex: String(entry.lockIndex),
  session: entry.session,
  createIndex: String(entry.createIndex),
  modifyIndex: String(entry.modifyIndex),
});

export const entryFromWire = (wire: Received<KvProto['Entry']>): KvEntry => ({
  key: inDefaultTenant(wire.key),
  value: wire.value,
  flags: bigFromWire(wire.flags),
  lockIndex: safeFromWire(wire.lockIndex, 'entry.lock_index'),
  session: wire.session,
  createIndex: safeFromWire(wire.createIndex, 'entry.create_index'),
  modifyIndex: safeFromWire(wire.modifyIndex, 'entry.modify_index'),
});

export const historyRequestToWire = ({
  key,
  before = 0,
  limit = 0,
}: Local<KvHistoryRequest>): Sent<KvProto['HistoryRequest']> => ({
  key,
  before: String(before),
  limit,
});

export function historyRequestFromWire({
  key,
  before: wire,
  limit,
}: Received<KvProto['HistoryRequest']>): Local<KvHistoryRequest> {
  const before = safeFromWire(wire, 'before');
  return { key, ...(before > 0 && { before }), ...(limit > 0 && { limit }) };
}

export const historyToWire = (
  { versions, next = 0, isFiltered = false }: KvHistory,
  hasTenants: boolean,
): Sent<KvProto['HistoryResponse']> => ({
  versions: versions.map(({ revision, timeMs, entry, ...version }) => ({
    ...version,
    revision: String(revision),
    timeMs: String(timeMs),
    entry: entry ? entryToWire(entry, hasTenants) : null,
  })),
  next: String(next),
  filteredByAcls: isFiltered,
});

export const historyFromWire = ({
  versions,
  next,
  filteredByAcls,
}: Received<KvProto['HistoryResponse']>): KvHistory => ({
  versions: versions.map(versionFromWire),
  next: safeFromWire(next, 'next') || undefined,
  ...(filteredByAcls && { isFiltered: true }),
});

const versionFromWire = ({ revision, timeMs, author, entry, ...version }: Received<KvProto['Version']>): KvVersion => ({
  ...version,
  revision: safeFromWire(revision, 'version.revision'),
  timeMs: safeFromWire(timeMs, 'version.time_ms'),
  author: author ?? { accessor: '', description: '', node: '', address: '' },
  entry: entry ? entryFromWire(entry) : undefined,
});

export function putToWire({ key, value, flags = 0n, condition, message }: Local<KvPut>): Sent<KvProto['PutRequest']> {
  const plain = { key, value, flags: bigToWire(flags, 'flags'), message };
  switch (condition?.kind) {
    case undefined:
      return plain;
    case 'cas':
      return { ...plain, cas: String(condition.modifyIndex) };
    case 'acquire':
      return { ...plain, acquire: condition.session };
    case 'release':
      return { ...plain, release: condition.session };
  }
}

export function putFromWire(wire: Received<KvProto['PutRequest']>): Local<KvPut> {
  const condition = conditionFromWire(wire);
  const { key, value, flags, message } = wire;
  return {
    key,
    value,
    flags: bigFromWire(flags),
    ...(condition ? { condition } : {}),
    ...(message ? { message } : {}),
  };
}

function conditionFromWire({ cas, acquire, release }: Received<KvProto['PutRequest']>): KvPutCondition | undefined {
  if (cas !== undefined) return { kind: 'cas', modifyIndex: safeFromWire(cas, 'cas') };
  if (acquire !== undefined) return { kind: 'acquire', session: acquire };
  return release === undefined ? undefined : { kind: 'release', session: release };
}

export const deleteToWire = ({
  key,
  prefix = false,
  cas,
  message,
}: Local<KvDelete>): Sent<KvProto['DeleteRequest']> => ({
  key,
  prefix,
  message,
  ...(cas === undefined ? {} : { cas: String(cas) }),
});

/** proto-loader shows an absent optional field as undefined or null. */
export const deleteFromWire = ({ key, prefix, cas, message }: Received<KvProto['DeleteRequest']>): Local<KvDelete> => ({
  key,
  prefix,
  ...(message ? { message } : {}),
  ...(cas == null ? {} : { cas: safeFromWire(cas, 'cas') }),
});

export function txnOpToWire(op: Local<KvTxnOp>, position: number): Sent<KvProto['TxnOp']> {
  return {
    verb: WIRE_VERBS.get(op.verb)!,
    key: op.key,
    value: 'value' in op ? op.value : NO_BYTES,
    flags: 'flags' in op ? bigToWire(op.flags, `ops[${position}].flags`) : '0',
    index: 'index' in op ? String(op.index) : '0',
    session: 'session' in op ? op.session : '',
  };
}

export function txnOpFromWire(wire: Received<KvProto['TxnOp']>, position: number): Local<KvTxnOp> {
  const verb = typeof wire.verb === 'string' ? VERBS[wire.verb] : undefined;
  const { key, value, session } = wire;
  const flags = bigFromWire(wire.flags);
  const index = safeFromWire(wire.index, `ops[${position}].index`);
  switch (verb) {
    case undefined:
      throw invalidArgument(`ops[${position}].verb`, `${wire.verb} is not known`);
    case 'set':
      return { verb, key, value, flags };
    case 'cas':
      return { verb, key, value, flags, index };
    case 'lock':
    case 'unlock':
      return { verb, key, value, flags, session };
    case 'check-index':
    case 'delete-cas':
      return { verb, key, index };
    case 'check-session':
      return { verb, key, session };
    default:
      return { verb, key };
  }
}

export function txnOutcomeToWire(outcome: KvTxnOutcome, hasTenants: boolean): Sent<KvProto['TxnResponse']> {
  const revision = String(outcome.revision);
  if (outcome.committed)
    return {
      revision,
      committed: true,
      results: outcome.results.map((entry) => entryToWire(entry, hasTenants)),
      errors: [],
    };
  return {
    revision,
    committed: false,
    results: [],
    errors: outcome.errors.map((error) => ({ ...error, what: withLocalNames(error.what) })),
  };
}

export function txnOutcomeFromWire(wire: Received<KvProto['TxnResponse']>): KvTxnOutcome {
  const revision = safeFromWire(wire.revision, 'revision');
  if (wire.committed) return { committed: true, revision, results: wire.results.map(entryFromWire) };
  return { committed: false, revision, errors: wire.errors };
}
