import { ApiError } from '../api/api-error';
import { isLocalFailure, wasNeverSent } from '../grpc/api-status';
import type { ChannelSettings } from '../grpc/channel';
import { RpcError } from '../grpc/server';
import type { Connection } from './connection';
import { isExhausted } from './method';
import type { Failure } from './retry-rule';
import type { LinkCall, ServerLink } from './server-link';

/** A server gets this long to accept a connection: if there is another one, and if there is none. */
const CONNECT_MS = 3_000;
const ONLY_CONNECT_MS = 10_000;
/** An older read is not retried, because each attempt has a full timeout and its caller may have a stored answer. */
const RETRY_WINDOW_MS = 1_000;

class NotConnected extends ApiError {}

/** Sends the calls and watches of the public gRPC API over a link. */
export class ForwardedCalls {
  /** These can have a watch or a call that waits for a lock. */
  private readonly used = new Set<Connection>();

  constructor(
    private readonly link: ServerLink,
    private readonly closeLink: () => void,
  ) {
    link.onAbandon((address) => this.endCalls((connection) => connection.address === address));
  }

  /** Returns an API whose every call runs on the client that `connect` makes for the current server. */
  apiOf<Api extends object>(connect: (settings: ChannelSettings) => Api): Api {
    const methodOf =
      (name: string) =>
      (...args: unknown[]): unknown => {
        const run = ({ settings }: Connection): unknown =>
          (connect(settings)[name as keyof Api] as (...given: unknown[]) => unknown)(...args);
        this.link.ways.call.count++;
        return name.startsWith('watch') ? this.watch(run) : this.call(run);
      };
    // The API is no promise.
    return new Proxy({} as Api, { get: (_, name) => (name === 'then' ? undefined : methodOf(String(name))) });
  }

  close(): void {
    this.closeLink();
    this.endCalls(() => true);
  }

  private async call<Response>(run: (connection: Connection) => Response): Promise<Response> {
    const { link } = this;
    const endMs = link.clock.monotonicMs() + RETRY_WINDOW_MS;
    const call: LinkCall<Response> = {
      lane: 'calls',
      holdMs: 0,
      // A write whose connection breaks has the code UNKNOWN.
      isRepeatable: (thrown) => (thrown as ApiError).code === 'UNAVAILABLE' && link.clock.monotonicMs() <= endMs,
      send: async (connection) => {
        this.remember(connection);
        if (connection.isReady || (await connection.connect(link.hasAlternative ? CONNECT_MS : ONLY_CONNECT_MS)))
          return run(connection);
        throw new NotConnected({ code: 'UNAVAILABLE' }, `no connection was established to ${connection.address}`);
      },
      failureOf,
    };
    try {
      return await link.call(call);
    } catch (thrown) {
      throw thrown instanceof RpcError && link.address === undefined
        ? new ApiError({ code: 'UNAVAILABLE' }, thrown.message)
        : thrown;
    }
  }

  private async *watch(run: (connection: Connection) => unknown): AsyncGenerator {
    const { link } = this;
    const connection = await this.call((found) => {
      link.hold(found);
      return found;
    });
    try {
      yield* run(connection) as AsyncIterable<unknown>;
    } catch (thrown) {
      if (failureOf(thrown, connection) !== 'refused') link.failed(connection);
      throw thrown;
    } finally {
      link.release(connection);
    }
  }

  private remember(connection: Connection): void {
    for (const one of this.used) if (one.holds === 0) this.used.delete(one);
    this.used.add(connection);
  }

  /** The calls of a closed connection end with its next ping. */
  private endCalls(isOver: (connection: Connection) => boolean): void {
    for (const connection of this.used) if (isOver(connection)) connection.stub.close();
  }
}

function failureOf(thrown: unknown, { isReady }: Connection): Failure {
  if (thrown instanceof NotConnected) return 'unreached';
  if (!isLocalFailure(thrown)) return 'refused';
  // A server's raft-core reports in this way that its catalog-api is away.
  if (wasNeverSent(thrown) || isExhausted(thrown)) return 'unreached';
  return isReady ? 'refused' : 'lost';
}
