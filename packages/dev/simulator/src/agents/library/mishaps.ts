import type * as Http from 'node:http';
import type { ClientHttp2Stream } from 'node:http2';
import type { Duplex } from 'node:stream';
import type * as Grpc from '@grpc/grpc-js';
import type { Fetch } from '@tribune/client';
import type { SimProcess } from '../../machine/process';

/** The share of the calls with these names that have a mishap, over gRPC and HTTP. */
const SHARES: Readonly<Record<string, number>> = { unlock: 0.5, txn: 0.25, lock: 0.05, create: 0.05, register: 0.05 };
/** The library leaves a silent agent after seven seconds. */
const SPAN_MS = [8_000, 14_000] as const;

/** The members of a call in grpc-js's `subchannel-call.js`. */
interface SubchannelCall {
  readonly connectionDropped: boolean;
  readonly http2Stream: ClientHttp2Stream;
  destroyHttp2Stream(): void;
}

type SubchannelCalls = { readonly Http2SubchannelCall: { readonly prototype: SubchannelCall } };

/**
 * Over real TLS, grpc-js closes a silent connection when it has ended the streams, but not yet reset them. The agent then sees
 * requests that look complete and wanted. Simulated sockets would be fast enough for the resets.
 */
export function loseResets({ Http2SubchannelCall: { prototype } }: SubchannelCalls): void {
  const { destroyHttp2Stream } = prototype;
  prototype.destroyHttp2Stream = function (this: SubchannelCall) {
    const { session } = this.http2Stream;
    if (!this.connectionDropped || !session?.socket) return destroyHttp2Stream.call(this);
    // Node wraps a socket that is not its own.
    const { stream: socket } = session.socket as unknown as { readonly stream: Duplex };
    const { destroy } = session;
    session.destroy = (...given) => {
      socket.destroy();
      destroy.apply(session, given);
    };
    this.http2Stream.end();
  };
}

/**
 * Stalls the link between an application and its agent just as a write is sent. The response is then lost, or the request arrives when
 * the link has healed, and the application has long gone on at another agent.
 */
export class Mishaps {
  private repair: (() => void) | undefined;

  /** @param isAllowed whether a mishap may begin or go on */
  constructor(
    private readonly process: SimProcess,
    private readonly isAllowed: () => boolean,
  ) {}

  /** Lets mishaps happen to the unary calls of the process's copy of grpc-js. */
  follow({ Client }: typeof Grpc): void {
    const send = Client.prototype.makeUnaryRequest as (this: Grpc.Client, ...given: unknown[]) => Grpc.ClientUnaryCall;
    const before = this.before.bind(this);
    Client.prototype.makeUnaryRequest = function (this: Grpc.Client, path: string, ...rest: unknown[]) {
      before(path, /[\d.]+(?=:\d+$)/.exec(this.getChannel().getTarget())![0]);
      return send.call(this, path, ...rest);
    };
  }

  /** Stands in for Node's `fetch`, which would use the real network. */
  readonly fetch: Fetch = (url, { method, headers, body, signal }) =>
    new Promise((resolve, reject) => {
      const { hostname: host, port, pathname, search } = new URL(url);
      const target = { host, port, method, path: pathname + search, headers: headers as Http.OutgoingHttpHeaders };
      const request = this.process.require<typeof Http>('node:http').request(target, (response) => {
        const init = { status: response.statusCode, headers: response.headers as Record<string, string> };
        response.toArray().then((parts) => resolve(new Response(Buffer.concat(parts), init)), reject);
      });
      signal?.addEventListener('abort', () => request.destroy(signal.reason as Error));
      request.on('error', reject).on('socket', (socket) =>
        socket.once('connect', () => {
          this.before(pathname, host);
          request.end(body);
        }),
      );
    });

  /** Repairs the link if the time for mishaps is over. */
  review(): void {
    if (!this.isAllowed()) this.repair?.();
  }

  private before(path: string, address: string): void {
    const { machine, timeline } = this.process;
    const share = SHARES[path.split('/').at(-1)!.toLowerCase()] ?? 0;
    if (this.repair || !this.isAllowed() || timeline.random.next() >= share) return;
    const agent = machine.network.machineAt(address, machine)!;
    const isLate = timeline.random.next() < 0.5;
    const heal = isLate ? machine.network.cut(machine, agent) : machine.network.cut(agent, machine);
    timeline.log(
      'fault',
      `${path} of ${machine.name} at ${agent.name} ${isLate ? 'is delayed' : 'loses its response'}`,
    );
    const timer = timeline.after(timeline.between(...SPAN_MS), () => this.repair?.());
    this.repair = () => {
      timer.cancel();
      heal();
      this.repair = undefined;
    };
  }
}
