import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { PROTOCOL } from '../detour';
import { openConnection } from './open-connection';

export interface GrpcBridge {
  readonly address: string;
  close(): void;
}

/** Lets an ordinary gRPC client reach a server's RPC port: it sends the byte that Consul's agents send first. */
export async function grpcBridge(port: number, tls?: ConnectionOptions): Promise<GrpcBridge> {
  const sockets = new Set<Socket>();
  const listener = createServer((near) => {
    sockets.add(near.on('error', () => undefined));
    openConnection(port, PROTOCOL.grpc, tls).then(
      (far) => {
        sockets.add(far.on('error', () => undefined));
        near.pipe(far).pipe(near);
      },
      () => near.destroy(),
    );
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  return {
    address: `127.0.0.1:${(listener.address() as AddressInfo).port}`,
    close() {
      for (const one of sockets) one.destroy();
      listener.close();
    },
  };
}
