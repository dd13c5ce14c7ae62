import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';

const ANNOUNCED_TLS = 0x03;

/** Connects to a server's RPC port as Consul's agents do: the first byte names the protocol, and another one before it announces TLS. */
export async function openConnection(port: number, protocol: number, tls?: ConnectionOptions): Promise<Socket> {
  let socket = connect({ port, host: '127.0.0.1' });
  await once(socket, 'connect');
  if (tls) {
    await new Promise((sent) => socket.write(Buffer.of(ANNOUNCED_TLS), sent));
    socket = connectTls({ ...tls, socket });
    await once(socket, 'secureConnect');
  }
  socket.write(Buffer.of(protocol));
  return socket;
}
