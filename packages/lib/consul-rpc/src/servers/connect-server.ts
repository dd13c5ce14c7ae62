import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { checkServerIdentity, connect as connectSecurely } from 'node:tls';
import { structure } from '@tribune/consul-data/forms';
import { foregroundClock, splitHostPort, type Security, type TransportSecurity } from '@tribune/platform';
import { PROTOCOL } from '../detour';
import { RemoteCalls } from './remote-calls';

/** The first byte of a connection says that TLS follows: with the client's certificate, or without one for an enrolment. */
const TLS = 0x03;
const TLS_OF_ENROLMENT = 0x07;

const NOTHING = structure({});

/** Connects to a server of Consul that answers. Rejects after `acceptMs`. */
export function connectServer(server: string, security: Security, acceptMs: number): Promise<RemoteCalls> {
  return connected(server, acceptMs, async (socket) => {
    const calls = new RemoteCalls(await opened(socket, security, PROTOCOL.streams));
    await calls.call('Status.Ping', [NOTHING, {}], NOTHING);
    return calls;
  });
}

/** Opens a connection for one of the protocols of Consul's RPC port. Rejects after `acceptMs`. */
export const dialServer = (server: string, security: Security, protocol: number, acceptMs: number): Promise<Duplex> =>
  connected(server, acceptMs, (socket) => opened(socket, security, protocol));

async function connected<T>(server: string, acceptMs: number, prepare: (socket: Socket) => Promise<T>): Promise<T> {
  const socket = connect({ ...splitHostPort(server)!, noDelay: true });
  const timer = foregroundClock.setTimer(acceptMs, () =>
    socket.destroy(failure('the server does not answer', 'ETIMEDOUT')),
  );
  const failed = new Promise<never>((_, reject) => {
    socket.once('error', reject);
    socket.once('close', () => reject(failure('the server closed the connection', 'ECONNRESET')));
  });
  try {
    return await Promise.race([prepare(socket), failed]);
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    timer.cancel();
    failed.catch(() => undefined);
    socket.on('error', () => undefined);
  }
}

const failure = (text: string, code: string): Error => Object.assign(new Error(text), { code });

async function opened(socket: Socket, security: Security, protocol: number): Promise<Duplex> {
  await once(socket, 'connect');
  const isEnrolment = protocol === PROTOCOL.enrolment;
  const isPlain = security === 'plain' || (!security.dialsSecurely && !isEnrolment);
  const connection = isPlain ? socket : await secured(socket, security, isEnrolment ? TLS_OF_ENROLMENT : TLS);
  if (!isEnrolment) connection.write(Buffer.from([protocol]));
  return connection;
}

async function secured(socket: Socket, security: TransportSecurity, announcement: number): Promise<Duplex> {
  socket.write(Buffer.from([announcement]));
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
