import {
  type Client,
  type ClientReadableStream,
  type Metadata,
  type MethodDefinition,
  type ServiceError,
  status,
} from '@grpc/grpc-js';
import { UnsupportedError } from '../errors';
import { type Agents, Attempts, isInterruption } from './agents';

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
  readonly agents: Agents;
  readonly metadata: Metadata;
  /** Each call waits for it, and fails with it. */
  readonly check?: (client: Client, signal?: AbortSignal) => Promise<void>;
}

/** Makes a unary call. It tries each agent once, but repeats a write only if that was certainly not executed. */
export async function answered(
  connection: Connection,
  method: Method,
  request: object,
  { signal }: CallOptions = {},
): Promise<unknown> {
  const { agents } = connection;
  for (let left = agents.count; ;) {
    const client = agents.hasChoice ? await agents.choose(signal) : agents.current;
    try {
      return await attempt(connection, client, method, request, signal);
    } catch (error) {
      if (signal?.aborted || !isInterruption(error)) throw error;
      agents.leave(client);
      const mayBeExecuted = WRITES.test(method.path) && (error as ServiceError).code !== status.UNAVAILABLE;
      if (--left === 0 || mayBeExecuted || agents.closed.aborted) throw error;
    }
  }
}

/** Waits for a lock, for as long as it takes and at whichever agent is available. */
export async function locked(
  connection: Connection,
  method: Method,
  request: { readonly noWait?: boolean },
  options: CallOptions = {},
): Promise<unknown> {
  if (request.noWait) return answered(connection, method, request, options);
  const attempts = new Attempts(connection.agents, options.signal);
  const { signal } = attempts;
  // The caller has a session, so it has reached the cluster before.
  attempts.succeeded();
  try {
    for (; !signal.aborted; await attempts.pause()) {
      const client = await connection.agents.choose(signal);
      try {
        return await attempt(connection, client, method, request, signal);
      } catch (error) {
        attempts.failed(client, error);
      }
    }
    throw signal.reason;
  } finally {
    attempts.end();
  }
}

export async function attempt(
  { metadata, check }: Connection,
  client: Client,
  { path, requestSerialize, responseDeserialize }: Method,
  request: object,
  signal: AbortSignal | undefined,
): Promise<unknown> {
  if (check) await check(client, signal);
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

/** The calls of sessions are missing here, because they are safe to repeat. */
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
