import type { Agent, IncomingMessage, ServerResponse } from 'node:http';
import { foregroundClock, messageOf, type Timer } from '@tribune/platform';
import { announcesBody, endBody, headerText, headerValue, inviteBody } from '@tribune/platform/http';
import { serverError, type HttpError } from '@tribune/platform/http-error';
import { localityText, type Locality } from '@tribune/model';
import { KEY_LIMITS_HEADER, type Sender, type StreamedResponse } from '@tribune/protocol';
import { REVIEWED_BYTES_MAX, type AnswerReview, type KeptAnswer } from './answer-review';
import { askServer, connectionLost, isRepeatable, type Question } from './ask-server';
import { senderHeaders } from './origin';
import { bodyOf, SharedQuestions } from './shared-questions';

export interface RelayedRequest {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The path and query that the server gets. */
  readonly target: string;
  /** The body of the request, if it has been read already. @default it is passed on as it arrives */
  readonly body?: Buffer | undefined;
  /** Gets a short body that the relay has read itself. */
  readonly hasRead?: (body: Buffer) => void;
  /** These are added to the client's headers. Names and values alternate. */
  readonly headers?: readonly string[] | undefined;
  readonly origin: Sender;
  /** The access token; '' for the anonymous one. */
  readonly token: string;
  /** Blocking queries with the same key share one request. @default it has a request of its own */
  readonly sharedKey?: string | undefined;
  /** Servers tell who waits for this, so they must see the clients. @default false */
  readonly hasWatchers?: boolean;
  /** The client is an agent that has asked for the {@link CONDITIONS}. @default false */
  readonly passesConditions?: boolean;
  /** The server has begun to answer. */
  readonly answered: (status: number) => void;
  /** There is no answer of a server. Called at most once, and only while nothing has been sent. */
  readonly failed: (error: HttpError) => void;
  /** Changes the JSON of a successful answer. @default the answer is passed on as it is */
  readonly rewrite?: ((body: string) => string) | undefined;
  /** @default every answer is passed on */
  readonly review?: AnswerReview | undefined;
}

export interface RequestRelayOptions {
  /** Connections to servers. */
  readonly agent: Agent;
  /** Of this agent. */
  readonly datacenter: string;
  readonly locality?: Locality | undefined;
  /** Headers of this agent for all answers: names and values alternate. */
  readonly responseHeaders: readonly string[];
  /** A connection whose client reads nothing of its answer is closed after this time. Milliseconds. */
  readonly stalledMs: number;
}

/** Clients with the same question for a key that have a request each. Further ones share one. */
const COUNTED_MAX = 16;

/** A longer body is passed on while it arrives. Bytes. */
const SHORT_BYTES_MAX = 65_536;

/** A longer answer cannot be rewritten. Bytes. */
const REWRITTEN_BYTES_MAX = 64 << 20;

/** The datacenters that have passed a request on, with commas. */
export const FROM_DATACENTER = 'x-tribune-datacenter';

/** Those other than `own`. */
export const passedBy = ({ headers }: Pick<IncomingMessage, 'headers'>, own: string): readonly string[] =>
  String(headers[FROM_DATACENTER] ?? '')
    .split(',')
    .filter((one) => one !== '' && one !== own);

/** A request can name another datacenter first, which then passes it on to the primary. */
export const DATACENTERS_MAX = 2;

/** With this header, an agent asks a server for the conditions of a prepared query's result, and gets them. */
export const CONDITIONS = 'x-tribune-conditions';

/** They belong to one connection, or are for this agent only. The token has its own header. */
const NOT_PASSED_ON = new Set([
  ...['connection', 'keep-alive', 'proxy-connection', 'te', 'trailer', 'transfer-encoding', 'upgrade', 'expect'],
  ...['origin', 'x-consul-token', 'authorization', 'x-tribune-agent', 'x-tribune-client', FROM_DATACENTER],
  ...[KEY_LIMITS_HEADER, CONDITIONS],
]);

/**
 * Passes requests on to a server, and its answers back, as streams: an upload or a snapshot takes the memory of one chunk here.
 * Blocking queries that are the same share one request, those for keys when there are many. When the client goes, the server stops
 * its work.
 */
export class RequestRelay {
  private readonly shared: SharedQuestions;
  /** How many clients wait for keys with a request of their own, by what they ask. */
  private readonly watchers = new Map<string, number>();

  constructor(private readonly options: RequestRelayOptions) {
    this.shared = new SharedQuestions(options.agent);
  }

  /** Sends an earlier answer to the request's client, without asking a server. */
  repeat(relayed: RelayedRequest, answer: KeptAnswer): void {
    if (!relayed.response.closed) sending(relayed, () => this.giveWhole(relayed, answer));
  }

  pass(relayed: RelayedRequest): void {
    const { request, response, failed } = relayed;
    if (request.headers.expect !== undefined) inviteBody(request, response);
    else if (!relayed.body && hasShortBody(request)) return this.sendWithBody(relayed);
    const question = this.questionOf(relayed);
    const key = question.body ? undefined : relayed.sharedKey;
    if (key === undefined || this.isCounted(key, relayed)) return this.ask(relayed, question);
    const leave = this.shared.join(key, question, {
      answered: (answer) => this.give(relayed, answer),
      unshared: () => this.ask(relayed, question),
      failed,
    });
    response.once('close', leave);
  }

  /** If the client goes before its body is complete, nothing is sent. */
  private sendWithBody(relayed: RelayedRequest): void {
    const chunks: Buffer[] = [];
    relayed.request.on('data', (chunk: Buffer) => chunks.push(chunk));
    relayed.request.once('end', () => {
      const body = Buffer.concat(chunks);
      relayed.hasRead?.(body);
      sending(relayed, () => this.pass({ ...relayed, body }));
    });
  }

  /** Servers tell who watches a key, so they must see the clients. */
  private isCounted(key: string, { hasWatchers, response }: RelayedRequest): boolean {
    const count = this.watchers.get(key) ?? 0;
    if (!hasWatchers || count >= COUNTED_MAX) return false;
    this.watchers.set(key, count + 1);
    response.once('close', () => {
      const left = this.watchers.get(key)! - 1;
      if (left > 0) this.watchers.set(key, left);
      else this.watchers.delete(key);
    });
    return true;
  }

  private questionOf({ request, target, body, headers: added, origin, token, rewrite }: RelayedRequest): Question {
    const { datacenter } = this.options;
    const headers = passedOn(request.rawHeaders, rewrite ? 'accept-encoding' : undefined);
    for (const [name, value] of Object.entries(senderHeaders(origin))) headers.push(name, headerValue(value));
    // The request continues as HTTP/1.1, which requires this header. HAProxy's health checks use HTTP/1.0 without it.
    if (request.headers.host === undefined) headers.push('Host', 'localhost');
    if (added) headers.push(...added);
    if (token !== '') headers.push('X-Consul-Token', headerValue(token));
    if (request.headers['transfer-encoding'] !== undefined) headers.push('Transfer-Encoding', 'chunked');
    headers.push(FROM_DATACENTER, [...passedBy(request, datacenter), datacenter].join());
    return {
      method: request.method ?? 'GET',
      path: pathFor(target, origin.node, this.options.locality),
      headers,
      ...(announcesBody(request) && { body: body ?? request }),
    };
  }

  private ask(relayed: RelayedRequest, question: Question, isRepeated = false): void {
    const { response, failed, rewrite } = relayed;
    const cancel = askServer(this.options.agent, question, {
      answeredWhole: (answer) => this.give(relayed, answer),
      answered: (answer) => {
        if (rewrite) return void this.rewritten(relayed, answer);
        const isShort =
          Number(answer.headers['content-length']) <= (relayed.review ? REVIEWED_BYTES_MAX : SHORT_BYTES_MAX);
        if (isShort && question.method !== 'HEAD') return this.whole(relayed, question, answer, isRepeated);
        relayed.review?.keep(answer);
        sending(relayed, () => this.stream(relayed, answer));
      },
      failed: (error) => (response.closed ? undefined : failed(error)),
    });
    response.once('close', cancel);
  }

  /** Before the client gets anything, a read whose answer is cut off can be repeated. */
  private whole(relayed: RelayedRequest, question: Question, answer: StreamedResponse, isRepeated: boolean): void {
    const chunks: Buffer[] = [];
    answer.on('data', (chunk: Buffer) => chunks.push(chunk));
    answer.on('error', () => undefined);
    answer.once('close', () => {
      if (answer.complete) return this.give(relayed, { head: answer, body: Buffer.concat(chunks) });
      if (relayed.response.closed) return;
      if (isRepeatable(question) && !isRepeated) this.ask(relayed, question, true);
      else relayed.failed(connectionLost(!isRepeatable(question)));
    });
  }

  private async rewritten(relayed: RelayedRequest, answer: StreamedResponse): Promise<void> {
    const body = await bodyOf(answer, REWRITTEN_BYTES_MAX);
    if (body) this.give(relayed, { head: answer, body });
    else if (!relayed.response.closed) relayed.failed(connectionLost(relayed.request.method !== 'GET'));
  }

  /** Sends an answer that has arrived completely. */
  private give(relayed: RelayedRequest, answer: KeptAnswer): void {
    const passOn = (): void => {
      relayed.review?.keep(answer.head, answer.body);
      this.repeat(relayed, answer);
    };
    const replaced = relayed.review?.replace(answer);
    if (replaced) void replaced.then((isReplaced) => isReplaced || passOn());
    else passOn();
  }

  private giveWhole(relayed: RelayedRequest, { head, body }: KeptAnswer): void {
    const { response, answered, rewrite, passesConditions } = relayed;
    const { statusCode = 500 } = head;
    const isRewritten = rewrite !== undefined && statusCode === 200;
    const bytes = isRewritten ? Buffer.from(rewrite(body.toString())) : body;
    answered(statusCode);
    const headers = passedOn(head.rawHeaders, 'content-length', passesConditions ? CONDITIONS : undefined);
    this.writeHead(response, head, [...headers, 'Content-Length', String(bytes.length)]);
    endBody(response, bytes, this.options.stalledMs);
  }

  private stream({ response, answered }: RelayedRequest, answer: StreamedResponse): void {
    answered(answer.statusCode ?? 500);
    this.writeHead(response, answer, passedOn(answer.rawHeaders));
    // What streams sends its headers first.
    if (answer.headers['content-length'] === undefined) response.flushHeaders();
    let stalled: Timer | undefined;
    answer.on('pause', () => (stalled ??= foregroundClock.setTimer(this.options.stalledMs, () => response.destroy())));
    answer.on('resume', () => {
      stalled?.cancel();
      stalled = undefined;
    });
    // Not `pipeline`, which costs a tenth of a small read.
    answer.pipe(response);
    answer.once('close', () => {
      stalled?.cancel();
      if (!answer.complete) response.destroy();
    });
    answer.on('error', () => undefined);
  }

  private writeHead(response: ServerResponse, from: KeptAnswer['head'], headers: readonly string[]): void {
    response.statusMessage = from.statusMessage ?? '';
    response.writeHead(from.statusCode ?? 500, [...headers.map(headerText), ...this.options.responseHeaders]);
  }
}

/** An answer that cannot be sent is an error for its client only: the events of a connection have nobody else who would catch it. */
function sending({ response, failed }: RelayedRequest, send: () => void): void {
  // The client may have got a stored answer meanwhile.
  if (response.headersSent) return;
  try {
    send();
  } catch (error) {
    if (response.headersSent) response.destroy();
    else failed(serverError(messageOf(error)));
  }
}

function hasShortBody({ headers }: IncomingMessage): boolean {
  const length = Number(headers['content-length']);
  return length > 0 && length <= SHORT_BYTES_MAX;
}

/** `?near=_agent` and `?locality=_agent` are about the agent that was asked. */
const pathFor = (url: string, node: string, locality: Locality | undefined): string =>
  url
    .replace(/([?&]near=)_agent(?=&|$)/, (_, name: string) => name + encodeURIComponent(node))
    .replace(
      /([?&]locality=)_agent(?=&|$)/,
      (_, name: string) => name + (locality ? encodeURIComponent(localityText(locality)) : ''),
    );

function passedOn(raw: readonly string[], except?: string, also?: string): string[] {
  const kept: string[] = [];
  for (let place = 0; place < raw.length; place += 2) {
    const name = raw[place]!.toLowerCase();
    if (name === also || (!NOT_PASSED_ON.has(name) && name !== except)) kept.push(raw[place]!, raw[place + 1]!);
  }
  return kept;
}
