import type * as Dgram from 'node:dgram';
import type * as Http from 'node:http';
import type * as Grpc from '@grpc/grpc-js';
import { joinHostPort } from '@tribune/platform';
import type * as Protocol from '@tribune/protocol';
import * as dns from 'dns-packet';
import type { SimProcess } from '../machine/process';
import type { Agent } from './deployment';
import { NAMESPACE } from './settings';

/** No request of the workloads may take this long while its agent runs, so giving up hides no result. */
const TIMEOUT_MS = 60_000;
const DNS_TIMEOUT_MS = 5_000;

export interface Request {
  readonly method?: string;
  /** What follows `/v1`. */
  readonly path: string;
  /** The path is the whole one, such as `/readyz`. @default false */
  readonly isOutsideApi?: boolean;
  /** @default that of the HTTP API */
  readonly port?: number;
  readonly token: string;
  readonly headers?: Http.OutgoingHttpHeaders;
  /** An object is sent as JSON, unless it is a `Buffer`. */
  readonly body?: string | object;
  /** Of the response. @default 'utf8' */
  readonly encoding?: BufferEncoding;
  /** Gets the body of a successful response as it arrives. Such a request has no time limit. */
  readonly received?: (text: string) => void;
  readonly signal?: AbortSignal;
}

export interface Response {
  /** It is 0 if no complete response has arrived. */
  readonly status: number;
  readonly text: string;
  /** `X-Consul-Index`. */
  readonly index?: number;
  /** `X-Consul-KnownLeader`. */
  readonly knowsLeader?: boolean;
  readonly headers?: Http.IncomingHttpHeaders;
}

export interface Call {
  readonly service: Parameters<typeof Protocol.openClient>[0];
  readonly method: string;
  readonly token: string;
  readonly request?: object;
}

/** gRPC's status code, and the response if that is 0. */
export interface CallResult<T> {
  readonly code: number;
  readonly text: string;
  readonly response?: T;
}

export type Stream<T> = Grpc.ClientDuplexStream<object, T>;
type Stub = Grpc.Client & Record<string, (...args: unknown[]) => Stream<unknown>>;

/** The applications' side of HTTP, gRPC and DNS. As if they ran beside their agent, their calls end when it does. */
export class Clients {
  private readonly stubs = new WeakMap<AbortSignal, Map<string, Stub>>();

  constructor(
    private readonly own: Pick<SimProcess, 'require' | 'after'>,
    private readonly namespace = NAMESPACE,
  ) {}

  http(agent: Agent, request: Request): Promise<Response> {
    const { method = 'GET', path, token, body, received, signal } = request;
    const target = {
      host: agent.apiAddress ?? agent.address,
      port: request.port ?? agent.ports.http,
      method,
      path: request.isOutsideApi ? path : `/v1${path}`,
    };
    const sent = this.own
      .require<typeof Http>('node:http')
      .request({ ...target, agent: false, headers: { 'X-Consul-Token': token, ...request.headers } });
    return this.guarded<Response>(
      agent,
      () => sent.destroy(),
      received ? undefined : TIMEOUT_MS,
      signal,
      (resolve) => {
        sent.on('error', ({ message }) => resolve({ status: 0, text: message }));
        sent.on('response', (response) => void responseOf(response, request).then(resolve));
        // Node would send the body of a DELETE without a length.
        if (method === 'DELETE' && body) sent.setHeader('Transfer-Encoding', 'chunked');
        sent.end(typeof body === 'object' && !Buffer.isBuffer(body) ? JSON.stringify(body) : body);
      },
    );
  }

  call<T>(agent: Agent, { service, method, token, request }: Call): Promise<CallResult<T>> {
    let call: Stream<unknown>;
    return this.guarded(
      agent,
      () => call.cancel(),
      TIMEOUT_MS,
      undefined,
      (resolve) => {
        const answered = (error: Grpc.ServiceError | null, response: T): void =>
          resolve({ code: error?.code ?? 0, text: error?.details ?? '', response });
        call = this.stub(agent, service)[method]!(request, this.metadata(token), answered);
      },
    );
  }

  /** Opens a stream, which is bidirectional if the call has no request. Returns its status. */
  stream<T>(agent: Agent, call: Call, signal: AbortSignal, use: (stream: Stream<T>) => void): Promise<CallResult<T>> {
    const args = [...(call.request ? [call.request] : []), this.metadata(call.token)];
    const stream = this.stub(agent, call.service)[call.method]!(...args) as Stream<T>;
    return this.guarded(
      agent,
      () => stream.cancel(),
      undefined,
      signal,
      (resolve) => {
        stream.on('error', () => undefined).on('status', ({ code, details }) => resolve({ code, text: details }));
        use(stream);
      },
    );
  }

  /** Asks for A records over UDP. The code is `TIMEOUT` if no response comes. */
  async resolve(agent: Agent, name: string): Promise<{ readonly code: string; readonly addresses: readonly string[] }> {
    const { code, records } = await this.lookUp(agent, { type: 'A', name });
    return { code, addresses: records.flatMap((record) => (record.type === 'A' ? [record.data] : [])) };
  }

  /** The same for any question. Only with EDNS does a response have more than three instances. */
  lookUp(
    agent: Agent,
    question: dns.Question,
    hasEdns = false,
  ): Promise<{ readonly code: string; readonly records: readonly dns.Answer[] }> {
    const additionals = hasEdns ? [{ type: 'OPT', name: '.', udpPayloadSize: 4_096 } as dns.Answer] : [];
    const socket = this.own.require<typeof Dgram>('node:dgram').createSocket('udp4');
    return this.guarded(
      agent.gateway ?? agent,
      () => socket.close(),
      DNS_TIMEOUT_MS,
      undefined,
      (resolve) => {
        socket.on('close', () => resolve({ code: 'TIMEOUT', records: [] }));
        socket.on('message', (packet) => {
          const { rcode = '', answers = [] }: dns.Packet & { readonly rcode?: string } = dns.decode(packet);
          resolve({ code: rcode, records: answers });
          socket.close();
        });
        socket.send(
          dns.encode({ id: 1, questions: [question], additionals }),
          agent.ports.dns,
          (agent.gateway ?? agent).address,
        );
      },
    );
  }

  /** Closes the gRPC connections to an agent. */
  disconnect({ exited }: Agent): void {
    for (const stub of this.stubs.get(exited)?.values() ?? []) stub.close();
    this.stubs.delete(exited);
  }

  /** Cancels a call when its time is up, its signal aborts, or its agent ends. */
  private async guarded<T>(
    agent: Agent,
    cancel: () => void,
    timeoutMs: number | undefined,
    signal: AbortSignal | undefined,
    begin: (resolve: (result: T) => void) => void,
  ): Promise<T> {
    const result = new Promise<T>(begin);
    const signals = signal ? [agent.exited, signal] : [agent.exited];
    const delayMs = signals.some(({ aborted }) => aborted) ? 0 : timeoutMs;
    const timer = delayMs === undefined ? undefined : this.own.after(delayMs, cancel);
    for (const one of signals) one.addEventListener('abort', cancel);
    try {
      return await result;
    } finally {
      timer?.cancel();
      for (const one of signals) one.removeEventListener('abort', cancel);
    }
  }

  private stub({ exited, address, apiAddress = address, ports }: Agent, service: Call['service']): Stub {
    const stubs = this.stubs.get(exited) ?? new Map<string, Stub>();
    this.stubs.set(exited, stubs);
    if (!stubs.has(service)) {
      const { openClient } = this.own.require<typeof Protocol>(require.resolve('@tribune/protocol'));
      stubs.set(
        service,
        openClient<Stub>(service, { address: joinHostPort(apiAddress, ports.grpc), security: 'plain' }),
      );
    }
    return stubs.get(service)!;
  }

  private metadata(token: string): Grpc.Metadata {
    const { Metadata } = this.own.require<typeof Grpc>(require.resolve('@grpc/grpc-js'));
    const metadata = new Metadata();
    metadata.set('x-consul-token', token);
    metadata.set('x-consul-namespace', this.namespace);
    return metadata;
  }
}

function responseOf(response: Http.IncomingMessage, { received, encoding = 'utf8' }: Request): Promise<Response> {
  const { statusCode = 0, headers } = response;
  const index = headers['x-consul-index'] === undefined ? undefined : Number(headers['x-consul-index']);
  const knowsLeader =
    headers['x-consul-knownleader'] === undefined ? undefined : headers['x-consul-knownleader'] === 'true';
  let text = '';
  response
    .setEncoding(encoding)
    .on('data', (part: string) => (received && statusCode === 200 ? received(part) : (text += part)));
  return new Promise((resolve) => {
    response.on('error', () => undefined);
    response.on('close', () =>
      resolve({ status: response.complete ? statusCode : 0, text, index, knowsLeader, headers }),
    );
  });
}
