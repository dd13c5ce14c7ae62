import { missingFor, toList, toRead } from '@tribune/acl';
import { VERSIONS, VERSIONS_MAX } from '@tribune/http-api';
import type { KvEntry } from '@tribune/model';
import { answeredHere, unlessForwarded, type Forward } from '@tribune/pipeline';
import {
  ApiError,
  invalidArgument,
  KV_TXN_OPERATIONS_MAX,
  type KvApi,
  type KvDelete,
  type KvGet,
  type KvHistory,
  type KvHistoryRequest,
  type KvList,
  type KvPut,
  type KvTxnOp,
  type KvTxnOutcome,
  type KvVersion,
  type KvWatchEvent,
  type KvWatchOptions,
  type Reasoned,
  type Revisioned,
  type Topic,
  type Watch,
  type KeyLimits,
} from '@tribune/protocol';
import { succeeded } from '@tribune/replica';
import {
  isReadOnlyTxn,
  kvGet,
  kvKeys,
  kvList,
  PastKeys,
  readTxn,
  type KvOperation,
  type ReadTables,
  type TxnOperation,
  type TxnResult,
} from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import { actionOf } from '../core/history/action';
import type { FindMissing } from '../core/calls/read-access';
import type { Reader } from '../core/history/row-journal';
import { entryAfter, type RowVersion } from '../core/history/row-version';
import type { KeyHistory } from '../core/kv/key-history';
import {
  appliedWithoutResults,
  deniedRead,
  READ_TOO_LARGE,
  resultsOfRead,
  resultsOfWrite,
} from '../core/kv/txn-results';
import { withApiErrors } from './api-errors';
import type { Forwarding } from './methods';
import type { List, RowKind } from './pages';
import type { PublicState } from './public-state';
import { ENTRIES, KEYS } from './row-kinds';
import { keyProblem, txnBytesMax } from '../core/kv/key-rules';

const under = (prefix: StoredName): readonly Topic[] => [{ kind: 'kvPrefix', prefix }];
const UINT64_MAX = 2n ** 64n - 1n;
/** A response is one message, which is encoded in one step. */
const READ_BYTES_MAX = 32 << 20;
const NO_BYTES = new Uint8Array(0);

/** `kv.v1`: reads from the view, writes as commands, watches with a shared log of changes. */
export class PublicKv implements Forwarding<KvApi> {
  constructor(
    private readonly collaborators: {
      readonly state: PublicState;
      readonly history: KeyHistory;
      readonly limits: KeyLimits;
    },
  ) {}

  async get(key: StoredName, { revision, ...options }: KvGet = {}): Promise<Revisioned<KvEntry | undefined> | Forward> {
    checkKey('key', key);
    if (revision !== undefined) return { revision, value: await this.entryAt(key, revision) };
    return this.collaborators.state.readKeys(key, options, (tables) => kvGet(tables, key).value, toRead.key(key));
  }

  async history({ key, before, limit = VERSIONS }: KvHistoryRequest): Promise<KvHistory> {
    checkKey('key', key);
    if (limit < 1 || limit > VERSIONS_MAX)
      throw invalidArgument('limit', `${limit} is not between 1 and ${VERSIONS_MAX}`);
    const { versions, next, isFiltered } = await this.withHistory(key, (history, reader) =>
      history.versions(key, { before, limit }, reader),
    );
    return { versions: versions.map(publicVersion), next, ...(isFiltered && { isFiltered }) };
  }

  async put(request: KvPut): Promise<{ readonly revision: number; readonly written: boolean }> {
    const operation = putOperation(request);
    this.checkStored(request.key, request.value, operation.verb);
    checkFlags('flags', request.flags ?? 0n);
    checkCondition(request);
    const { revision, outcome } = await this.collaborators.state.commit({ type: 'kv', operation }, request.message);
    return { revision, written: succeeded(outcome) };
  }

  async delete({
    key,
    prefix = false,
    cas,
    message,
  }: KvDelete): Promise<{ readonly revision: number; readonly deleted: boolean }> {
    if (!prefix) checkKey('key', key);
    if (prefix && cas !== undefined) throw invalidArgument('cas', 'and prefix exclude one another');
    const operation: KvOperation =
      cas === undefined ? { verb: prefix ? 'delete-tree' : 'delete', key } : { verb: 'delete-cas', key, index: cas };
    const { revision, outcome } = await this.collaborators.state.commit({ type: 'kv', operation }, message);
    return { revision, deleted: succeeded(outcome) };
  }

  list(request: KvList): Promise<List<KvEntry> | Forward> {
    return this.listed(request, ENTRIES, (tables) => kvList(tables, request.prefix).value);
  }

  listKeys(request: KvList & { readonly separator?: string }): Promise<List<StoredName> | Forward> {
    return this.listed(request, KEYS, (tables) => kvKeys(tables, request.prefix, request.separator ?? '').value);
  }

  private listed<Row>(
    request: KvList,
    kind: RowKind<Row>,
    query: (tables: ReadTables) => readonly Row[],
  ): Promise<List<Row> | Forward> {
    const { state } = this.collaborators;
    const { prefix, consistency } = request;
    const findMissing: FindMissing = ({ authorizer }) => missingFor.keys(authorizer, prefix);
    const read = (past?: ReadTables): Promise<List<Row> | Forward> =>
      state.readKeys(prefix, { consistency, findMissing }, query, toList.keys(prefix), past);
    return state.list(request, {
      kind,
      read,
      readAt: async (revision) => answeredHere<List<Row>>(read(await this.keysAt(prefix, revision))),
    });
  }

  private async keysAt(prefix: StoredName, revision: number): Promise<ReadTables> {
    const { state, history } = this.collaborators;
    const { tables, changed } = await withApiErrors(() =>
      history.since({ name: prefix, isPrefix: true }, { revision }, { token: state.caller.token }),
    );
    const past = new PastKeys(tables);
    for (const [key, { entry }] of changed) past.put(key, entry);
    return past.tables;
  }

  checkStored(key: StoredName, value: Uint8Array, verb: KvOperation['verb'] = 'set'): void {
    checkKey('key', key);
    checkAccepted('key', { verb, key }, this.collaborators.limits);
    checkSize('value', value.length, this.collaborators.limits.kvMaxValueSize);
  }

  async txn(operations: readonly KvTxnOp[], { message }: Reasoned = {}): Promise<KvTxnOutcome | Forward> {
    if (operations.length === 0) throw invalidArgument('ops', 'is empty');
    if (operations.length > KV_TXN_OPERATIONS_MAX)
      throw invalidArgument('ops', `has more than ${KV_TXN_OPERATIONS_MAX} operations`);
    operations.forEach((operation, at) => checkOperation(operation, at, this.collaborators.limits));
    const bytes = operations.reduce((sum, one) => sum + ('value' in one ? one.value.length : 0), 0);
    checkSize('ops', bytes, txnBytesMax(this.collaborators.limits));
    const commands = operations.map((operation): TxnOperation => ({ kind: 'kv', operation }));
    return isReadOnlyTxn(commands)
      ? this.readTxn(
          commands,
          operations.flatMap(({ key }) => under(key)),
        )
      : this.writeTxn(commands, message);
  }

  private readTxn(operations: readonly TxnOperation[], topics: readonly Topic[]): Promise<KvTxnOutcome | Forward> {
    const read = this.collaborators.state.readAll(topics, (tables, grant) => {
      const outcome = deniedRead(grant, operations, tables) ?? readTxn(tables, operations);
      return { ...outcome, results: resultsOfRead(outcome, grant, READ_BYTES_MAX) };
    });
    return unlessForwarded(read, ({ revision, value }): KvTxnOutcome => {
      if (!value.results) throw new ApiError({ code: 'FAILED_PRECONDITION' }, READ_TOO_LARGE);
      return value.errors.length > 0
        ? { committed: false, revision, errors: value.errors }
        : committed(revision, value.results);
    });
  }

  private async writeTxn(operations: readonly TxnOperation[], message: string | undefined): Promise<KvTxnOutcome> {
    const { state } = this.collaborators;
    const { revision, outcome } = await state.commit({ type: 'txn', operations }, message);
    if (outcome.kind !== 'txn') throw new ApiError({ code: 'FAILED_PRECONDITION' }, 'not a transaction');
    if (outcome.errors.length > 0) return { committed: false, revision, errors: outcome.errors };
    try {
      return committed(revision, await resultsOfWrite(outcome, state.caller));
    } catch (cause) {
      throw new ApiError({ code: 'UNKNOWN' }, appliedWithoutResults(cause), { cause });
    }
  }

  private entryAt(key: StoredName, revision: number): Promise<KvEntry | undefined> {
    return this.withHistory(key, (history, reader) => history.entryAt(key, { revision }, reader));
  }

  /** Whoever may read a key may ask for its history. The journal withholds the values that the token never could read. */
  private withHistory<T>(key: StoredName, read: (history: KeyHistory, reader: Reader) => Promise<T>): Promise<T> {
    const { state, history } = this.collaborators;
    return withApiErrors(async () => {
      await state.caller.require(toRead.key(key));
      return read(history, { token: state.caller.token });
    });
  }

  watch(prefix: StoredName, options: KvWatchOptions, signal: AbortSignal): Watch<KvWatchEvent> {
    return this.collaborators.state.watchKeys(prefix, options, signal, toList.keys(prefix));
  }
}

const publicVersion = (version: RowVersion<'kv'>): KvVersion => ({
  revision: version.revision,
  timeMs: version.timeMs,
  author: version.author,
  message: version.message,
  action: actionOf(version.change),
  entry: entryAfter(version),
});

function putOperation({ key, value, flags = 0n, condition }: KvPut): KvOperation {
  switch (condition?.kind) {
    case undefined:
      return { verb: 'set', key, value, flags };
    case 'cas':
      return { verb: 'cas', key, value, flags, index: condition.modifyIndex };
    case 'acquire':
      return { verb: 'lock', key, value, flags, session: condition.session };
    case 'release':
      return { verb: 'unlock', key, value, flags, session: condition.session };
  }
}

function committed(revision: number, all: readonly TxnResult[]): KvTxnOutcome {
  const results = all.flatMap((result) => (result.kind === 'kv' ? [result] : []));
  return {
    committed: true,
    revision,
    results: results.map(({ entry, withValue }) => (withValue ? entry : { ...entry, value: NO_BYTES })),
  };
}

function checkOperation(operation: KvTxnOp, position: number, limits: KeyLimits): void {
  const field = `ops[${position}]`;
  const isTree = operation.verb === 'get-tree' || operation.verb === 'delete-tree';
  if (!isTree) checkKey(`${field}.key`, operation.key);
  checkAccepted(`${field}.key`, operation, limits);
  if ('value' in operation) checkSize(`${field}.value`, operation.value.length, limits.kvMaxValueSize);
  if ('flags' in operation) checkFlags(`${field}.flags`, operation.flags);
  if ('session' in operation && operation.session === '') throw invalidArgument(`${field}.session`, 'is empty');
}

function checkCondition({ condition }: KvPut): void {
  if (condition === undefined || condition.kind === 'cas') return;
  if (condition.session === '') throw invalidArgument(condition.kind, 'needs the id of a session');
}

function checkKey(field: string, key: string): void {
  if (localName(key) === '') throw invalidArgument(field, 'is empty');
}

function checkAccepted(field: string, { verb, key }: Pick<KvTxnOp, 'verb' | 'key'>, limits: KeyLimits): void {
  const problem = keyProblem(verb, localName(key), limits);
  if (problem !== undefined) throw invalidArgument(field, `is refused: ${problem}`);
}

function checkSize(field: string, bytes: number, bytesMax: number): void {
  if (bytes > bytesMax) throw invalidArgument(field, `has ${bytes} bytes, more than ${bytesMax}`);
}

function checkFlags(field: string, flags: bigint): void {
  if (flags < 0n || flags > UINT64_MAX) throw invalidArgument(field, `${flags} is not between 0 and 2^64-1`);
}
