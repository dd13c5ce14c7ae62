import { answered, type CallOptions, type Given, type Method, waited } from './call';
import { Connection, type ServiceName } from './connection';
import { held } from './hold';
import { OpenSessions, type HeldKey, type OpenSession } from './open-sessions';
import type { Catalog } from './proto/catalog';
import type { KV, TxnOp } from './proto/kv';
import type { Leases } from './proto/lease';
import type { CreateRequest, Sessions } from './proto/session';
import type { GrpcApiOptions } from './settings';
import { watched } from './watch';

/**
 * Watches, held leases and waits for a lock resume after an interruption, at any of the addresses. Errors are those of
 * `@grpc/grpc-js`; the comments of each API tell what their codes mean.
 */
export interface GrpcApi {
  readonly catalog: Catalog;
  readonly kv: KV;
  readonly leases: Leases;
  readonly sessions: Sessions;
  /** Creates a session, and renews it until it is ended. */
  openSession(request?: Given<CreateRequest>, options?: CallOptions): Promise<OpenSession>;
  /** Ends the connections, streams and renewals. */
  close(): void;
}

/** Tribune's gRPC API, which Consul does not have. It connects with the first call. */
export function connectGrpc(options: GrpcApiOptions = {}): GrpcApi {
  const connection = new Connection(options);
  const api = <Name extends ServiceName>(name: Name): GrpcApi[Name] => {
    const methods = Object.values(connection.methodsOf(name));
    return Object.fromEntries(methods.map((method) => [method.originalName, callOf(connection, method)]));
  };
  const [sessions, open] = [api('sessions'), new OpenSessions(connection)];
  return {
    catalog: api('catalog'),
    kv: reportingReleases(api('kv'), open),
    leases: api('leases'),
    sessions: reportingLocks(sessions, open),
    async openSession(request = {}, callOptions) {
      const sentMs = performance.now();
      return open.add(await sessions.create(request, callOptions), sentMs);
    },
    close: () => connection.agents.close(),
  };
}

/** Returns the method as a function, whose result is a promise or, for a stream, an `AsyncIterable`. */
function callOf(connection: Connection, method: Method): unknown {
  const stream = method.requestStream ? held : watched;
  const unary = method.originalName === 'lock' ? waited : answered;
  const call = method.responseStream ? stream : unary;
  return (request: never, options?: CallOptions) => call(connection, method, request, options);
}

const reportingLocks = (sessions: Sessions, open: OpenSessions): Sessions => ({
  ...sessions,
  async lock(request, options) {
    const response = await sessions.lock(request, options);
    if (response.acquired) open.locked(request);
    return response;
  },
  unlock: (request, options) =>
    open.giveUp(
      (held) => ends({ ...request, verb: 'UNLOCK' }, held),
      () => sessions.unlock(request, options),
      () => false,
      options,
    ),
});

const reportingReleases = (kv: KV, open: OpenSessions): KV => ({
  ...kv,
  put(request, options) {
    const { key, release: session } = request;
    if (!session) return kv.put(request, options);
    return open.giveUp(
      (held) => ends({ verb: 'UNLOCK', key, session }, held),
      () => kv.put(request, options),
      () => false,
      options,
    );
  },
  delete: (request, options) =>
    open.giveUp(
      (held) => ends({ verb: request.prefix ? 'DELETE_TREE' : 'DELETE', key: request.key }, held),
      () => kv.delete(request, options),
      ({ deleted }) => !deleted,
      options,
    ),
  txn: (request, options) =>
    open.giveUp(
      (held) => (request.ops ?? []).some((op) => ends(op, held)),
      () => kv.txn(request, options),
      ({ committed }) => !committed,
      options,
    ),
});

function ends({ verb, key = '', session }: Given<TxnOp>, held: HeldKey): boolean {
  if (verb === 'DELETE_TREE') return held.key.startsWith(key);
  const isDeletion = verb === 'DELETE' || verb === 'DELETE_CAS';
  return key === held.key && (isDeletion || (verb === 'UNLOCK' && session === held.session));
}
