import { Controller, Inject } from '@nestjs/common';
import { missingFor, toRead, toList } from '@tribune/acl';
import { asksForPast, asksForRestore, indexFrom } from '@tribune/http-api';
import { chain, Waiting, type Forward } from '@tribune/pipeline';
import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import type { Topic } from '@tribune/protocol';
import { kvGet, spansNamespaces, type KvOperation } from '@tribune/state-store';
import { isQualified, localName, NO_NAME, type StoredName } from '@tribune/tenancy';
import { FILTERED, namingMissing, needs } from '../../answers/read-access';
import type { FindMissing } from '../../../core/calls/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { parseUint64 } from '../../exact-number';
import type { CatalogApiOptions } from '../../../wiring/options';
import { noWildcard } from '../../request-tenant';
import { OPTIONS } from '../../../wiring/tokens';
import { checkConflicts } from './conflicts';
import { PastReads, type KeyRead } from './history/past-reads';
import { keyWarning, kvKey } from './kv-key';
import { asEntry, asRaw, KvService } from './kv.service';
import { keyTopics, stagedTopics } from '../../../core/watch/projections/keys';
import { Watches } from '../../../core/watch/watches';
import { RestoreRequests } from './restore/restore-requests';
import { StreamedLists } from './streamed-list';
import { TreeDeletion } from './tree-deletion';
import { asksForWatchers, WatcherReads } from './watchers/watcher-reads';
import { countWatcher } from './watchers/watching-clients';

const VALUE_HELP = 'See https://developer.hashicorp.com/docs/agent/config/config-files#kv_max_value_size.';

/** `/v1/kv/<key>` */
@Controller()
export class KvController {
  private readonly staged: readonly Topic[];

  constructor(
    private readonly kv: KvService,
    private readonly reads: Reads,
    private readonly past: PastReads,
    private readonly streamed: StreamedLists,
    private readonly restores: RestoreRequests,
    private readonly treeDeletion: TreeDeletion,
    private readonly watchers: WatcherReads,
    private readonly watches: Watches,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {
    this.staged = stagedTopics(options.nodeName, NO_NAME);
  }

  @Serves('GET /v1/kv/{key}')
  get(call: Call): Answering | Promise<Answering> {
    const { query } = call;
    const key = this.keyOf(call);
    if (call.hasTenants && spansNamespaces(key)) requireListing(query);
    if (asksForWatchers(query)) {
      requireKey(key);
      return this.watchers.answer(call, key);
    }
    const read = this.readOf(call, key);
    if (asksForPast(query)) {
      return this.past.answer(call, { name: key, isPrefix: read.isPrefix }, read);
    }
    const answering = this.serve(call, key, read);
    const warning = warningOf(call, key);
    return warning ? chain(answering, (settled) => withHeaders(settled, warning)) : answering;
  }

  @Serves('PUT /v1/kv/{key}')
  async put(call: Call): Promise<Reply> {
    const key = this.keyOf(call);
    const { query } = call;
    if (asksForRestore(query)) {
      return this.restores.answer(call, { name: key, isPrefix: query.withoutIfOff('recurse').has('recurse') });
    }
    requireKey(key);
    checkConflicts(query, ['acquire', 'cas', 'release']);
    const { kvMaxValueSize } = call.keyLimits;
    const flags = query.has('flags') ? parseUint64(query.get('flags')) : 0n;
    const withValue = operationOf(key, query, flags);
    const value = await call.body(
      kvMaxValueSize,
      (size) => `Request body(${size} bytes) too large, max size: ${kvMaxValueSize} bytes. ${VALUE_HELP}`,
    );
    return json(await this.kv.write(withValue(value), call.caller), warningOf(call, key));
  }

  @Serves('DELETE /v1/kv/{key}')
  async delete(call: Call): Promise<Reply> {
    const query = call.query.withoutIfOff('recurse');
    const key = this.keyOf(call);
    checkConflicts(query, ['recurse', 'cas']);
    if (!query.has('recurse')) requireKey(key);
    if (query.has('unchanged-since')) {
      if (!query.has('recurse')) throw badRequest('unchanged-since needs recurse. For one key, use cas');
      return json(await this.treeDeletion.run(key, indexOf(query.get('unchanged-since')), call.caller));
    }
    const operation = deletionOf(key, query);
    return json(await this.kv.write(operation, call.caller), warningOf(call, key));
  }

  private serve(call: Call, key: StoredName, read: KeyRead): Answering | Promise<Answering> {
    const topics = [...keyTopics(key), ...(isQualified(key) ? stagedTopics(this.options.nodeName, key) : this.staged)];
    const { access, evaluate } = read;
    const keys = call.query.has('stored') ? undefined : key;
    if (asksForStream(call.query)) return this.streamed.answer(call, key, { topics, access, keys });
    const reply = this.reads.serve(call, { topics, keys, family: 'kv', access, evaluate });
    return chain(reply, (answering) => {
      if (answering instanceof Waiting)
        void countWatcher(this.watches.keyWatchers, call, { name: key, isPrefix: read.isPrefix });
      return answering;
    });
  }

  private readOf({ query, hasTenants }: Call, key: StoredName): KeyRead {
    if (query.has('keys')) {
      const separator = query.get('separator') || query.get('seperator');
      return listing(query, key, (tables, { authorizer }) =>
        this.kv.keys(tables, key, separator, authorizer, hasTenants),
      );
    }
    if (query.has('recurse'))
      return listing(query, key, (tables, { authorizer }) => this.kv.list(tables, key, authorizer, hasTenants));
    requireKey(key);
    const show = formOf(query, hasTenants);
    return { access: needs(toRead.key(key)), isPrefix: false, evaluate: (tables) => show(kvGet(tables, key)) };
  }

  private keyOf(call: Call): StoredName {
    return call.qualify(kvKey(call.tail, !call.keyLimits.allowsAnyKey));
  }
}

function warningOf({ keyLimits }: Call, key: StoredName): readonly string[] | undefined {
  const warning = keyLimits.allowsAnyKey ? keyWarning(localName(key)) : undefined;
  return warning === undefined ? undefined : ['X-Consul-Kv-Warning', warning];
}

function withHeaders(answering: Answering, headers: readonly string[]): Answering {
  const extended = (reply: Reply | Forward): Reply | Forward =>
    'status' in reply ? { ...reply, headers: [...reply.headers, ...headers] } : reply;
  if (answering instanceof Waiting)
    return new Waiting((send, fail) => answering.subscribe((reply) => send(extended(reply)), fail));
  return extended(answering);
}

const asksForStream = (query: Query): boolean => query.has('stream') && query.has('recurse') && !query.has('keys');

const formOf = (query: Query, hasTenants: boolean): typeof asRaw =>
  query.has('raw') ? asRaw : (found) => asEntry(found, hasTenants);

/** The right to list is needed only with `enable_key_list_policy`. For `?ns=*` it is checked in each namespace. */
function listing(query: Query, prefix: StoredName, evaluate: KeyRead['evaluate']): KeyRead {
  const access = spansNamespaces(prefix) ? FILTERED : { ...needs(toList.keys(prefix)), isFiltered: true };
  const findMissing: FindMissing = ({ authorizer }) => missingFor.keys(authorizer, prefix);
  return { access, isPrefix: true, evaluate: namingMissing(query, findMissing, evaluate) };
}

function requireListing(query: Query): void {
  if (!(query.has('keys') || query.has('recurse')) || asksForPast(query) || asksForWatchers(query)) throw noWildcard();
}

function requireKey(key: string): void {
  if (localName(key) === '') throw badRequest('Missing key name');
}

/** The write operation that the query parameters select; the body is read afterwards. */
function operationOf(key: StoredName, query: Query, flags: bigint): (value: Uint8Array) => KvOperation {
  if (query.has('cas')) {
    const index = indexOf(query.get('cas'));
    return (value) => ({ verb: 'cas', key, value, flags, index });
  }
  if (query.has('acquire')) return (value) => ({ verb: 'lock', key, value, flags, session: query.get('acquire') });
  if (query.has('release')) return (value) => ({ verb: 'unlock', key, value, flags, session: query.get('release') });
  return (value) => ({ verb: 'set', key, value, flags });
}

function deletionOf(key: StoredName, query: Query): KvOperation {
  if (query.has('recurse')) return { verb: 'delete-tree', key };
  if (query.has('cas')) return { verb: 'delete-cas', key, index: indexOf(query.get('cas')) };
  return { verb: 'delete', key };
}

/** Indexes are safe integers, so a larger number never matches one, even after rounding. */
const indexOf = (text: string): number => indexFrom(parseUint64(text));
