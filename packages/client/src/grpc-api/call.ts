import {
  type Client,
  type ClientReadableStream,
  type Metadata,
  type MethodDefinition,
  type ServiceError,
  status,
} from '@grpc/grpc-js';
import { UnsupportedError } from '../errors';
import { TIMER_MS_MAX } from '../transport/deadline';
import { resumed } from '../transport/follow';
import { isInterruption } from './agents';
import { Attempts } from './attempts';
import type { Connection } from './connection';

export interface CallOptions {
  /** Cancels the call. A stream then ends without an error. */
  readonly signal?: AbortSignal;
}

/** A message of which parts are left out: these have their defaults. */
export type Given<T> = T extends string | number | boolean | Uint8Array | null
  ? T
  : T extends readonly (infer E)[]
    ? readonly Given<E>[]
    : { readonly [K in keyof T]?: Given<T[K]> };

export type Method = MethodDefinition<object, object>;

/** One attempt at a unary call. */
export interface Attempt {
  readonly method: Method;
  readonly request: object;
  readonly metadata: Metadata;
  readonly signal: AbortSignal | undefined;
  readonly limitMs: number;
}

/** Makes a unary call. It tries each agent once, but repeats a write only if that was certainly not executed. */
export async function answered(
  connection: Connection,
  method: Method,
  request: object,
  { signal }: CallOptions = {},
): Promise<unknown> {
  const { agents } = connection;
  for (let left = agents.count; ;)
    try {
      return await askOnce(connection, { method, request, signal, limitMs: connection.limitMsFor(signal) });
    } catch (error) {
      if (signal?.aborted || !isInterruption(error)) throw error;
      const mayBeExecuted = WRITES.test(method.path) && (error as ServiceError).code !== status.UNAVAILABLE;
      if (--left === 0 || mayBeExecuted || agents.closed.aborted) throw error;
    }
}

/** Waits for a lock, for as long as it takes and at whichever agent is available. */
export async function waited(
  connection: Connection,
  method: Method,
  request: { readonly noWait?: boolean },
  options: CallOptions = {},
): Promise<unknown> {
  if (request.noWait) return answered(connection, method, request, options);
  const attempts = new Attempts(connection, options.signal);
  const { signal } = attempts;
  // The caller has a session, so it has reached the cluster before.
  attempts.persist();
  const wait = async function* (): AsyncGenerator<unknown> {
    yield await askOnce(connection, { method, request, signal, limitMs: Infinity });
  };
  try {
    for await (const response of resumed(wait, attempts)) return response;
    throw signal.reason;
  } finally {
    attempts.end();
  }
}

const askOnce = (connection: Connection, given: Omit<Attempt, 'metadata'>): Promise<unknown> =>
  connection.agents.ask((client) => attempt(client, { ...given, metadata: connection.metadataFor() }), given.signal);

export async function attempt(
  client: Client,
  { method, request, metadata, signal, limitMs }: Attempt,
): Promise<unknown> {
  const { path, requestSerialize: encode, responseDeserialize: decode } = method;
  const options = { deadline: limitMs > TIMER_MS_MAX ? Infinity : Date.now() + Math.ceil(limitMs) };
  signal?.throwIfAborted();
  let cancel = (): void => undefined;
  try {
    return await new Promise((resolve, reject) => {
      const done = (error: Error | null, answer?: object): void => (error ? reject(error) : resolve(answer));
      const call = client.makeUnaryRequest(path, encode, decode, request, metadata, options, done);
      cancel = () => call.cancel();
      signal?.addEventListener('abort', cancel);
    });
  } catch (error) {
    throw signal?.aborted ? signal.reason : explained(WRITES.test(path) ? ofWrite(error as ServiceError) : error);
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
}

/** The calls of sessions are missing here, because they are safe to repeat. */
const WRITES = /\/(?:Put|Delete|Txn|Register|Deregister|Release|Suspend)$/;
/** These texts of `@grpc/grpc-js` say that a request was not sent. */
const NEVER_SENT = /^(?:No connection established|Name resolution failed)/;
/** Agents add this trailer to their own errors. */
const AGENT_TRAILER = 'tribune-answered';

export const isFromAgent = ({ metadata }: ServiceError): boolean => metadata.get(AGENT_TRAILER).length > 0;
export const wasNeverSent = ({ code, details }: ServiceError): boolean =>
  code === status.UNAVAILABLE && NEVER_SENT.test(details);

/** `UNAVAILABLE` promises that a write was not executed, but `@grpc/grpc-js` also says it when the connection breaks later. */
function ofWrite(error: ServiceError): ServiceError {
  if (error.code !== status.UNAVAILABLE || isFromAgent(error) || wasNeverSent(error)) return error;
  const details = `the write may or may not have been executed: ${error.details}`;
  return Object.assign(error, { code: status.UNKNOWN, details, message: `${status.UNKNOWN} UNKNOWN: ${details}` });
}

/** Reads a stream, and cancels it when the signal aborts or the reader leaves. */
export async function* messagesOf<Message>(
  call: ClientReadableStream<object>,
  signal: AbortSignal,
): AsyncGenerator<Message> {
  const cancel = (): void => call.cancel();
  call.on('error', () => undefined);
  signal.addEventListener('abort', cancel);
  try {
    signal.throwIfAborted();
    yield* call;
  } catch (error) {
    throw explained(error);
  } finally {
    signal.removeEventListener('abort', cancel);
    cancel();
  }
}

const explained = (error: unknown): unknown =>
  (error as ServiceError).code === status.UNIMPLEMENTED ? new UnsupportedError('this gRPC API') : error;
