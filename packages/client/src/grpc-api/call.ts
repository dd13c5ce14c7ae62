import { Readable, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import {
  type Client,
  type ClientDuplexStream,
  type Metadata,
  type MethodDefinition,
  type ServiceError,
  status,
} from '@grpc/grpc-js';
import { UnsupportedError } from '../errors';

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

/** What calls have in common. */
export interface Connection {
  readonly client: Client;
  readonly metadata: Metadata;
  /** Each call waits for it, and fails with it. */
  readonly check?: (options?: CallOptions) => Promise<void>;
}

/** The method as a function: with one answer it returns a promise, with a stream an `AsyncIterable`. */
export const callOf = (connection: Connection, method: Method): unknown =>
  method.responseStream
    ? (request: object, options?: CallOptions) => streamed(connection, method, request, options)
    : (request: object, options?: CallOptions) => answered(connection, method, request, options);

async function answered(
  { client, metadata, check }: Connection,
  { path, requestSerialize, responseDeserialize }: Method,
  request: object,
  { signal }: CallOptions = {},
): Promise<unknown> {
  if (check) await check({ signal });
  signal?.throwIfAborted();
  let cancel = (): void => undefined;
  try {
    return await new Promise((resolve, reject) => {
      const done = (error: Error | null, answer?: object): void => (error ? reject(error) : resolve(answer));
      const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, metadata, done);
      cancel = () => call.cancel();
      signal?.addEventListener('abort', cancel);
    });
  } catch (error) {
    throw signal?.aborted ? signal.reason : explained(WRITES.test(path) ? ofWrite(error as ServiceError) : error);
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
}

const WRITES = /\/(?:Put|Delete|Txn|Register|Deregister|Release)$/;
/** These texts of `@grpc/grpc-js` say that a request was not sent. */
const NEVER_SENT = /^(?:No connection established|Name resolution failed)/;
/** Agents add this trailer to their own errors. */
const AGENT_TRAILER = 'tribune-answered';

/** `UNAVAILABLE` promises that a write was not executed, but `@grpc/grpc-js` also says it when the connection breaks later. */
function ofWrite(error: ServiceError): ServiceError {
  if (error.code !== status.UNAVAILABLE || error.metadata.get(AGENT_TRAILER).length > 0) return error;
  if (NEVER_SENT.test(error.details)) return error;
  const details = `the write may or may not have been executed: ${error.details}`;
  return Object.assign(error, { code: status.UNKNOWN, details, message: `${status.UNKNOWN} UNKNOWN: ${details}` });
}

async function* streamed(
  { client, metadata, check }: Connection,
  { path, requestSerialize, responseDeserialize, requestStream }: Method,
  request: object,
  { signal }: CallOptions = {},
): AsyncGenerator<unknown, void, undefined> {
  await check?.({ signal }).catch((error: unknown) => {
    if (!signal?.aborted) throw error;
  });
  if (signal?.aborted) return;
  const call = requestStream
    ? sending(request, client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata))
    : client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, request, metadata);
  const cancel = (): void => call.cancel();
  signal?.addEventListener('abort', cancel);
  try {
    yield* call;
  } catch (error) {
    if (!signal?.aborted) throw explained(error);
  } finally {
    signal?.removeEventListener('abort', cancel);
    cancel();
  }
}

function sending(requests: object, call: ClientDuplexStream<object, object>): ClientDuplexStream<object, object> {
  // An error of the requests ends the call, whose reader gets it.
  pipeline(Readable.from(requests as AsyncIterable<object>), call as Writable).catch(() => undefined);
  return call;
}

const explained = (error: unknown): unknown =>
  (error as ServiceError).code === status.UNIMPLEMENTED ? new UnsupportedError('this gRPC API') : error;
