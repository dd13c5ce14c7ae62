import { closeSync, existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { libc } from '../child/libc';
import { boundSocket, canonicalHost, openUnixListener, type BoundSocket, type SocketName } from './bound-sockets';

const [F_SETFD, F_DUPFD_CLOEXEC] = [2, 1030];
/** systemd passes its sockets from this descriptor on. */
const FIRST_FD = 3;

const fcntl = (fd: number, command: number): number => libc()?.func('int fcntl(int, int, int)')(fd, command, 0) ?? -1;

/** Returns the descriptors that systemd has passed to this process, in the order of `LISTEN_FDNAMES`. */
export function passedDescriptors({ LISTEN_PID, LISTEN_FDS }: NodeJS.ProcessEnv): readonly number[] {
  const length = Number(LISTEN_PID) === process.pid ? Number(LISTEN_FDS) : 0;
  return Array.from({ length }, (_, at) => FIRST_FD + at);
}

/** Keeps them open for a program that replaces this process. Node has marked them to be closed then. */
export function passDescriptorsOn(env: NodeJS.ProcessEnv): void {
  for (const fd of passedDescriptors(env)) fcntl(fd, F_SETFD);
}

const isWildcard = (host: string): boolean => host === '::' || host === '0.0.0.0';

const overlaps = (a: SocketName, b: SocketName): boolean =>
  a.protocol === b.protocol && a.port === b.port && (isWildcard(a.host) || isWildcard(b.host));

type StreamAddress = { readonly host: string; readonly port: number } | { readonly path: string };

/** Returns the name of the socket that accepts connections at an address. */
export const streamName = (address: StreamAddress): SocketName =>
  'path' in address ? { protocol: 'unix', host: address.path, port: 0 } : { protocol: 'tcp', ...address };

/** Returns whether a listener for `name` can use this socket. */
export function isSocketFor(socket: SocketName, { protocol, host, port }: SocketName): boolean {
  if (socket.protocol !== protocol || socket.port !== port) return false;
  if (protocol === 'unix') return resolve(socket.host) === resolve(host);
  return isWildcard(host) ? isWildcard(socket.host) : socket.host === canonicalHost(host);
}

/** The sockets that were open when the process started, with clients waiting at them. Listeners look here before they bind. */
class InheritedSockets {
  /** The next process is to inherit these Unix sockets, so they are opened here: Node would remove their files. */
  lasting: readonly SocketName[] = [];
  private readonly sockets = new Set<BoundSocket>();
  private readonly used = new Set<BoundSocket>();

  /** Returns false if the descriptor is no socket that a listener could use. */
  add(fd: number): boolean {
    const socket = boundSocket(fd);
    if (!socket) return false;
    // The file of a Unix socket is gone after systemd has removed a runtime directory.
    const isReachable = socket.protocol !== 'unix' || existsSync(socket.host);
    if (isReachable) this.sockets.add(socket);
    else closeSync(fd);
    return isReachable;
  }

  find(name: SocketName): BoundSocket | undefined {
    return [...this.sockets].find((one) => isSocketFor(one, name));
  }

  /**
   * Returns the socket for an address, which stays open as long as this process. If there is none, this closes the unused ones
   * that would keep a listener from binding the address.
   */
  claim(name: SocketName): BoundSocket | undefined {
    const found = this.find(name) ?? this.open(name);
    if (found) this.used.add(found);
    else this.close([...this.sockets].filter((one) => overlaps(one, name)));
    return found;
  }

  /** The same with a descriptor of its own, so that a listener can close it and start again. */
  take(name: SocketName): BoundSocket | undefined {
    const found = this.claim(name);
    return found && { ...found, fd: fcntl(found.fd, F_DUPFD_CLOEXEC) };
  }

  /** Returns what a server must be given to listen at an address. */
  listenTarget(address: StreamAddress): { readonly fd: number } | StreamAddress {
    const socket = this.take(streamName(address));
    return socket ? { fd: socket.fd } : address;
  }

  /** Closes the sockets that no listener has taken, and returns them. */
  closeUnused(): readonly BoundSocket[] {
    return this.close([...this.sockets]);
  }

  private open(name: SocketName): BoundSocket | undefined {
    const fd = this.lasting.some((one) => isSocketFor(one, name)) ? openUnixListener(name.host) : undefined;
    return fd !== undefined && this.add(fd) ? this.find(name) : undefined;
  }

  private close(sockets: readonly BoundSocket[]): readonly BoundSocket[] {
    const unused = sockets.filter((one) => !this.used.has(one));
    for (const one of unused) {
      this.sockets.delete(one);
      closeSync(one.fd);
    }
    return unused;
  }
}

/** There is one for each process, like the table of descriptors itself. */
export const inheritedSockets = new InheritedSockets();
