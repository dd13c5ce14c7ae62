import { Agent, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { urlToHttpOptions } from 'node:url';
import type { Address, AnswerOf, HttpApi, OperationName, ParametersOf } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import { parseWholeJson as parseJson } from '@tribune/http-api/exact-json';
import { joinHostPort } from '@tribune/platform/dial-error';
import {
  proxyOf,
  redirectOf,
  REQUESTS_MAX,
  sendRequest,
  throughProxy,
  type Asked,
  type RequestBody,
} from '@tribune/platform/http';
import { SystemTimer } from '@tribune/platform/clock';
import { tenancyNamed, type Tenancy } from './tenancy';
import { connectionError, unexpectedStatus } from './failure';
import { tlsOptions, type HttpSettings } from './settings';

/** What is sent beside the parameters. */
export interface Sent {
  /** A stream for large bodies. */
  readonly body?: string | Uint8Array | Readable;
  readonly signal?: AbortSignal;
  /** The request fails when nothing has arrived for this long. It does not apply to `stream`. @default no limit */
  readonly silenceMsMax?: number;
  /** Accepted status codes besides 200. */
  readonly accepts?: readonly number[];
  /** It is called with the size of each part of the response. */
  readonly onReceived?: ((bytes: number) => void) | undefined;
}

/** Where something is asked, as `addressOf` says it, and what is sent. */
export type HttpRequest = Address & Sent;

/** Parameters that the flags of the command line set otherwise. */
interface Scope {
  readonly dc?: string;
  readonly ns?: string;
  readonly partition?: string;
  readonly global?: true;
}

type Given<Name extends OperationName> = ParametersOf<Name> & Scope;
/** No other parameters than those of the operation. */
type Known<Name extends OperationName, G> = G & { readonly [P in Exclude<keyof G, keyof Given<Name>>]: never };
type Question<Name extends OperationName, G, S> =
  object extends ParametersOf<Name> ? [given?: Known<Name, G>, sent?: S] : [given: Known<Name, G>, sent?: S];

/** Undefined for a status other than 200 that the request accepts. */
type Answered<Name extends OperationName, G, S> =
  | AnswerOf<HttpApi[Name], G>
  | (S extends { readonly accepts: readonly number[] } ? undefined : never);

export interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

type Place = Pick<Asked, 'protocol' | 'host' | 'hostname' | 'port' | 'path'>;
type Hop = Parameters<typeof redirectOf>[0];

/** The HTTP API of one agent. Errors are `HttpFailure`s; an abort rejects with the reason of the signal. */
export class HttpClient {
  /** For all requests to the agent. The path stands before that of each request. */
  private readonly agent: Asked;

  /** `connectionsMax` are kept open and used again. Without it, each request has a connection of its own. */
  constructor(
    private readonly settings: HttpSettings,
    connectionsMax = 0,
  ) {
    const { isTls, host, port, path } = settings.address;
    const pool = connectionsMax > 0 && poolOf(connectionsMax, isTls);
    this.agent = this.to({ protocol: isTls ? 'https:' : 'http:', host, port, path }, pool);
  }

  /** With what each request has, wherever it goes. */
  private to(place: Place, agent: Asked['agent'] = false): Asked {
    const { address, auth, token, tls } = this.settings;
    return throughProxy({
      ...(address.socketPath === undefined ? place : { socketPath: address.socketPath, path: place.path }),
      ...(place.protocol === 'https:' && tlsOptions(tls)),
      ...(auth !== '' && { auth }),
      headers: token === '' ? {} : { 'X-Consul-Token': token },
      agent,
    });
  }

  /** The value of `-datacenter`; empty for the agent's own. */
  get datacenter(): string {
    return this.settings.datacenter;
  }

  /** The tenant that the flags or the environment name. */
  get tenancy(): Tenancy {
    return tenancyNamed(this.settings.namespace, this.settings.partition);
  }

  /** The same API, for many requests. */
  pooled(connectionsMax: number): HttpClient {
    return new HttpClient(this.settings, connectionsMax);
  }

  get hasToken(): boolean {
    return this.settings.token !== '';
  }

  /** The same API for somebody else; '' is the anonymous token. */
  withToken(token: string): HttpClient {
    return new HttpClient({ ...this.settings, token });
  }

  /** The same API in the namespace `default` of a partition. */
  inPartition(partition: string): HttpClient {
    return new HttpClient({ ...this.settings, partition, namespace: 'default' });
  }

  async request(request: HttpRequest): Promise<HttpResponse> {
    const { silenceMsMax, signal: outer } = request;
    if (silenceMsMax === undefined) return this.exchange(request);
    outer?.throwIfAborted();
    const limit = new AbortController();
    const abort = (): void => limit.abort(outer?.reason);
    const timer = new SystemTimer(silenceMsMax, () => {
      this.closeIdleConnections();
      limit.abort(this.failureOf(request, new Error('i/o timeout')));
    });
    const onReceived = (bytes: number): void => {
      timer.restart();
      request.onReceived?.(bytes);
    };
    outer?.addEventListener('abort', abort);
    return this.exchange({ ...request, signal: limit.signal, onReceived }).finally(() => {
      timer.cancel();
      outer?.removeEventListener('abort', abort);
    });
  }

  /** They lead to the same agent as one that has fallen silent. */
  private closeIdleConnections(): void {
    const { agent: pool } = this.agent;
    if (pool instanceof Agent) for (const socket of Object.values(pool.freeSockets).flat()) socket?.destroy();
  }

  private async exchange(request: HttpRequest): Promise<HttpResponse> {
    const message = await this.stream(request);
    const body = await this.withConnectionError(request, wholeBody(message, request.onReceived));
    const status = message.statusCode ?? 0;
    if (status !== 200 && !request.accepts?.includes(status)) throw unexpectedStatus(status, body.toString());
    return { status, headers: message.headers, body };
  }

  /** The answer of an operation with JSON: `ask('GET /v1/kv/{key}', { key, recurse: true })`. */
  async ask<Name extends OperationName, const G extends Given<Name>, S extends Sent = object>(
    name: Name,
    ...[given, sent]: Question<Name, G, S>
  ): Promise<Answered<Name, G, S>> {
    const { status, body } = await this.request({ ...addressOf(name, given!), ...sent });
    return (status === 200 ? parseJson(body.toString()) : undefined) as Answered<Name, G, S>;
  }

  /** The same for a change whose answer says nothing more than that it was made. */
  async tell<Name extends OperationName>(
    name: Name,
    ...[given, sent]: Question<Name, Given<Name>, Sent>
  ): Promise<void> {
    await this.request({ ...addressOf(name, given!), ...sent });
  }

  /** Resolves with the response when its headers have arrived, whatever its status. */
  stream(request: HttpRequest): Promise<IncomingMessage> {
    return this.withConnectionError(request, this.follow(request));
  }

  /** Follows redirects. A stream cannot be sent again. */
  private async follow(request: HttpRequest): Promise<IncomingMessage> {
    const { address } = this.settings;
    const path = this.pathOf(request);
    let { body } = request;
    let asked: Asked = { ...this.agent, path: `${this.agent.path}${path}` };
    const origin = `${address.isTls ? 'https' : 'http'}://${joinHostPort(address.host, address.port)}`;
    let hop: Hop = { url: origin + address.path + path, method: request.method };
    for (let requests = 1; ; requests++) {
      const response = await send({ ...asked, method: hop.method, signal: request.signal }, body);
      const next = body instanceof Readable ? undefined : redirectOf(hop, response);
      if (!next) return response;
      response.destroy();
      if (requests === REQUESTS_MAX) throw new Error(`stopped after ${REQUESTS_MAX} redirects`);
      if (!next.keepsBody) body = undefined;
      hop = next;
      asked = this.to(urlToHttpOptions(next.url));
    }
  }

  /** Yields the text of a response from {@link stream} as it arrives. */
  async *textOf(request: HttpRequest, message: IncomingMessage): AsyncGenerator<string> {
    try {
      yield* message.setEncoding('utf8') as AsyncIterable<string>;
    } catch (error) {
      throw this.failureOf(request, error as Error);
    }
  }

  private async withConnectionError<T>(request: HttpRequest, work: Promise<T>): Promise<T> {
    try {
      return await work;
    } catch (error) {
      request.signal?.throwIfAborted();
      throw this.failureOf(request, error as Error);
    }
  }

  private failureOf(request: HttpRequest, error: Error): Error {
    const { address } = this.settings;
    const proxy = proxyOf({ ...address, protocol: address.isTls ? 'https:' : 'http:' });
    const host = proxy?.host ?? `${address.host}:${address.port}`;
    const dialled = address.socketPath === undefined ? `tcp ${host}` : `unix ${address.socketPath}`;
    return connectionError(request.method, address.label + address.path + this.pathOf(request), dialled, error);
  }

  private pathOf({ method, path, query }: HttpRequest): string {
    const { datacenter, namespace, partition, isStale, message } = this.settings;
    const all: Address['query'] = {
      ...(datacenter !== '' && { dc: datacenter }),
      ...(namespace !== '' && { ns: namespace }),
      ...(partition !== '' && { partition }),
      ...(message !== '' && method !== 'GET' && { message }),
      ...(isStale && query['consistent'] === undefined && { stale: '' }),
      ...query,
    };
    const parts = Object.entries(all)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([name, value]) =>
        (value === undefined ? [] : [value].flat()).map(
          (one) => `${encodeURIComponent(name)}=${one === true ? '' : encodeURIComponent(String(one))}`,
        ),
      );
    return parts.length === 0 ? path : `${path}?${parts.join('&')}`;
  }
}

const poolOf = (maxSockets: number, isTls: boolean): Agent =>
  new (isTls ? (require('node:https') as typeof import('node:https')) : { Agent }).Agent({
    keepAlive: true,
    maxSockets,
  });

const send = (asked: Asked, body: RequestBody | undefined): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => void sendRequest(asked, body, resolve).on('error', reject));

async function wholeBody(message: IncomingMessage, onReceived: Sent['onReceived']): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of message) {
    chunks.push(chunk as Buffer);
    onReceived?.((chunk as Buffer).length);
  }
  return Buffer.concat(chunks);
}
