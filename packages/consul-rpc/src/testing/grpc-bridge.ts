import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

export interface GrpcBridge {
  readonly address: string;
  close(): void;
}

/** Lets an ordinary gRPC client reach a server's RPC port: it sends the byte that Consul's agents send first. */
export async function grpcBridge(port: number): Promise<GrpcBridge> {
  const sockets = new Set<Socket>();
  const listener = createServer((near) => {
    const far = connect(port, '127.0.0.1');
    far.write(Buffer.from([0x08]));
    near.pipe(far).pipe(near);
    for (const one of [near, far]) sockets.add(one.on('error', () => undefined));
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
