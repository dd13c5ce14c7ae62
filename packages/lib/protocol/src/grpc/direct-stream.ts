/**
 * A short way for the messages of busy streams between agents (decision 0018).
 *
 * grpc-js passes each message through five layers, with promises and a copy in each direction. Here they go from the call to its
 * HTTP/2 stream and back. Connections, metadata, status and cancellation stay with grpc-js, and the call is used as any other.
 *
 * grpc-js has no way to ask for that stream, so this reads private fields. Where they are not found, the call stays as it is.
 */
import type { ClientDuplexStream, ClientReadableStream, ServerDuplexStream, ServerWritableStream } from '@grpc/grpc-js';
import type { Http2Stream, ServerHttp2Stream } from 'node:http2';
import type { Readable, Writable } from 'node:stream';
import { isBrokenInvariant } from '@tribune/platform';
import { MessageFrames, writeFramed } from './message-frames';
import { limitBuffer, ReadAhead } from './read-ahead';
import { toServiceError } from './server';

interface Codec {
  readonly serialize: (message: unknown) => Uint8Array;
  readonly deserialize: (bytes: Buffer) => unknown;
}

interface ServerCall {
  /** Absent behind an interceptor. */
  readonly stream?: ServerHttp2Stream;
  /** An interceptor passes everything on to this. */
  readonly nextCall?: ServerCall;
  readonly handler: Codec;
  readonly maxReceiveMessageSize: number;
  readonly incomingEncoding: string;
}

interface RetryingCall {
  readonly underlyingCalls?: readonly Attempt[];
  getNextBufferIndex(): number;
}

interface Attempt {
  readonly nextMessageToSend: number;
  readonly call: { readonly child?: SubchannelCall };
}

interface SubchannelCall {
  readonly http2Stream: Http2Stream;
  readonly unpushedReadMessages?: readonly unknown[];
  /** Its `readState` is 0 between two messages. */
  readonly decoder: { readonly maxReadMessageLength: number; readonly readState: number };
}

/** Data that arrives with the headers can reach grpc-js first. It then keeps reading, so that no message is torn or overtaken. */
const isAmidMessages = ({ http2Stream: stream, unpushedReadMessages, decoder }: SubchannelCall): boolean =>
  stream.readableDidRead &&
  (decoder.readState !== 0 || unpushedReadMessages?.length !== 0 || stream.readableLength > 0);

/** One end of a call, with what grpc-js would use for its messages. */
interface End<Call> {
  readonly call: Call;
  readonly stream: Http2Stream;
  readonly codec: Codec;
  /** Ends the call with the status for what was thrown. */
  readonly fail: (thrown: unknown) => void;
}

export interface DirectOptions {
  /** Messages come in bursts. Node would send the first one alone, and the others in a second packet. @default false */
  readonly gathers?: boolean;
}

/** For the server's side, before anything is read or written. */
export function serveDirectly<Request, Response>(
  call: ServerDuplexStream<Request, Response> | ServerWritableStream<Request, Response>,
  options: DirectOptions = {},
): void {
  const inner = (call as unknown as { readonly call?: ServerCall }).call;
  if (!inner?.stream || inner.incomingEncoding !== 'identity') return;
  const { stream, handler: codec } = inner;
  const end = { call, stream, codec, fail: (thrown: unknown) => call.emit('error', toServiceError(thrown)) };
  if ('read' in call) readDirectly({ ...end, call }, inner.maxReceiveMessageSize);
  writeDirectly(end, () => stream.headersSent, options);
}

/** Returns the HTTP/2 stream of a call that this process serves. */
export function servedStreamOf(call: object): ServerHttp2Stream | undefined {
  let inner = (call as { readonly call?: ServerCall }).call;
  while (inner?.nextCall) inner = inner.nextCall;
  return inner?.stream;
}

/** A stream of which there can be thousands is full at this size, instead of Node's 64 KiB. */
const LITTLE_BYTES = 16 << 10;

export function bufferLittle(call: object): void {
  const stream = servedStreamOf(call);
  if (stream) limitBuffer(stream, '_writableState', LITTLE_BYTES);
}

/** For the client's side, when the call is made. The server must not compress. */
export function callDirectly<Response>(
  call: ClientReadableStream<Response> | ClientDuplexStream<never, Response>,
  options: DirectOptions = {},
): void {
  const fail = (thrown: unknown): void => {
    const { code, details } = toServiceError(thrown);
    call.call!.cancelWithStatus(code!, details!);
  };
  // From then on grpc-js does not repeat the call on another stream.
  call.once('metadata', () => {
    const retrying = (call.call as { readonly call?: { readonly child?: RetryingCall } } | undefined)?.call?.child;
    const attempt = retrying?.underlyingCalls?.at(-1);
    if (!attempt?.call.child) return;
    const { http2Stream: stream, decoder } = attempt.call.child;
    const end = { call, stream, codec: call as unknown as Codec, fail };
    // Node keeps a stream until it has been read to its end, and the last messages can have paused it again.
    call.once('status', () => stream.removeAllListeners('data').resume());
    if (isAmidMessages(attempt.call.child)) new ReadAhead(call, stream).takeSingly();
    else readDirectly(end, decoder.maxReadMessageLength);
    if ('write' in call)
      writeDirectly({ ...end, call }, () => attempt.nextMessageToSend === retrying!.getNextBufferIndex(), options);
  });
}

/** @param bytesMax of a message; -1 for no limit */
function readDirectly({ call, stream, codec, fail }: End<Readable>, bytesMax: number): void {
  const ahead = new ReadAhead(call, stream, () => frames.heldBytes);
  const frames: MessageFrames = new MessageFrames(bytesMax < 0 ? Infinity : bytesMax, (bytes) => {
    if (call.destroyed) return;
    const message = codec.deserialize(bytes);
    if (call.readableFlowing && call.readableLength === 0) call.emit('data', message);
    // grpc-js resumes it when the call is read again.
    else if (!ahead.push(message, bytes.length)) stream.pause();
  });
  stream.removeAllListeners('data').on('data', (chunk: Buffer) => {
    try {
      frames.add(chunk);
    } catch (thrown) {
      if (isBrokenInvariant(thrown)) throw thrown;
      stream.removeAllListeners('data');
      fail(thrown);
    }
  });
}

/**
 * A stream that has ended drops its messages: grpc-js tells why.
 *
 * @param mayBegin grpc-js holds nothing that a message could overtake
 */
function writeDirectly(
  { call, stream, codec, fail }: End<Writable>,
  mayBegin: () => boolean,
  { gathers }: DirectOptions,
): void {
  let waiting: (() => void) | undefined;
  const goOn = (): void => {
    const done = waiting;
    waiting = undefined;
    done?.();
  };
  stream.on('drain', goOn).on('close', goOn);
  const direct: Writable['_write'] = (message, _encoding, done) => {
    waiting = done;
    if (gathers && stream.writableCorked === 0) gatherUntilNextTick(stream);
    try {
      if (stream.writable && !writeFramed(stream, codec.serialize(message))) return;
    } catch (thrown) {
      fail(thrown);
    }
    goOn();
  };
  const usual = call._write.bind(call);
  call._write = (...given) => (mayBegin() ? (call._write = direct) : usual)(...given);
}

/** The next tick follows all pending promises, and precedes Node's sending, so no message is late. */
function gatherUntilNextTick(stream: Writable): void {
  stream.cork();
  process.nextTick(() => stream.uncork());
}
