import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { type JsonLayout, type KnownReach } from '@tribune/http-api';
import type { Grant } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';
import { announcesBody, inviteBody, type Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import type { KeyLimits } from '@tribune/protocol';
import { DEFAULT_TENANT, inPartition, isQualified, qualify, type Tenant } from '@tribune/tenancy';
import { readBody } from './body';
import { chosenTenant, namedTenant, type NamedTenant } from './request-tenant';
import type { Route } from './route';

/** Without a reason, each abort would create an exception with a stack trace. */
const CLOSED = new DOMException('This operation was aborted', 'AbortError');

/** A request for a route. */
export class Call {
  /** A server gets this body if the request is handed over after it has been read. */
  bodyRead: Buffer | undefined;
  private aborter: AbortController | undefined;
  private tokenTenant: () => Tenant = defaultTenant;
  private ownTenant: Tenant | undefined;

  constructor(
    private readonly request: IncomingMessage,
    private readonly response: ServerResponse,
    readonly method: string,
    private readonly found: Pick<Route, 'pattern' | 'reach'>,
    /** Percent-decoded once. */
    readonly path: string,
    /** The path after a pattern that ends in `/`: a key, a name, an id. */
    readonly tail: string,
    readonly query: Query,
    /** Layout of JSON in the answer. */
    readonly layout: JsonLayout,
    /** The token of the request. */
    readonly caller: Caller,
    readonly keyLimits: KeyLimits,
    /** Whether namespaces and admin partitions are enabled. */
    readonly hasTenants = false,
  ) {}

  /** The tenant that the parameters or headers name, or else that of the token. */
  get tenant(): Tenant {
    return this.hasTenants ? (this.ownTenant ??= this.tenantWith({})) : DEFAULT_TENANT;
  }

  /** The same for a request whose body can name a tenant, which takes precedence. */
  tenantWith(body: NamedTenant): Tenant {
    if (!this.hasTenants) return DEFAULT_TENANT;
    const { reach, headers, query } = this;
    return chosenTenant([body, namedTenant(reach, headers, query)], this.tokenTenant, reach.hasAnyNamespace);
  }

  /** Returns the stored form of a name that the client has given. */
  qualify(name: string, tenant?: Tenant): string {
    return this.hasTenants ? qualify(tenant ?? this.tenant, unqualified(name)) : name;
  }

  /** The same for a node, or another object that belongs to a whole partition. */
  qualifyNode(name: string, tenant?: Tenant): string {
    return this.hasTenants ? inPartition((tenant ?? this.tenant).partition, unqualified(name)) : name;
  }

  /** Resolves the token before the handler runs. Its error is kept for a handler that needs the token's tenant. */
  findTenant(): void | Promise<void> {
    const found = ({ tenant = DEFAULT_TENANT }: Grant): void => {
      this.tokenTenant = () => tenant;
    };
    const failed = (error: unknown): void => {
      this.tokenTenant = () => {
        throw error;
      };
    };
    try {
      const grant = this.caller.grant();
      return grant instanceof Promise ? grant.then(found, failed) : found(grant);
    } catch (error) {
      failed(error);
    }
  }

  /** The pattern of the route. */
  get route(): string {
    return this.found.pattern;
  }

  /** Who answers. */
  get reach(): KnownReach {
    return this.found.reach;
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

  /** Of the client. */
  get remoteAddress(): string {
    return this.caller.origin.address;
  }

  /** The whole body; answers 413 as soon as more than `bytesMax` bytes are announced or have arrived. */
  async body(bytesMax: number, tooLarge?: (bytes: number) => string): Promise<Buffer> {
    return (this.bodyRead = await readBody(this.request, this.response, bytesMax, tooLarge));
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

  /** Calls `listener` when the request has ended, with or without an answer. */
  onClose(listener: () => void): void {
    if (this.isOver) listener();
    else this.response.once('close', listener);
  }
}

const defaultTenant = (): Tenant => DEFAULT_TENANT;

function unqualified(name: string): string {
  if (isQualified(name)) throw badRequest('A name must not begin with the control character U+001F');
  return name;
}
