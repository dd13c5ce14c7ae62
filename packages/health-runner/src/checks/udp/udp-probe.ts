import { createSocket, type Socket } from 'node:dgram';
import { lookup, type LookupAddress } from 'node:dns';
import { addressProblem, dialErrorText, splitHostPort } from '@tribune/platform';
import { Attempt } from '../connection/attempt';
import type { Address } from '../connection/dial';
import { critical, passing, withLocalHost, type Probe } from '../probe';

export interface UdpProbeOptions {
  /** `host:port` */
  readonly target: string;
  readonly timeoutMs: number;
}

/** As in Consul, the datagram has no content that a server could store. */
const PAYLOAD = Buffer.alloc(0);

/**
 * Sends a datagram. Passing with any answer, and without one: only an ICMP "port unreachable" shows that the port is
 * closed, which the kernel reports as an error of the connected socket.
 */
export function udpProbe({ target, timeoutMs }: UdpProbeOptions): Probe {
  const named = splitHostPort(withLocalHost(target));
  const success = passing(`UDP connect ${target}: Success`);
  return {
    async run(signal) {
      if (!named) return critical(addressProblem('udp', target)!);
      const attempt = new Attempt(signal, timeoutMs);
      let socket: Socket | undefined;
      try {
        const { address, family } = await resolved(attempt, named.host);
        socket = createSocket(family === 6 ? 'udp6' : 'udp4');
        await exchange(attempt, socket, { host: address, port: named.port });
        return success;
      } catch (thrown) {
        return socket && attempt.isOverdue ? success : critical(readErrorText(target, thrown));
      } finally {
        attempt.end();
        socket?.close();
      }
    },
  };
}

const resolved = (attempt: Attempt, host: string): Promise<LookupAddress> =>
  attempt.step((resolve, reject) =>
    lookup(host, (failure, address, family) => (failure ? reject(failure) : resolve({ address, family }))),
  );

async function exchange(attempt: Attempt, socket: Socket, { host, port }: Address): Promise<void> {
  // Node passes a failure to connect, as without a route, to this callback.
  await attempt.step<void>((resolve, reject) =>
    socket.on('error', reject).connect(port, host, (failure?: Error) => (failure ? reject(failure) : resolve())),
  );
  await attempt.step((resolve, reject) => socket.on('error', reject).on('message', resolve).send(PAYLOAD));
}

function readErrorText(target: string, thrown: unknown): string {
  return (thrown as NodeJS.ErrnoException).code === 'ECONNREFUSED'
    ? `read udp ${target}: read: connection refused`
    : dialErrorText('udp', target, thrown);
}
