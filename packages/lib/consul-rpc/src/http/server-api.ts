import { Agent, type IncomingMessage } from 'node:http';
import type { Duplex, Readable } from 'node:stream';
import { parseJson, type ApiPathParts } from '@tribune/http-api';
import { connectionPair, sendRequest, type RequestBody } from '@tribune/platform/http';
import { keyLimitHeaders } from '@tribune/protocol';
import { LARGEST_SIZES } from '@tribune/model';
import type { ConsulAgent } from '../consul-agent';
import { encodeBody } from './request-body';

/** Consul's agents have applied their own size limits. */
const KEY_LIMITS = keyLimitHeaders({ ...LARGEST_SIZES, allowsAnyKey: false, allowsUnprintable: false });

/** A request to the HTTP API of this server. */
export interface Question {
  readonly method?: 'GET' | 'PUT' | 'POST' | 'DELETE';
  /** Below `/v1`; the parts are encoded. */
  readonly path: ApiPathParts;
  /** Absent and empty parameters are left out; `true` stands for one without a value. */
  readonly query?: Parameters;
  /** Bytes are sent as they are, everything else as JSON. */
  readonly body?: unknown;
  /** Whether 404 is an error. @default it means that there is nothing */
  readonly mustExist?: boolean;
  /** Replaces the text of that error, for agents that recognize it by its wording. */
  readonly notFound?: string;
  /** With this status, a JSON object is a result and no error. @default 409, as for a transaction that has failed */
  readonly resultStatus?: number;
}
export type Parameters = Readonly<Record<string, string | number | boolean | bigint | readonly string[] | undefined>>;

/** On whose behalf something is asked. */
export interface Asker {
  readonly agent: ConsulAgent;
  /** The secret of an access token; '' for the anonymous one. */
  readonly token: string;
  readonly signal: AbortSignal;
}

export interface ApiAnswer {
  readonly status: number;
  readonly headers: IncomingMessage['headers'];
  /** Of the body; `null` if there is none. */
  readonly json: unknown;
}

/** Agents know these words: they ask another server. */
export const NO_LEADER = 'No cluster leader';

/** The text of an error answer, as Consul's own servers give it. */
export class RefusedCall extends Error {
  override readonly name = 'RefusedCall';

  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

type Connected = (error: Error | null, connection: Duplex) => void;

class InnerConnections extends Agent {
  constructor(private readonly accept: (connection: Duplex) => void) {
    super({ keepAlive: true, maxFreeSockets: 16 });
  }

  override createConnection(_options: object, connected?: Connected): undefined {
    const [here, there] = connectionPair();
    try {
      this.accept(there);
    } catch {
      // The server has just started. Without a connection: Node would wait for ever for an answer on one that is closed.
      return void connected!(new Error(NO_LEADER), undefined as never);
    }
    connected!(null, here);
  }
}

/** Asks the HTTP API of this server, over connections inside the process: what holds for its clients, holds for Consul's agents. */
export class ServerApi {
  private readonly connections: Agent;

  /** `accept` serves a connection on which another agent passes requests on. `checkToken` throws for a token that agents cannot use. */
  constructor(
    accept: (connection: Duplex) => void,
    private readonly checkToken: (secret: string) => void,
  ) {
    this.connections = new InnerConnections(accept);
  }

  /** Throws a {@link RefusedCall} for errors. */
  async ask(question: Question, asker: Asker): Promise<ApiAnswer> {
    const { body, resultStatus = 409 } = question;
    const bytes = body === undefined || Buffer.isBuffer(body) ? body : encodeBody(body);
    const answer = await this.send(question, asker, bytes);
    const { statusCode: status = 0, headers } = answer;
    const text = await textOf(answer);
    if (status === 404 && !question.mustExist) return { status, headers, json: null };
    if (status === 404) throw new RefusedCall(status, question.notFound ?? text);
    if (isError(status) && !(status === resultStatus && text.startsWith('{'))) throw new RefusedCall(status, text);
    return { status, headers, json: text === '' ? null : parsed(text) };
  }

  /** The same for files, which are sent and received as streams. */
  async open(question: Question, asker: Asker, upload?: Readable): Promise<IncomingMessage> {
    const answer = await this.send(question, asker, upload);
    if (isError(answer.statusCode!)) throw new RefusedCall(answer.statusCode!, await textOf(answer));
    return answer;
  }

  close(): void {
    this.connections.destroy();
  }

  private send(
    { method = 'GET', path, query = {} }: Question,
    { agent, token, signal }: Asker,
    body: RequestBody | undefined,
  ): Promise<IncomingMessage> {
    this.checkToken(token);
    const target = `/v1/${path.map(encodeURIComponent).join('/')}${queryText(query)}`;
    const headers = {
      ...(method === 'PUT' && KEY_LIMITS),
      'x-tribune-agent': agent.node,
      'x-tribune-client': agent.address,
      ...(token !== '' && { 'x-consul-token': token }),
    };
    const options = { agent: this.connections, method, path: target, headers, host: 'localhost', signal };
    // The server is stopping: a read can be asked again, and what has become of a write is not known.
    const lost = new Error(method === 'GET' ? NO_LEADER : 'EOF');
    return new Promise((resolve, reject) =>
      sendRequest(options, body, resolve).once('error', (error) => reject(error.message === NO_LEADER ? error : lost)),
    );
  }
}

const isError = (status: number): boolean => status >= 400;

async function textOf(answer: IncomingMessage): Promise<string> {
  const pieces: Buffer[] = [];
  for await (const piece of answer as AsyncIterable<Buffer>) pieces.push(piece);
  return Buffer.concat(pieces).toString();
}

function queryText(parameters: Parameters): string {
  const parts = Object.entries(parameters).flatMap(([name, given]) => {
    if (given === undefined || given === false || given === '') return [];
    if (given === true) return [name];
    const values = Array.isArray(given) ? (given as readonly string[]) : [String(given)];
    return values.map((value) => `${name}=${encodeURIComponent(value)}`);
  });
  return parts.length === 0 ? '' : `?${parts.join('&')}`;
}

/** Where a number could have lost digits. */
const LONG_NUMBER = /[:[,]\s*-?[0-9]{16}/;

const parsed = (text: string): unknown => (LONG_NUMBER.test(text) ? parseJson(text) : JSON.parse(text));
