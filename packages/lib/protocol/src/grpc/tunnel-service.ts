import type { Duplex } from 'node:stream';
import { Metadata, type ServerDuplexStream, type UntypedServiceImplementation } from '@grpc/grpc-js';
import { ServedExchange } from '../link/exchange/served-exchange';
import { CallConnection } from './call-connection';
import { serveDirectly } from './direct-stream';
import type { Implementation, TunnelProto } from './messages';
import { toServiceError } from './server';

type Service = Implementation<TunnelProto['Tunnel']>;

/** `tunnel.v1` over gRPC. `accept` gets each connection, and `serve` each stream of requests. They fail if nobody can serve it. */
export function tunnelService(
  accept: (connection: Duplex) => void | Promise<void>,
  serve?: (exchange: ServedExchange) => void,
): UntypedServiceImplementation {
  return {
    connect: accepting((call: Parameters<Service['connect']>[0]) =>
      accept(new CallConnection(call, () => call.end(), true)),
    ),
    ...(serve && {
      exchange: accepting((call: ConstructorParameters<typeof ServedExchange>[0]) => serve(new ServedExchange(call))),
    }),
  };
}

const accepting =
  <Request, Response>(take: (call: ServerDuplexStream<Request, Response>) => void | Promise<void>) =>
  async (call: ServerDuplexStream<Request, Response>): Promise<void> => {
    try {
      serveDirectly(call);
      await take(call);
      call.sendMetadata(new Metadata());
    } catch (thrown) {
      call.emit('error', toServiceError(thrown));
    }
  };
