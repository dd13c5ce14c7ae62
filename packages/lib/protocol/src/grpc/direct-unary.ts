/**
 * A fast path for the unary calls of the public API (decision 0018).
 *
 * For each call, grpc-js creates a stream object, several queues and statistics, and sends the response in three packets. That takes
 * longer than a read itself. Connections, streaming calls and compressed requests stay with grpc-js.
 */
import { EventEmitter } from 'node:events';
import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import { Metadata, status, type MethodDefinition, type Server, type ServiceError } from '@grpc/grpc-js';
import { systemClock, type Timer } from '@tribune/platform';
import { http2ServersOf } from './http2-sessions';
import { framed, MessageFrames } from './message-frames';
import { RpcError, toServiceError } from './rpc-error';

type Failure = Partial<ServiceError>;

export interface UnaryMethod {
  readonly definition: MethodDefinition<object, object>;
  readonly handle: (call: UnaryCall, respond: (failure: Failure | null, response?: object) => void) => void;
}

const HEADERS = { ':status': 200, 'content-type': 'application/grpc+proto' };
const WITH_TRAILERS = { waitForTrailers: true };
const OK = { 'grpc-status': '0' };
const TIMEOUT = /^(\d{1,8})([HMSmun])$/;
const UNIT_MS: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };

/** Takes the calls of these methods, by path, from a server that has no interceptors. It must be called once the server listens. */
export function serveUnaryDirectly(
  server: Server,
  methods: ReadonlyMap<string, UnaryMethod>,
  messageBytesMax: number,
): void {
  for (const http2 of http2ServersOf(server)) {
    const usual = http2.listeners('stream');
    http2.removeAllListeners('stream').on('stream', (stream, headers, ...rest) => {
      const method = methods.get(headers[':path'] ?? '');
      if (method && isOrdinary(headers))
        new UnaryCall(stream as ServerHttp2Stream, headers, method).receive(messageBytesMax);
      else for (const listener of usual) listener(stream, headers, ...rest);
    });
  }
}

const isOrdinary = (headers: IncomingHttpHeaders): boolean =>
  headers[':method'] === 'POST' &&
  headers['content-type']?.startsWith('application/grpc') === true &&
  (headers['grpc-encoding'] ?? 'identity') === 'identity' &&
  TIMEOUT.test(String(headers['grpc-timeout'] ?? '1H'));

/** It has those members of grpc-js's call that the handlers use. */
class UnaryCall extends EventEmitter {
  readonly metadata: Metadata;
  request: object | undefined;
  cancelled = false;
  private deadline: Timer | undefined;

  constructor(
    private readonly stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    private readonly method: UnaryMethod,
  ) {
    super();
    this.metadata = Metadata.fromHttp2Headers(headers);
    const cancel = (): void => this.cancel();
    stream.on('error', cancel).on('close', cancel);
    const timeout = TIMEOUT.exec(String(headers['grpc-timeout']));
    if (timeout)
      this.deadline = systemClock.setTimer(Number(timeout[1]) * UNIT_MS[timeout[2]!]!, () =>
        this.respond({ code: status.DEADLINE_EXCEEDED, details: 'Deadline exceeded' }),
      );
  }

  getPeer(): string {
    const socket = this.stream.session?.socket;
    const address = socket?.remoteAddress;
    if (!address) return 'unknown';
    return socket.remotePort ? `${address}:${socket.remotePort}` : address;
  }

  receive(bytesMax: number): void {
    const frames = new MessageFrames(bytesMax, (bytes) => {
      if (this.request) throw new RpcError(status.UNIMPLEMENTED, 'a unary call has a second request');
      this.request = this.method.definition.requestDeserialize(bytes);
    });
    this.stream.on('data', (chunk: Buffer) => this.attempt(() => frames.add(chunk)));
    this.stream.on('end', () => this.attempt(() => this.run()));
  }

  private get isOver(): boolean {
    return this.cancelled || this.stream.destroyed || this.stream.closed || this.stream.headersSent;
  }

  private attempt(step: () => void): void {
    try {
      if (!this.isOver) step();
    } catch (thrown) {
      this.fail(toServiceError(thrown));
    }
  }

  private run(): void {
    if (!this.request) throw new RpcError(status.UNIMPLEMENTED, 'a unary call has no request');
    this.method.handle(this, (failure, response) => this.respond(failure, response));
  }

  private respond(failure: Failure | null, response?: object): void {
    this.attempt(() => (failure ? this.fail(failure) : this.send(response!)));
  }

  private send(response: object): void {
    const { stream } = this;
    const frame = framed(this.method.definition.responseSerialize(response));
    stream.respond(HEADERS, WITH_TRAILERS);
    stream.once('wantTrailers', () => stream.sendTrailers(OK)).end(frame);
  }

  private fail({ code = status.UNKNOWN, details = '', metadata }: Failure): void {
    // The buffer replaces unpaired surrogates, which cannot be encoded.
    const trailers = { 'grpc-status': code, 'grpc-message': encodeURI(Buffer.from(details).toString()) };
    if (!this.isOver)
      this.stream.respond({ ...HEADERS, ...trailers, ...metadata?.toHttp2Headers() }, { endStream: true });
    this.cancel();
  }

  private cancel(): void {
    if (this.cancelled) return;
    this.cancelled = true;
    this.deadline?.cancel();
    this.emit('cancelled');
  }
}
