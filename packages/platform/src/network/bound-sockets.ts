import { readdirSync } from 'node:fs';
import { SocketAddress } from 'node:net';
import { libc, type Libc } from '../child/libc';

/** A socket of this process at which clients arrive. */
export interface BoundSocket {
  readonly fd: number;
  readonly protocol: 'tcp' | 'udp';
  readonly host: string;
  readonly port: number;
}

// These are from sys/socket.h of Linux.
const [AF_INET, AF_INET6] = [2, 10];
const SOCK_DGRAM = 2;
const SOL_SOCKET = 1;
const [SO_REUSEADDR, SO_TYPE, SO_ACCEPTCONN] = [2, 3, 30];

/** Describes a descriptor. Returns undefined unless it is a listening TCP socket or a UDP socket, and where libc cannot be called. */
export function boundSocket(fd: number): BoundSocket | undefined {
  const system = libc();
  if (!system) return undefined;
  const isUdp = optionOf(system, fd, SO_TYPE) === SOCK_DGRAM;
  if (!isUdp && optionOf(system, fd, SO_ACCEPTCONN) !== 1) return undefined;
  const address = Buffer.alloc(128);
  system.func('int getsockname(int, void *, void *)')(fd, address, Int32Array.of(address.length));
  const host = hostOf(address);
  return host === undefined ? undefined : { fd, protocol: isUdp ? 'udp' : 'tcp', host, port: address.readUInt16BE(2) };
}

/** Lists all such sockets of this process. It needs Linux. */
export const boundSockets = (): readonly BoundSocket[] =>
  readdirSync('/proc/self/fd').flatMap((name) => boundSocket(Number(name)) ?? []);

/** Node lets every user bind the port of a UDP socket that it was given as a descriptor. This withdraws that. */
export function forbidAddressReuse(fd: number): void {
  libc()?.func('int setsockopt(int, int, int, const void *, uint32_t)')(
    fd,
    SOL_SOCKET,
    SO_REUSEADDR,
    Int32Array.of(0),
    4,
  );
}

/** Returns the one spelling that the system uses for an IP address. */
export const canonicalHost = (address: string): string =>
  address.includes(':') ? new SocketAddress({ address, family: 'ipv6' }).address : address;

function optionOf(system: Libc, fd: number, name: number): number {
  const value = Int32Array.of(-1);
  system.func('int getsockopt(int, int, int, void *, void *)')(fd, SOL_SOCKET, name, value, Int32Array.of(4));
  return value[0]!;
}

function hostOf(address: Buffer): string | undefined {
  const family = address.readUInt16LE(0);
  if (family === AF_INET) return address.subarray(4, 8).join('.');
  return family === AF_INET6 ? canonicalHost(address.toString('hex', 8, 24).match(/.{4}/g)!.join(':')) : undefined;
}
