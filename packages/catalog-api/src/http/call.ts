import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { type JsonLayout, type KnownReach } from '@tribune/http-api';
import { entryKind } from '@tribune/model';
import { CONDITIONS, passedBy } from '@tribune/pipeline/forwarding';
import {
  answeredHere,
  type Caller,
  type Demand,
  type GrantedRead,
  type GuardedAccess,
  type Guards,
  type Operation,
  type Outcome,
  type Query as ReadQuery,
  type ReadAccess,
  type Reader,
  type ReadOptions,
  type TokenGuard,
  type Wait,
} from '@tribune/pipeline';
import { announcesBody, inviteBody, type Query } from '@tribune/platform/http';
import { badRequest, serverError } from '@tribune/platform/http-error';
import type { KeyLimits, Topic } from '@tribune/protocol';
import type { Question } from '@tribune/replica';
import {
  DEFAULT_TENANT,
  inDefaultTenant,
  inPartition,
  isQualified,
  qualify,
  type LocalName,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { readBody } from './body';
import { enterpriseRefusal } from './enterprise';
import { atAgent, sharedIn } from './placement';
import type { Reply } from './reply';
import { chosenTenant, namedTenant } from './request-tenant';
import { isOtherTenant, type NamedTenant } from '../core/calls/named-tenant';
import type { ServedRoute } from './route';
import { questionOf } from './stored-copy';

/** Without a reason, each abort would create an exception with a stack trace. */
const CLOSED = new DOMException('This operation was aborted', 'AbortError');

/** These parameters do not change the content of a response. */
const TRANSPORT_PARAMETERS: ReadonlySet<string> = new Set([
  ...['stale', 'consistent', 'leader', 'cached', 'max_stale'],
  ...['wait', 'index', 'dc', 'token', 'pretty'],
]);

const NO_HEADERS: readonly string[] = [];

const KIND_IN_PATH = /^\/v1\/config\/([^/]+)/;

/** What the dispatcher has decoded of a request. */
export interface Decoded {
  readonly method: string;
  readonly route: ServedRoute;
  /** Percent-decoded once. */
  readonly path: string;
  /** The path after a pattern that ends in `/`: a key, a name, an id. */
  readonly tail: string;
  readonly query: Query;
  /** Layout of JSON in the answer. */
  readonly layout: JsonLayout;
  /** The token of the request. */
  readonly caller: Caller;
  readonly keyLimits: KeyLimits;
  readonly bodyBytesMax: number;
  readonly confirmTenancy: (call: Call) => Promise<void>;
  readonly rejection: Reply | undefined;
  /** The datacenter of this agent. */
  readonly here: string;
}

/** An HTTP request for a route, as an operation of the pipeline. */
export class Call implements Operation<Reply>, Demand {
  readonly method: string;
  readonly reach: KnownReach;
  readonly path: string;
  readonly tail: string;
  readonly query: Query;
  readonly layout: JsonLayout;
  readonly caller: Caller;
  readonly keyLimits: KeyLimits;
  /** Whether namespaces and admin partitions are enabled. */
  hasTenants = false;
  hasWaited = false;
  readonly rejection: Reply | undefined;
  /** A server gets this body if the request is handed over after it has been read. */
  bodyRead: Buffer | undefined;
  /** The read has been failed at its deadline, so a later outcome is dropped. */
  isOverdue = false;
  /** The topics of the handler's cached query, once it has one. */
  topics: readonly Topic[] | undefined;
  /** An agent stores these with the response, and does not send them to its client. */
  agentHeaders: readonly string[] = NO_HEADERS;
  private aborter: AbortController | undefined;
  private ownSubject: string | undefined;
  private ownTenant: Tenant | undefined;
  private reader: Reader | undefined;
  private guards: Guards | undefined;

  constructor(
    readonly request: IncomingMessage,
    readonly response: ServerResponse,
    private readonly decoded: Decoded,
  ) {
    this.method = decoded.method;
    this.reach = decoded.route.reach;
    this.path = decoded.path;
    this.tail = decoded.tail;
    this.query = decoded.query;
    this.layout = decoded.layout;
    this.caller = decoded.caller;
    this.keyLimits = decoded.keyLimits;
    this.rejection = decoded.rejection;
  }

  decodeWith(hasTenants: boolean): void {
    this.hasTenants = hasTenants;
    this.ownSubject = this.ownTenant = undefined;
  }

  /** A handler calls this if the body names a tenant while {@link hasTenants} is false, which may then change. */
  confirmTenancy(): Promise<void> {
    return this.decoded.confirmTenancy(this);
  }

  get asksForTenants(): boolean {
    const { reach, headers, query } = this;
    if (this.refusalWithoutTenants) return true;
    return query.size > 0 && (isOtherTenant(namedTenant(reach, headers, query)) || query.get('sameness-group') !== '');
  }

  get refusalWithoutTenants(): Reply | undefined {
    return enterpriseRefusal(this.reach, this.headers, this.query);
  }

  isStream(response: unknown): boolean {
    return (response as Partial<Reply>).body?.kind === 'stream';
  }

  get question(): Question | undefined {
    return questionOf(this);
  }

  handle(reader: Reader, guards: Guards): Outcome<Reply> {
    this.reader = reader;
    this.guards = guards;
    return this.decoded.route.handler(this);
  }

  /** Sends a query through the rest of the pipeline. */
  read<Response>(query: ReadQuery<Response>, options: ReadOptions): Outcome<Response> {
    if (!('evaluate' in query)) this.topics = query.topics;
    return this.reader!(this, query, options);
  }

  /** Passes the stages of a read, for a handler that takes its rows from elsewhere, such as the journal. */
  admitRead(access: ReadAccess, options: ReadOptions): Promise<GrantedRead> {
    return answeredHere(this.read<GrantedRead>({ topics: [], access, evaluate: (_tables, read) => read }, options));
  }

  /** Waits for a result, which the request gets only if its token then still has the access. */
  wait<Result>(wait: Wait<Result>): Promise<Result> {
    return this.guards!.wait(this.caller, this.signal, wait);
  }

  /** Throws unless the token has this access, and returns the guard that a streamed body needs. */
  guard(access: GuardedAccess): Promise<TokenGuard> {
    return this.guards!.admit(this.caller, access);
  }

  get isRead(): boolean {
    return this.method === 'GET';
  }

  get readsLimits(): boolean {
    return entryKind(KIND_IN_PATH.exec(this.path)?.[1] ?? '')?.limitedAs === 'exempt';
  }

  get demand(): Demand {
    return this;
  }

  get goesFirst(): boolean {
    return this.reach.isRenewal || this.reach.limitedAs === 'none';
  }

  /** A body of unknown length is counted when it has been read. */
  get bodyBytes(): number {
    return Number(this.headers['content-length'] ?? 0);
  }

  get isBodyInMemory(): boolean {
    return false;
  }

  get subject(): string {
    return (this.ownSubject ??= this.newSubject());
  }

  private newSubject(): string {
    const { layout, path, query, headers } = this;
    const target = `${layout[0]}${this.hasTenants ? '+' : '-'}${path.length}:${path}${query.canonical(TRANSPORT_PARAMETERS)}`;
    const { 'x-consul-partition': partition, 'x-consul-namespace': namespace } = headers;
    return partition || namespace ? target + JSON.stringify([partition, namespace]) : target;
  }

  get datacenter(): string {
    return this.query.get('datacenter') || this.query.get('dc');
  }

  get isOfThisDatacenter(): boolean {
    return this.datacenter === '' || this.datacenter === this.decoded.here;
  }

  get hops(): number {
    return passedBy(this.request, this.decoded.here).length;
  }

  get shared(): KnownReach['shared'] {
    return sharedIn(this.reach, this.query);
  }

  get atAgent(): Operation['atAgent'] {
    return atAgent(this);
  }

  /** The tenant that the parameters or headers name, or else that of the token. */
  get tenant(): Tenant {
    return this.hasTenants ? (this.ownTenant ??= this.tenantWith({})) : DEFAULT_TENANT;
  }

  get namesTenant(): boolean {
    const { partition, namespace } = namedTenant(this.reach, this.headers, this.query);
    return !!partition && !!namespace;
  }

  get namesNamespace(): boolean {
    return !!namedTenant(this.reach, this.headers, this.query).namespace;
  }

  /** Returns {@link tenant} for a request whose body can name a tenant, which takes precedence. */
  tenantWith(body: NamedTenant): Tenant {
    if (!this.hasTenants) return DEFAULT_TENANT;
    const { reach, headers, query } = this;
    // No server will decide this request, and the token can belong to any namespace.
    const isLocal = reach.answeredBy === 'agent' && reach.tenancy !== 'none';
    if (isLocal && this.caller.isTenantUnknown && !body.namespace && !this.namesNamespace)
      throw serverError('No server has told this agent the namespace of the token: name one with ?ns=, or try again');
    return chosenTenant([body, namedTenant(reach, headers, query)], () => this.caller.tenant, reach.hasAnyNamespace);
  }

  /** Returns the stored form of a name that the client has given. */
  qualify(name: LocalName, tenant?: Tenant): StoredName {
    return this.hasTenants ? qualify(tenant ?? this.tenant, unqualified(name)) : inDefaultTenant(name);
  }

  /** The same for a node, or another object that belongs to a whole partition. */
  qualifyNode(name: LocalName, tenant?: Tenant): StoredName {
    return this.hasTenants ? inPartition((tenant ?? this.tenant).partition, unqualified(name)) : inDefaultTenant(name);
  }

  /** The pattern of the route. */
  get route(): string {
    return this.decoded.route.pattern;
  }

  /** {@link tail}; 400 with `message` if it is empty. */
  requiredTail(message: string): string {
    if (this.tail === '') throw badRequest(message);
    return this.tail;
  }

  /** A request header by its lower-case name. */
  header(name: string): string | undefined {
    const value = this.request.headers[name];
    return Array.isArray(value) ? value.join(', ') : value;
  }

  /** Path and query, not decoded. */
  get url(): string {
    return this.request.url ?? '/';
  }

  get headers(): IncomingHttpHeaders {
    return this.request.headers;
  }

  /** The agent that the client has asked: this one, or one that passed the request on. */
  get agentNode(): string {
    return this.caller.origin.node;
  }

  /** Returns whether another agent has passed the request on, and wants the conditions of a query's result. */
  asksForConditions(ownNode: string): boolean {
    return this.headers[CONDITIONS] !== undefined && this.agentNode !== ownNode;
  }

  /** Of the client. */
  get remoteAddress(): string {
    return this.caller.origin.address;
  }

  /** The whole body; answers 413 as soon as more than `bytesMax` bytes are announced or have arrived. */
  async body(bytesMax = this.decoded.bodyBytesMax, tooLarge?: (bytes: number) => string): Promise<Buffer> {
    if (this.bodyRead) return this.bodyRead;
    const body = await readBody(this.request, this.response, bytesMax, tooLarge);
    if (this.bodyBytes === 0) this.caller.account?.spendRequestBytes(body.length);
    return (this.bodyRead = body);
  }

  /**
   * For blocking queries: closes the request before the wait. When thousands of queries are answered at once, it would take as
   * long as their answers.
   */
  closeRequestBody(): void {
    if (!announcesBody(this.request)) this.request.resume();
  }

  /** The body as a stream, for large uploads. */
  upload(): AsyncIterable<Uint8Array> {
    inviteBody(this.request, this.response);
    return this.request;
  }

  /** Aborts when the client has disconnected or received its answer. Created on first use: few requests need it. */
  get signal(): AbortSignal {
    if (!this.aborter) {
      const aborter = new AbortController();
      this.aborter = aborter;
      this.onClose(() => aborter.abort(CLOSED));
    }
    return this.aborter.signal;
  }

  /** The client has received its answer, or has disconnected. */
  get isOver(): boolean {
    return this.response.closed || this.request.socket.destroyed;
  }

  /** Resolves with whether the client still waits. After a stall, the end of a connection is read one turn after its request. */
  async isAwaited(): Promise<boolean> {
    await new Promise(setImmediate);
    await new Promise(setImmediate);
    return !this.isOver && !this.request.socket.readableEnded;
  }

  /** Calls `listener` when the request has ended, with or without an answer. */
  onClose(listener: () => void): void {
    if (this.isOver) listener();
    else this.response.once('close', listener);
  }
}

function unqualified(name: string): string {
  if (isQualified(name)) throw badRequest('A name must not begin with the control character U+001F');
  return name;
}
