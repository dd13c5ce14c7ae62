import { closeSync, fstatSync, readdirSync } from 'node:fs';
import { SocketAddress } from 'node:net';
import { libc, type Libc } from '../child/libc';
import { CAN_SHARE_PORTS } from './shared-ports';

/** Where clients arrive. A Unix socket has its path as the host, and port 0. */
export interface SocketName {
  readonly protocol: 'tcp' | 'udp' | 'unix';
  readonly host: string;
  readonly port: number;
}

export interface BoundSocket extends SocketName {
  readonly fd: number;
}

// These are from sys/socket.h of Linux.
const [AF_UNIX, AF_INET, AF_INET6] = [1, 2, 10];
const [SOCK_STREAM, SOCK_DGRAM, SOCK_CLOEXEC] = [1, 2, 0o2000000];
const SOL_SOCKET = 1;
const [SO_REUSEADDR, SO_TYPE, SO_REUSEPORT, SO_ACCEPTCONN] = [2, 3, 15, 30];
const [SYS_PIDFD_OPEN, SYS_PIDFD_GETFD] = [434, 438];

/** Describes a descriptor. Returns undefined unless it is a listener or a UDP socket, and where libc cannot be called. */
export function boundSocket(fd: number): BoundSocket | undefined {
  const system = libc();
  if (!system) return undefined;
  const isUdp = optionOf(system, fd, SO_TYPE) === SOCK_DGRAM;
  if (!isUdp && optionOf(system, fd, SO_ACCEPTCONN) !== 1) return undefined;
  const address = Buffer.alloc(128);
  system.func('int getsockname(int, void *, void *)')(fd, address, Int32Array.of(address.length));
  if (!isUdp && address.readUInt16LE(0) === AF_UNIX)
    return { fd, protocol: 'unix', host: address.toString('utf8', 2, address.indexOf(0, 2)), port: 0 };
  const host = hostOf(address);
  return host === undefined ? undefined : { fd, protocol: isUdp ? 'udp' : 'tcp', host, port: address.readUInt16BE(2) };
}

/** Lists all such sockets of this process. It needs Linux. */
export const boundSockets = (): readonly BoundSocket[] =>
  readdirSync('/proc/self/fd').flatMap((name) => boundSocket(Number(name)) ?? []);

/** Returns a socket that, unlike one of Node, keeps its file when it is closed. Returns undefined if it cannot be opened. */
export function openUnixListener(path: string): number | undefined {
  const system = libc();
  if (!system) return undefined;
  system.func('int unlink(const char *)')(path);
  const fd = system.func('int socket(int, int, int)')(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0) return undefined;
  const address = Buffer.concat([Buffer.of(AF_UNIX, 0), Buffer.from(path)]);
  const isBound = system.func('int bind(int, const void *, uint32_t)')(fd, address, address.length) === 0;
  return isBound && system.func('int listen(int, int)')(fd, -1) === 0 ? fd : void closeSync(fd);
}

/** Returns a copy of a child process's descriptor, or undefined if the system refuses that, as Linux does before 5.6. */
export function copyDescriptor(pid: number, fd: number): number | undefined {
  const call = libc()?.func('long syscall(long, long, long, long)');
  const child = call?.(SYS_PIDFD_OPEN, pid, 0, 0) ?? -1;
  if (child < 0) return undefined;
  const copy = call!(SYS_PIDFD_GETFD, child, fd, 0);
  closeSync(child);
  return copy < 0 ? undefined : copy;
}

/** Returns whether this user can bind further sockets to the address of this one. */
export const sharesPort = (fd: number): boolean =>
  CAN_SHARE_PORTS && optionOf(libc()!, fd, SO_REUSEPORT) === 1 && fstatSync(fd).uid === process.getuid!();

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
