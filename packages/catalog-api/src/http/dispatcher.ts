import type { IncomingMessage, ServerResponse } from 'node:http';
import { isRepeatable, passedBy } from '@tribune/pipeline/forwarding';
import { Forward, overdue, Waiting, type Pipeline, type Deadlines } from '@tribune/pipeline';
import { systemClock, type Logger } from '@tribune/platform';
import { percentDecode, Query } from '@tribune/platform/http';
import { forwardedKeyLimits, readMessage, type KeyLimits, type ReadMessage, type Sender } from '@tribune/protocol';
import type { Tenancy } from '@tribune/tenancy';
import { auditedRequest, type AuditLog } from '../core/calls/audit-log';
import { BrowserRules } from './browser';
import { Call } from './call';
import { dropUnreadBody } from './drain';
import { UNKNOWN_ROUTE } from './enterprise';
import { errorReply } from './error-reply';
import type { Forwarder } from './forwarder';
import { LargeHeads } from './large-heads';
import type { CatalogApiOptions } from '../wiring/options';
import { cleanPath, isPrintable } from './path';
import { atPrimary } from './placement';
import { empty, encodedLength, text, type Answering, type Reply } from './reply';
import type { RequestMetrics } from './request-metrics';
import { redirect, splitTarget } from './request-target';
import type { RequestTokens } from './request-tokens';
import { Responder, type Exchange } from './responder';
import type { Endpoint, Match, Router } from './router';
import { hasDeadline } from './has-deadline';
import type { KeyRules } from '../core/kv/key-rules';

export interface DispatcherCollaborators {
  readonly pipeline: Pipeline;
  readonly forwarder: Forwarder;
  readonly deadlines: Deadlines;
  readonly keyRules: KeyRules;
  readonly metrics: RequestMetrics;
  readonly logger: Logger;
  readonly tokens: RequestTokens;
  readonly tenancy: Tenancy;
  readonly audit?: AuditLog | undefined;
  readonly senderOf: (request: IncomingMessage) => Sender;
  /** The requests come from other agents, whose key limits apply. @default false */
  readonly isForAgents?: boolean;
  /** The web UI. @default there is none */
  readonly site?: Site | undefined;
}

/** Pages beside the endpoints. */
interface Site {
  /** Undefined for paths that do not belong to it. `path` is decoded. */
  answer(request: IncomingMessage, path: string): Reply | Promise<Reply> | undefined;
}

const NO_REASON: ReadMessage = { message: '' };
const NO_ROOM = text(429, 'Too many requests with long URLs or headers are in progress', ['Retry-After', '1']);

/** Decodes HTTP requests like Go's ServeMux, sends them through the pipeline, and responds with the outcome. */
export class Dispatcher {
  private readonly withoutTenants: Router;
  private readonly responses: Responder;
  private readonly browsers: BrowserRules;
  private readonly heads = new LargeHeads();

  constructor(
    private readonly router: Router,
    private readonly options: CatalogApiOptions,
    private readonly collaborators: DispatcherCollaborators,
  ) {
    this.withoutTenants = router.only(({ needsTenants }) => !needsTenants);
    this.responses = new Responder(options, collaborators);
    this.browsers = new BrowserRules(
      options.nodeName,
      [...options.dnsDomains, ...options.allowedHosts],
      options.responseHeaders,
    );
  }

  dispatch(request: IncomingMessage, response: ServerResponse): void {
    this.responses.guarded(request, response, () => {
      if (this.heads.admit(request, response)) this.find(request, response);
      else this.responses.plain(request, response, NO_ROOM);
    });
  }

  /** The `Allow` header of a request target, for methods that Node's parser does not support. */
  allowOf(target: string): string | undefined {
    const match = this.routes.find(splitTarget(target).path);
    return match.kind === 'found' ? match.endpoint.allow : undefined;
  }

  private get routes(): Router {
    return this.collaborators.tenancy.hasTenants ? this.router : this.withoutTenants;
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
    const match = this.match(cleaned, request);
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
    if (match.kind !== 'found') return this.responses.plain(request, response, unknownPath(path));
    // The agent that has passed a request on has checked it against its own names.
    const refusal = this.collaborators.isForAgents ? undefined : this.browsers.refusal(request);
    if (!refusal) return this.enter(request, response, match, path, rawQuery);
    if (!refusal.yieldsToToken) return this.responses.plain(request, response, refusal.reply);
    void this.collaborators.tokens
      .hasValid(request.headers, rawQuery)
      .then((isValid) =>
        this.responses.guarded(request, response, () =>
          isValid
            ? this.enter(request, response, match, path, rawQuery)
            : this.responses.plain(request, response, refusal.reply),
        ),
      );
  }

  /** This agent may only be behind, so the pipeline decides whether a route of tenants exists. */
  private match(path: string, { method = 'GET' }: IncomingMessage): Match {
    const known = this.routes.find(path);
    const any = known.kind === 'none' ? this.router.find(path) : known;
    return any.kind === 'found' && any.endpoint.handler(method) ? any : known;
  }

  private enter(
    request: IncomingMessage,
    response: ServerResponse,
    { endpoint, tail }: Match & { kind: 'found' },
    path: string,
    rawQuery: string,
  ): void {
    const { headers } = request;
    const method = endpoint.methodFor(request);
    const { tokens, senderOf, audit, pipeline } = this.collaborators;
    const { datacenter: here, primaryDatacenter = here, dev } = this.options;
    const route = endpoint.route(method);
    const given = Query.parse(rawQuery);
    const isForwarded = (): boolean => passedBy(request, here).length > 0;
    const query = !given
      ? Query.EMPTY
      : primaryDatacenter === here
        ? atPrimary(given, route.reach, isForwarded)
        : given;
    const { node, address } = senderOf(request);
    const reason = method === 'GET' ? NO_REASON : readMessage(query.get('message'));
    const origin = { node, address, message: 'problem' in reason ? '' : reason.message };
    const isRescue =
      route.pattern === '/v1/agent/reload' ||
      (method === 'GET' && route.pattern === '/v1/snapshot' && query.has('stale'));
    const caller = tokens.callerOf(headers, query, origin, isRescue);
    const layout = query.has('pretty') ? 'pretty' : dev ? 'indented' : 'compact';
    const exchange: Exchange = {
      request,
      response,
      endpoint,
      layout,
      isBlocking: query.has('index'),
      startedMs: systemClock.monotonicMs(),
      end: audit?.begin(auditedRequest(request, path, query), caller),
    };
    if (!given) return this.responses.answer(exchange, text(500, ''));
    const rejection =
      (route.method === method ? undefined : withoutHandler(endpoint, method)) ??
      ('problem' in reason ? text(400, `message ${reason.problem}`) : undefined);
    const keyLimits = this.keyLimitsFor(request);
    const decoded = {
      method,
      route,
      path,
      tail,
      query,
      layout,
      caller,
      keyLimits,
      bodyBytesMax: this.options.limits.bodyBytesMax,
      confirmTenancy: pipeline.confirmTenancy,
      rejection,
      here,
    } as const;
    this.run(exchange, new Call(request, response, decoded));
  }

  private keyLimitsFor({ headers }: IncomingMessage): KeyLimits {
    const { keyRules, isForAgents } = this.collaborators;
    return isForAgents ? forwardedKeyLimits(headers, keyRules.own) : keyRules.own;
  }

  private run(exchange: Exchange, call: Call): void {
    try {
      const outcome = this.collaborators.pipeline(call);
      if (!(outcome instanceof Promise)) return this.settle(exchange, call, outcome);
      this.limit(exchange, call);
      outcome.then(
        (settled) => this.resume(exchange, call, settled),
        (error: unknown) => this.refuse(exchange, call, error),
      );
    } catch (error) {
      this.refuse(exchange, call, error);
    }
  }

  /** Fails a request that waits for too long. The time starts again while its body is still arriving. */
  private limit(exchange: Exchange, call: Call): void {
    if (!hasDeadline(call)) return;
    const bytesBefore = call.isRead ? Infinity : call.request.socket.bytesRead;
    this.collaborators.deadlines.begin(call.response, () => {
      const { method, path, bodyRead: body, request, response } = call;
      if (call.isOver || response.headersSent) return;
      if (!request.complete && request.socket.bytesRead > bytesBefore) return this.limit(exchange, call);
      // A transaction is a read if its body has only verbs that read.
      this.refuse(exchange, call, overdue(call.isRead || isRepeatable({ method, path, body }) ? 'read' : 'write'));
      call.isOverdue = true;
    });
  }

  /** Continues after a wait. */
  private resume(exchange: Exchange, call: Call, outcome: Answering): void {
    if (call.isOverdue) return;
    try {
      this.settle(exchange, call, outcome);
    } catch (error) {
      this.refuse(exchange, call, error);
    }
  }

  private settle(exchange: Exchange, call: Call, outcome: Answering): void {
    if (outcome instanceof Forward)
      return call.reach.mustBeAwaited
        ? this.forwardIfAwaited(exchange, call, outcome)
        : this.forward(exchange, call, outcome);
    this.collaborators.deadlines.end(call.response);
    if (outcome instanceof Waiting) this.wait(exchange, call, outcome);
    else if (outcome === UNKNOWN_ROUTE) {
      exchange.end?.(String(outcome.status));
      this.responses.plain(call.request, call.response, outcome);
    } else {
      const { account } = call.caller;
      account?.spendResponseBytes(encodedLength(outcome));
      this.collaborators.forwarder.keepOwn(call, outcome, this.collaborators.tokens);
      this.responses.answer(exchange, outcome, account);
    }
  }

  private wait(exchange: Exchange, call: Call, waiting: Waiting<Reply>): void {
    waiting.subscribe(
      (outcome) => this.resume(exchange, call, outcome),
      (error) => this.refuse(exchange, call, error),
    );
  }

  private forwardIfAwaited(exchange: Exchange, call: Call, destination: Forward): void {
    call
      .isAwaited()
      .then((isAwaited) =>
        isAwaited ? this.forward(exchange, call, destination) : this.responses.answer(exchange, CLIENT_HAS_LEFT),
      )
      .catch((error: unknown) => this.refuse(exchange, call, error));
  }

  private forward(exchange: Exchange, call: Call, destination: Forward): void {
    const { request, response, endpoint, end } = exchange;
    const { deadlines, forwarder } = this.collaborators;
    if (call.isOver) return this.responses.answer(exchange, CLIENT_HAS_LEFT);
    if (Number(call.query.get('index')) > 0 && destination.remainingMs !== 0) deadlines.end(response);
    else this.limit(exchange, call);
    forwarder.forward(call, destination, {
      answered: (status) => {
        deadlines.end(response);
        dropUnreadBody(request, response, status);
        this.collaborators.metrics.answered(endpoint.pattern, call.method, status, undefined);
        end?.(String(status));
      },
      failed: (error) => this.refuse(exchange, call, error),
      replaced: (outcome) => this.resume(exchange, call, outcome),
    });
  }

  private refuse(exchange: Exchange, call: Call, error: unknown): void {
    if (call.isOverdue) return;
    this.collaborators.deadlines.end(call.response);
    this.responses.guarded(exchange.request, exchange.response, () =>
      this.responses.answer(exchange, errorReply(error, call, this.collaborators.logger)),
    );
  }
}

/** Only the metrics and the audit log see this reply. */
const CLIENT_HAS_LEFT = empty(500);

const withoutHandler = ({ allow }: Endpoint, method: string): Reply =>
  method === 'OPTIONS' ? empty(200, ['Allow', allow]) : text(405, `method ${method} not allowed`, ['Allow', allow]);

function unknownPath(path: string): Reply {
  if (path.includes('/v1/')) return UNKNOWN_ROUTE;
  const hint = /^\/ui(\/|$)/.test(path)
    ? 'The web UI needs `ui_config { enabled = true }`, and is at its `content_path`.\n'
    : '';
  return text(404, `Invalid URL path: if attempting to use the HTTP API, ensure the path starts with '/v1/'\n${hint}`);
}

/** Node uses the first one and ignores the others. */
function hostHeaders({ rawHeaders }: IncomingMessage): number {
  let count = 0;
  for (let i = 0; i < rawHeaders.length; i += 2) {
    const name = rawHeaders[i]!;
    if (name.length === 4 && name.toLowerCase() === 'host') count++;
  }
  return count;
}
