import { createSocket } from 'node:dgram';
import { closeSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { every, foregroundClock, libc, lookupErrorText, messageOf, type AddressGuard } from '@tribune/platform';
import type { Observation } from '../../core/check-state';
import { critical, passing, type Probe } from '../probe';

/** A node is down when none of these echo requests is answered. */
const REQUESTS = 5;
const REQUEST_MS = 1_000;

/** Linux's constants for ICMP datagram sockets, which need no privileges. */
const FAMILIES = {
  udp4: { domain: 2, protocol: 1, echoRequest: 8 },
  udp6: { domain: 10, protocol: 58, echoRequest: 128 },
};
const SOCK_DGRAM_CLOEXEC = 2 | 0o2000000;
const EACCES = 13;
type Family = keyof typeof FAMILIES;

/** Returns the descriptor of an ICMP socket, or why there is none. */
function openSocket(family: Family): number | string {
  const library = libc();
  if (!library) return 'pings need Linux and the optional package koffi';
  const { domain, protocol } = FAMILIES[family];
  const fd = library.func('int socket(int, int, int)')(domain, SOCK_DGRAM_CLOEXEC, protocol);
  if (fd >= 0) return fd;
  const errno = library.errno();
  return errno === EACCES
    ? "the sysctl net.ipv4.ping_group_range does not include the agent's group"
    : `no ICMP socket can be opened (errno ${errno})`;
}

/** Why this process cannot send pings; undefined if it can. */
export function pingProblem(): string | undefined {
  const fd = openSocket('udp4');
  if (typeof fd === 'string') return fd;
  closeSync(fd);
  return undefined;
}

/** Passing when the host answers an ICMP echo request. */
export function pingProbe(host: string, guard: AddressGuard): Probe {
  return {
    run: (signal) =>
      guard(host).then(
        (address) => (signal.aborted ? critical('check stopped') : ping(address, signal)),
        (thrown: unknown) => critical(lookupErrorText(thrown, host) ?? messageOf(thrown)),
      ),
  };
}

function ping(address: string, signal: AbortSignal): Promise<Observation> {
  const family = isIPv6(address) ? 'udp6' : 'udp4';
  const fd = openSocket(family);
  if (typeof fd === 'string') return Promise.resolve(critical(`ping ${address}: ${fd}`));
  return new Promise((resolve) => {
    const socket = createSocket(family);
    let sent = 0;
    const settle = (observation: Observation): void => {
      timer.cancel();
      signal.removeEventListener('abort', abandon);
      socket.removeAllListeners('message').close();
      resolve(observation);
    };
    const abandon = (): void => settle(critical('check stopped'));
    const send = (): void => {
      if (sent === REQUESTS) return settle(critical(`ping ${address}: no response`));
      // The kernel fills in the identifier and the checksum, and ignores the port. A request that cannot be sent counts as lost.
      socket.send(Buffer.of(FAMILIES[family].echoRequest, 0, 0, 0, 0, 0, 0, ++sent), 1, address, () => undefined);
    };
    const timer = every(foregroundClock, REQUEST_MS, send);
    signal.addEventListener('abort', abandon, { once: true });
    socket.on('error', () => undefined).on('message', () => settle(passing(`ping ${address}: Success`)));
    socket.bind({ fd, exclusive: true }, send);
  });
}
