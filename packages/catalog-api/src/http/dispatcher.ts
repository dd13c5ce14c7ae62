import type { IncomingMessage, ServerResponse } from 'node:http';
import { RelayChoice, withWanAddresses, type Passing, type RelayOptions, type Relays } from '@tribune/forwarding';
import { encodeJson } from '@tribune/http-api';
import { chain, type Caller } from '@tribune/pipeline';
import { Networks, type Logger } from '@tribune/platform';
import { percentDecode, Query } from '@tribune/platform/http';
import { forwardedKeyLimits, readMessage, type KeyLimits, type ReadMessage, type Sender } from '@tribune/protocol';
import type { RequestBudget, TenancySwitch } from '@tribune/replica';
import type { RequestTokens } from './request-tokens';
import { auditedRequest, type AuditLog } from './audit-log';
import { BrowserRules, isBrowser } from './browser';
import type { CachedResponse, HitListener, RequestHead, Shortcut } from './cached-response';
import { Call } from './call';
import { dropUnreadBody } from './drain';
import { enterpriseRefusal } from './enterprise';
import { errorReply } from './error-reply';
import { forwardedHeaders, forwardedTarget, keyLimitsOf, type KeyLimitOptions } from './forwarded-settings';
import type { OutageCache } from './outage-cache';
import { cleanPath, isPrintable } from './path';
import { empty, ParkedReply, text, type Answering, type Reply } from './reply';
import type { RequestMetrics } from './request-metrics';
import { redirect, splitTarget } from './request-target';
import { Responder, type Exchange, type ResponderOptions } from './responder';
import type { Endpoint, Match, Router } from './router';
import type { StandIn } from './stand-in';
import { needsConfirmation } from './tenancy';

export interface DispatcherOptions extends RelayOptions, ResponderOptions, KeyLimitOptions {
  readonly limits: ResponderOptions['limits'] & KeyLimitOptions['limits'];
  readonly dev: boolean;
  readonly discoveryMaxStaleMs: number;
  readonly blockEndpoints: readonly string[];
  readonly allowWriteFrom: readonly string[];
  readonly dnsDomains: readonly string[];
  readonly allowedHosts: readonly string[];
}

export interface DispatcherCollaborators extends Relays {
  readonly metrics: RequestMetrics;
  readonly logger: Logger;
  readonly shortcut: Shortcut;
  readonly tokens: RequestTokens;
  readonly tenancy: Pick<TenancySwitch, 'isEnabled' | 'isKnown' | 'confirm'>;
  readonly audit?: AuditLog;
  /** Waits for a token that is unknown here and may be found elsewhere. Never rejects. */
  readonly findToken?: (caller: Caller) => Promise<void> | undefined;
  readonly senderOf: (request: IncomingMessage) => Sender;
  /** The requests come from other agents, which can raise the key limits. @default false */
  readonly isForAgents?: boolean;
  /** Only a client agent has one. */
  readonly budget?: RequestBudget | undefined;
  /** On a client agent with access control. */
  readonly standIn?: StandIn;
  readonly outageCache?: OutageCache;
  /** The web UI. @default there is none */
  readonly site?: Site;
}

/** Pages beside the endpoints. */
interface Site {
  /** Undefined for paths that do not belong to it. `path` is decoded. */
  answer(request: IncomingMessage, path: string): Reply | Promise<Reply> | undefined;
}

const NO_REASON: ReadMessage = { message: '' };
const isRead = (method: string): boolean => method === 'GET' || method === 'HEAD';

/** Consul's agent responds to these without a request to a server, so they must not fail at the same `rpc_rate`. */
const isCachedByConsul = ({ method, query, route }: Call): boolean =>
  (method === 'GET' && query.has('cached')) || route.startsWith('/v1/agent/');

/** Handles requests like Go's ServeMux and the handler that Consul puts around each endpoint; answers errors. */
export class Dispatcher {
  private readonly withoutTenants: Router;
  private readonly responses: Responder;
  private readonly writers: Networks | undefined;
  private readonly browsers: BrowserRules;
  private readonly relays: RelayChoice;
  private readonly keyLimits: KeyLimits;
  private readonly metrics: RequestMetrics;
  private readonly logger: Logger;

  constructor(
    private readonly router: Router,
    private readonly options: DispatcherOptions,
    private readonly collaborators: DispatcherCollaborators,
  ) {
    this.withoutTenants = router.only(({ needsTenants }) => !needsTenants);
    this.metrics = collaborators.metrics;
    this.logger = collaborators.logger;
    this.responses = new Responder(options, collaborators);
    this.browsers = new BrowserRules([...options.dnsDomains, ...options.allowedHosts], options.responseHeaders);
    this.relays = new RelayChoice(options, collaborators);
    this.keyLimits = keyLimitsOf(options);
    this.writers = options.allowWriteFrom.length > 0 ? new Networks(options.allowWriteFrom) : undefined;
  }

  /** `onHit` is called for a request whose cached response fits one buffer and does not depend on the client's address. */
  dispatch(request: IncomingMessage, response: ServerResponse, onHit?: HitListener): void {
    this.responses.guarded(request, response, () => {
      const refusal = this.browsers.refusal(request);
      if (refusal) return this.responses.plain(request, response, refusal);
      const cached = request.method === 'GET' && this.cachedResponse(request);
      if (!cached) return this.route(request, response);
      const isRepeatable = cached.encoded && !isBrowser(request.headers);
      if (isRepeatable && onHit?.(request, response) === 'unconfirmed') return this.route(request, response);
      this.sendIfCurrent(request, response, cached);
    });
  }

  cachedResponse(request: RequestHead): CachedResponse | undefined {
    const { audit, shortcut } = this.collaborators;
    // The request log and the audit log need every request.
    return audit !== undefined || this.responses.logsRequests() ? undefined : shortcut(request);
  }

  private sendIfCurrent(request: IncomingMessage, response: ServerResponse, cached: CachedResponse): void {
    const sent = chain(cached.confirm(), (isCurrent) => {
      if (!isCurrent) return this.route(request, response);
      cached.count();
      cached.send(response);
    });
    if (sent instanceof Promise) sent.catch((error: unknown) => this.responses.fail(request, response, error));
  }

  /** The `Allow` header of a request target, for methods that Node's parser does not support. */
  allowOf(target: string): string | undefined {
    const match = this.routes.find(splitTarget(target).path);
    return match.kind === 'found' ? match.endpoint.allow : undefined;
  }

  private get routes(): Router {
    return this.collaborators.tenancy.isEnabled ? this.router : this.withoutTenants;
  }

  private route(request: IncomingMessage, response: ServerResponse): void {
    const { tenancy, tokens } = this.collaborators;
    if (tenancy.isEnabled || !needsConfirmation(request, tenancy, tokens.access.isEnabled))
      return this.find(request, response);
    void tenancy.confirm().then(() => this.responses.guarded(request, response, () => this.find(request, response)));
  }

  private find(request: IncomingMessage, response: ServerResponse): void {
    const hosts = hostHeaders(request);
    if (hosts > 1) return this.responses.close(response, text(400, '400 Bad Request: too many Host headers'));
    if (hosts === 0 && request.httpVersion === '1.1') {
      return this.responses.close(response, text(400, '400 Bad Request: missing required Host header'));
    }
    if (request.url === '*')
      return this.responses.plain(request, response, empty(request.method === 'OPTIONS' ? 200 : 400));
    const { path: escapedPath, query: rawQuery } = splitTarget(request.url ?? '/');
    const decoded = percentDecode(escapedPath);
    if (!decoded) return this.responses.close(response, text(400, '400 Bad Request'));
    if (!decoded.valid) return this.responses.plain(request, response, text(400, 'Request path is not valid UTF-8'));
    const path = decoded.text;
    const isRefused = !isPrintable(path) && !this.keyLimitsFor(request).allowsUnprintable;
    if (isRefused) return this.responses.plain(request, response, empty(400));
    // Only unencoded slashes and dots are normalized: an id may contain encoded ones.
    const cleaned = cleanPath(escapedPath);
    const match = this.routes.find(cleaned);
    const target = match.kind === 'slash' ? `${cleaned}/` : cleaned;
    if (target !== escapedPath) return this.responses.plain(request, response, redirect(request, target, rawQuery));
    const page = match.kind === 'found' ? undefined : this.collaborators.site?.answer(request, path);
    if (page instanceof Promise) {
      page
        .then((reply) => this.responses.plain(request, response, reply))
        .catch((error) => this.responses.fail(request, response, error));
      return;
    }
    if (page) return this.responses.plain(request, response, page);
    // As Consul without its web UI, for any method; probes and load balancers request it.
    if (path === '/') return this.responses.plain(request, response, text(200, 'Consul Agent'));
    if (match.kind !== 'found') return this.responses.plain(request, response, text(404, unknownPath(path)));
    this.enter(request, response, match, path, rawQuery);
  }

  private enter(
    request: IncomingMessage,
    response: ServerResponse,
    { endpoint, tail }: Match & { kind: 'found' },
    path: string,
    rawQuery: string,
  ): void {
    const { method = 'GET' } = request;
    const route = endpoint.route(method);
    const given = this.relays.relevant(Query.parse(rawQuery), route.reach, request);
    const query = given ?? Query.EMPTY;
    const { tokens, senderOf, audit, findToken, tenancy } = this.collaborators;
    const { node, address } = senderOf(request);
    const reason = isRead(method) ? NO_REASON : readMessage(query.get('message'));
    const message = 'problem' in reason ? '' : reason.message;
    const caller = tokens.callerOf(request.headers, query, { node, address, message });
    const exchange: Exchange = {
      request,
      response,
      endpoint,
      layout: query.has('pretty') ? 'pretty' : this.options.dev ? 'indented' : 'compact',
      isBlocking: query.has('index'),
      startedMs: performance.now(),
      end: audit?.begin(auditedRequest(request, path, query), caller),
    };
    const refusal = given
      ? (this.refusal(endpoint, request, path) ??
        (tenancy.isEnabled ? undefined : enterpriseRefusal(route.reach, request.headers, query)) ??
        ('problem' in reason ? text(400, `message ${reason.problem}`) : undefined))
      : text(500, '');
    if (refusal) return this.responses.answer(exchange, refusal);
    const call = new Call(
      request,
      response,
      method,
      route,
      path,
      tail,
      query,
      exchange.layout,
      caller,
      this.keyLimitsFor(request),
      tenancy.isEnabled,
    );
    const lookup = findToken?.(caller);
    if (!lookup) return this.handle(exchange, call);
    void lookup.then(() =>
      this.responses.guarded(request, response, () => {
        caller.renew();
        this.handle(exchange, call);
      }),
    );
  }

  private keyLimitsFor({ headers }: IncomingMessage): KeyLimits {
    return this.collaborators.isForAgents ? forwardedKeyLimits(headers, this.keyLimits) : this.keyLimits;
  }

  /** Has the endpoint answer, or another agent. */
  private handle(exchange: Exchange, call: Call): void {
    const fail = (error: unknown): void => this.refuse(exchange, call, error);
    try {
      const relay = this.relays.of(call.reach, call.query, exchange.request);
      if (relay && !this.collaborators.standIn?.accepts(call)) return this.pass(exchange, call, relay);
      const handler = exchange.endpoint.handler(call.method)!;
      const reply = call.hasTenants ? chain(call.findTenant(), () => handler(call)) : handler(call);
      if (reply instanceof Promise) reply.then((answering) => this.conclude(exchange, call, answering)).catch(fail);
      else this.settle(exchange, call, reply);
    } catch (error) {
      fail(error);
    }
  }

  /** A read that began before this agent learned of tenants is repeated, because its token may belong to one. */
  private conclude(exchange: Exchange, call: Call, reply: Answering): void {
    const isEarly = !call.hasTenants && this.collaborators.tenancy.isEnabled && call.method === 'GET';
    if (isEarly && (reply instanceof ParkedReply || reply.body.kind !== 'stream'))
      return this.find(exchange.request, exchange.response);
    this.settle(exchange, call, reply);
  }

  private refuse(exchange: Exchange, call: Call, error: unknown): void {
    this.responses.guarded(exchange.request, exchange.response, () =>
      this.responses.answer(exchange, errorReply(error, call, this.logger)),
    );
  }

  private pass(exchange: Exchange, call: Call, passing: Passing): void {
    const allowed = isCachedByConsul(call) ? undefined : this.collaborators.budget?.take();
    if (!allowed) return this.forward(exchange, call, passing);
    allowed
      .then(() => call.isOver || this.forward(exchange, call, passing))
      .catch((error: unknown) => this.refuse(exchange, call, error));
  }

  private forward(exchange: Exchange, call: Call, { to, tokenOf, translates }: Passing): void {
    const { request, response, endpoint, layout, end } = exchange;
    request.url = forwardedTarget(call, this.options.discoveryMaxStaleMs);
    to.pass({
      request,
      response,
      body: call.bodyRead,
      headers: forwardedHeaders(call),
      origin: call.caller.origin,
      token: tokenOf(call.caller),
      hasWatchers: call.reach.hasWatchers,
      answered: (status) => {
        dropUnreadBody(request, response, status);
        this.metrics.answered(endpoint.pattern, call.method, status, undefined);
        end?.(String(status));
      },
      failed: (error) => {
        this.collaborators.budget?.countFailure();
        this.refuse(exchange, call, error);
      },
      copy: this.collaborators.outageCache?.copyFor(call),
      ...(translates && { rewrite: (body) => encodeJson(withWanAddresses(JSON.parse(body)), layout) }),
    });
  }

  private settle(exchange: Exchange, call: Call, reply: Answering): void {
    const { request, response } = exchange;
    if (reply instanceof ParkedReply)
      return reply.subscribe((final) =>
        this.responses.guarded(request, response, () => this.settle(exchange, call, final)),
      );
    if (reply.serverTarget === undefined || call.isOver) return this.responses.answer(exchange, reply);
    request.url = reply.serverTarget;
    try {
      this.pass(exchange, call, this.relays.of(call.reach, call.query, request)!);
    } catch (error) {
      this.refuse(exchange, call, error);
    }
  }

  /** Checks that Consul makes before it calls an endpoint. */
  private refusal(endpoint: Endpoint, request: IncomingMessage, path: string): Reply | undefined {
    const { method = 'GET' } = request;
    if (this.options.blockEndpoints.some((prefix) => path.startsWith(prefix))) {
      return text(403, 'Endpoint is blocked by agent configuration');
    }
    if (endpoint.handler(method)) return this.mayUse(method, request) ? undefined : text(403, 'Access is restricted');
    if (method === 'OPTIONS') return empty(200, ['Allow', endpoint.allow]);
    return text(405, `method ${method} not allowed`, ['Allow', endpoint.allow]);
  }

  /** A client on a Unix socket has no address, and is in no network. */
  private mayUse(method: string, { socket }: IncomingMessage): boolean {
    return !this.writers || isRead(method) || this.writers.has(socket.remoteAddress ?? '');
  }
}

function unknownPath(path: string): string {
  return path.includes('/v1/')
    ? 'Invalid URL path: not a recognized HTTP API endpoint\n'
    : "Invalid URL path: if attempting to use the HTTP API, ensure the path starts with '/v1/'\n";
}

/** Node uses the first one and ignores the others. */
export function hostHeaders({ rawHeaders }: RequestHead): number {
  let count = 0;
  for (let i = 0; i < rawHeaders.length; i += 2) {
    const name = rawHeaders[i]!;
    if (name.length === 4 && name.toLowerCase() === 'host') count++;
  }
  return count;
}
