import type { Duplex } from 'node:stream';
import { Metadata } from '@grpc/grpc-js';
import { CallConnection } from './call-connection';
import { serveDirectly } from './direct-stream';
import type { Implementation, TunnelProto } from './messages';
import { toServiceError } from './server';

/** `tunnel.v1` over gRPC: `accept` gets each connection, or fails if there is nobody to serve it. */
export function tunnelService(
  accept: (connection: Duplex) => void | Promise<void>,
): Implementation<TunnelProto['Tunnel']> {
  return {
    async connect(call) {
      try {
        serveDirectly(call);
        await accept(new CallConnection(call, () => call.end(), true));
        call.sendMetadata(new Metadata());
      } catch (thrown) {
        call.emit('error', toServiceError(thrown));
      }
    },
  };
}
