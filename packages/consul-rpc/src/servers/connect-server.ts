import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { checkServerIdentity, connect as connectSecurely } from 'node:tls';
import { structure } from '@tribune/consul-data/forms';
import { splitHostPort, type Security, type TransportSecurity } from '@tribune/platform';
import { RemoteCalls } from './remote-calls';

/** The first bytes of a connection: what follows. */
const TLS = Buffer.from([0x03]);
const STREAMS = Buffer.from([0x04]);

const NOTHING = structure({});

/** Connects to a server of Consul that answers. Rejects after `acceptMs`. */
export async function connectServer(server: string, security: Security, acceptMs: number): Promise<RemoteCalls> {
  const socket = connect({ ...splitHostPort(server)!, noDelay: true });
  const timer = setTimeout(() => socket.destroy(failure('the server does not answer', 'ETIMEDOUT')), acceptMs);
  const failed = new Promise<never>((_, reject) => {
    socket.once('error', reject);
    socket.once('close', () => reject(failure('the server closed the connection', 'ECONNRESET')));
  });
  try {
    return await Promise.race([callsOn(socket, security), failed]);
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    clearTimeout(timer);
    failed.catch(() => undefined);
    socket.on('error', () => undefined);
  }
}

const failure = (text: string, code: string): Error => Object.assign(new Error(text), { code });

async function callsOn(socket: Socket, security: Security): Promise<RemoteCalls> {
  await once(socket, 'connect');
  const connection = security === 'plain' || !security.dialsSecurely ? socket : await secured(socket, security);
  connection.write(STREAMS);
  const calls = new RemoteCalls(connection);
  await calls.call('Status.Ping', [NOTHING, {}], NOTHING);
  return calls;
}

async function secured(socket: Socket, security: TransportSecurity): Promise<Duplex> {
  socket.write(TLS);
  const { serverName: servername, minVersion } = security.settings;
  const connection = connectSecurely({
    ...{ ...security.clientOptions(), socket, servername, minVersion },
    // The name is that of the role: servers find one another by address.
    checkServerIdentity: (_host, certificate) =>
      security.verifiesServerName ? checkServerIdentity(servername, certificate) : undefined,
  });
  connection.on('error', (error) => socket.destroy(error));
  await once(connection, 'secureConnect');
  return connection;
}
