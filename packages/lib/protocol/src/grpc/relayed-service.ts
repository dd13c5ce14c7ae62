import type { Readable, Writable } from 'node:stream';
import {
  Metadata,
  status,
  type Client,
  type ClientDuplexStream,
  type ClientReadableStream,
  type MethodDefinition,
  type sendUnaryData,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type ServerWritableStream,
  type ServiceError,
  type UntypedServiceImplementation,
} from '@grpc/grpc-js';
import { unknownOutcome } from '../api/api-error';
import type { Sender } from '../api/origin';
import { apiErrorToStatus, relayedTrailers } from './api-status';
import { senderOf, withSender, withTenant, type CallSender } from './call-sender';
import { serveDirectly, servedStreamOf } from './direct-stream';
import { rawDefinition, type ServiceName } from './load-service';
import { tokenOf, withToken } from './permission';
import { limitBuffer } from './read-ahead';
import type { GrpcServer } from './server';
import { awaitReader, type SlowReader } from './slow-readers';

export interface RelayOptions {
  /** For the next call. A thrown error is the answer. */
  readonly client: () => Client;
  /** The other process believes it. @default what the caller says, or its address */
  readonly sender?: (call: CallSender) => Sender;
  /** Calls wait while nobody can be reached. @default they fail */
  readonly isPatient?: boolean;
  /** Open streams. */
  readonly streams?: { count: number };
  /** Is offered each stream in both directions, and returns whether it has taken it. @default all go to `client` */
  readonly take?: (stream: OfferedStream) => boolean;
  /** Is called with the address of a server that has ended a stream because it has too many. */
  readonly overloaded?: (address: string) => void;
}

/** A call whose messages are bytes. */
export interface OfferedStream {
  readonly path: string;
  readonly call: ServerDuplexStream<Buffer, Buffer>;
  readonly token: string;
  readonly sender: Sender;
  /** Opens the same call at the other process, for a taker that passes the messages on itself. */
  readonly forward: () => ClientDuplexStream<Buffer, Buffer>;
}

const WINDOW_BYTES = 64 << 10;

type Method = MethodDefinition<Buffer, Buffer>;
type ServerStream = ServerWritableStream<Buffer, Buffer> | ServerDuplexStream<Buffer, Buffer>;

/**
 * Has another process answer the calls of a service: requests, answers, streams, ends, tokens and tenants. Messages are passed on as bytes: what
 * they contain costs this process nothing.
 */
export function addRelay(server: GrpcServer, name: ServiceName, options: RelayOptions): void {
  const methods = Object.entries(rawDefinition(name)).map(([method, definition]) => [
    method,
    definition.responseStream ? streamRelay(definition as Method, options) : unaryRelay(definition as Method, options),
  ]);
  server.add(name, Object.fromEntries(methods) as UntypedServiceImplementation, { isRaw: true });
}

/** A login or logout is a write, which a server may have executed before its connection broke. */
const detailsOf = (path: string, { details }: ServiceError): string =>
  /\/Log(in|out)$/.test(path) && /^(Connection dropped|read ECONNRESET)/.test(details)
    ? unknownOutcome(details)
    : details;

const unaryRelay =
  ({ path, requestSerialize: asIs }: Method, options: RelayOptions) =>
  (call: ServerUnaryCall<Buffer, Buffer>, answer: sendUnaryData<Buffer>): void => {
    const finished = (error: ServiceError | null, value?: Buffer): void =>
      error
        ? answer({ code: error.code, details: detailsOf(path, error), metadata: relayedTrailers(error) })
        : answer(null, value);
    try {
      const asked = options
        .client()
        .makeUnaryRequest(path, asIs, (bytes) => bytes, call.request, metadataOf(call, options), finished);
      call.on('cancelled', () => asked.cancel());
    } catch (thrown) {
      answer(apiErrorToStatus(thrown));
    }
  };

const streamRelay =
  (method: Method, options: RelayOptions) =>
  (call: ServerStream): void => {
    const { requestStream } = method;
    try {
      if (requestStream && isTaken(method, call as OfferedStream['call'], options)) return;
      const asked = forwarded(method, call, options);
      const { streams } = options;
      if (streams) {
        streams.count++;
        asked.once('status', () => streams.count--);
      }
      join(call, asked, requestStream);
    } catch (thrown) {
      call.emit('error', apiErrorToStatus(thrown));
    }
  };

function forwarded(method: Method, call: ServerStream, options: RelayOptions): ClientReadableStream<Buffer> {
  const { path, requestSerialize: asIs, requestStream } = method;
  const client = options.client();
  const metadata = metadataOf(call, options);
  const asked = requestStream
    ? client.makeBidiStreamRequest(path, asIs, (bytes) => bytes, metadata)
    : client.makeServerStreamRequest(
        path,
        asIs,
        (bytes) => bytes,
        (call as ServerWritableStream<Buffer, Buffer>).request,
        metadata,
      );
  asked.once('status', ({ code }) => code === status.RESOURCE_EXHAUSTED && options.overloaded?.(asked.getPeer()));
  return asked;
}

function isTaken(method: Method, call: OfferedStream['call'], options: RelayOptions): boolean {
  const { take, sender = asSaid, streams } = options;
  const forward = (() => forwarded(method, call, options)) as OfferedStream['forward'];
  if (!take?.({ path: method.path, call, token: tokenOf(call), sender: sender(senderOf(call)), forward })) return false;
  serveDirectly(call);
  if (streams) {
    streams.count++;
    call.once('close', () => streams.count--);
  }
  return true;
}

function join(call: ServerStream, asked: ClientReadableStream<Buffer>, hasRequests: boolean): void {
  asked.on('metadata', () => call.sendMetadata(new Metadata()));
  asked.on('error', ({ code, details }: ServiceError) => call.emit('error', { code, details }));
  // Both carry objects, which Node's types of pipes do not know.
  pipeSingly(asked, call as unknown as Writable);
  if (hasRequests) pipeSingly(call as ServerDuplexStream<Buffer, Buffer>, asked as unknown as Writable);
  for (const event of ['cancelled', 'close'] as const) call.on(event, () => asked.cancel());
  countWhileFull(call, asked);
}

/** Each side would otherwise hold 16 messages of any size. grpc-js reads and sends them one at a time anyway. */
function pipeSingly(from: Readable, to: Writable): void {
  limitBuffer(from, '_readableState', 1);
  limitBuffer(to, '_writableState', 1);
  from.pipe(to);
}

/** Besides the message that is being sent, the relay holds the next one, and as much as HTTP/2 lets the other process send. */
function countWhileFull(call: ServerStream, asked: Readable): void {
  const stream = servedStreamOf(call);
  const reader: SlowReader = {
    stream,
    countUnread: (count) => count(2 * (stream?.writableLength ?? 0) + WINDOW_BYTES),
  };
  let forget: (() => void) | undefined;
  asked.on('pause', () => {
    if (call.writableNeedDrain) forget = awaitReader(reader);
  });
  for (const event of ['drain', 'finish', 'close']) call.on(event, () => forget?.());
}

function metadataOf(
  call: Parameters<typeof senderOf>[0],
  { sender = asSaid, isPatient = false }: RelayOptions,
): Metadata {
  const metadata = new Metadata({ waitForReady: isPatient });
  const from = senderOf(call);
  return withTenant(withSender(withToken(metadata, tokenOf(call)), sender(from)), from.tenant);
}

const asSaid = ({ address, relayed = { node: '', address } }: CallSender): Sender => relayed;
