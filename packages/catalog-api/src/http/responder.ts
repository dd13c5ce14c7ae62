import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Account } from '@tribune/client-limits';
import { formatGoDuration, type JsonLayout } from '@tribune/http-api';
import { messageOf, systemClock, unmappedAddress, type Logger } from '@tribune/platform';
import { STALLED_READER_MS } from '@tribune/platform/http';
import { configuredHeaders, endpointHeaders } from './agent-headers';
import { dropUnreadBody } from './drain';
import { acceptsGzip } from './gzip';
import { text, type Reply } from './reply';
import type { RequestMetrics } from './request-metrics';
import type { RequestTokens } from './request-tokens';
import type { Endpoint } from './router';
import { writeReply, type WriteStyle } from './writer';

export interface ResponderOptions {
  readonly responseHeaders: Readonly<Record<string, string>>;
  readonly limits: { readonly stalledReaderMs?: number };
}

export interface ResponderCollaborators {
  readonly metrics: RequestMetrics;
  readonly logger: Logger;
  readonly tokens: RequestTokens;
}

/** A request to an endpoint, until it is answered. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly endpoint: Endpoint;
  readonly layout: JsonLayout;
  readonly isBlocking: boolean;
  readonly startedMs: number;
  /** Tells the audit log the status. */
  readonly end: ((result: string) => void) | undefined;
}

/** Sends replies with the agent's headers, counts and logs them, and turns a failure into a response. */
export class Responder {
  private readonly plainHeaders: readonly string[];
  private readonly endpointHeaders: readonly string[];
  private readonly stalledMs: number;
  private readonly metrics: RequestMetrics;
  private readonly logger: Logger;

  constructor(options: ResponderOptions, { metrics, logger, tokens }: ResponderCollaborators) {
    this.metrics = metrics;
    this.logger = logger;
    this.plainHeaders = configuredHeaders(options);
    this.endpointHeaders = endpointHeaders(options, tokens);
    this.stalledMs = options.limits.stalledReaderMs ?? STALLED_READER_MS;
  }

  /** Catches all errors, also of the answer: an unhandled one would end the process. */
  guarded(request: IncomingMessage, response: ServerResponse, run: () => void): void {
    try {
      run();
    } catch (error) {
      this.fail(request, response, error);
    }
  }

  answer(exchange: Exchange, reply: Reply, account?: Account): void {
    const { request, response, endpoint, layout, isBlocking, startedMs, end } = exchange;
    const elapsedMs = systemClock.monotonicMs() - startedMs;
    this.metrics.answered(endpoint.pattern, request.method ?? 'GET', reply.status, isBlocking ? undefined : elapsedMs);
    end?.(String(reply.status));
    if (this.logsRequests()) this.tell(request, elapsedMs);
    if (response.headersSent || response.destroyed) return;
    const gzip = reply.body.kind !== 'none' && acceptsGzip(request.headers['accept-encoding'] as string | undefined);
    this.write(response, reply, {
      layout,
      gzip,
      account,
      headers: this.discardingBody(request, response, reply, this.endpointHeaders),
    });
  }

  /** For an answer before the end of the body: the rest is dropped, and after a 413 the connection is closed. */
  private discardingBody(
    request: IncomingMessage,
    response: ServerResponse,
    reply: Reply,
    headers: readonly string[],
  ): readonly string[] {
    return dropUnreadBody(request, response, reply.status) ? [...headers, 'Connection', 'close'] : headers;
  }

  private tell({ method, url, socket }: IncomingMessage, elapsedMs: number): void {
    const latency = formatGoDuration(Math.round(elapsedMs * 1e6));
    const from = unmappedAddress(`${socket.remoteAddress}:${socket.remotePort}`);
    this.logger.debug('Request finished', { method, url: withoutToken(url), from, latency });
  }

  /** Throws, or fails later, if the answer cannot be sent. */
  private write(response: ServerResponse, reply: Reply, style: Omit<WriteStyle, 'stalledMs'>): void {
    const { layout, gzip, account, headers } = style;
    const written = writeReply(response, reply, { layout, gzip, account, headers, stalledMs: this.stalledMs });
    if (written instanceof Promise) written.catch((error: unknown) => this.fail(response.req, response, error));
  }

  fail(request: IncomingMessage, response: ServerResponse, error: unknown): void {
    this.logger.error('request failed', {
      url: withoutToken(request.url),
      error: messageOf(error),
      stack: (error as Error)?.stack,
    });
    if (response.headersSent) return void response.destroy();
    try {
      this.plain(request, response, text(500, messageOf(error)));
    } catch {
      response.destroy();
    }
  }

  /** Answers without an endpoint: no `Vary`, no gzip. */
  plain(request: IncomingMessage, response: ServerResponse, reply: Reply): void {
    const headers = this.discardingBody(request, response, reply, this.plainHeaders);
    this.write(response, reply, { layout: 'compact', gzip: false, headers });
  }

  close(response: ServerResponse, reply: Reply): void {
    response.shouldKeepAlive = false;
    this.write(response, reply, { layout: 'compact', gzip: false, headers: ['Connection', 'close'] });
  }

  private logsRequests(): boolean {
    return this.logger.reaches?.('debug') ?? false;
  }
}

const withoutToken = (url = ''): string => url.replace(/([?&]token=)[^&]*/g, '$1<hidden>');
