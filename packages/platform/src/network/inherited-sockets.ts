import { closeSync } from 'node:fs';
import { libc } from '../child/libc';
import { boundSocket, canonicalHost, type BoundSocket } from './bound-sockets';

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

/** The sockets that were open when the process started, with clients waiting at them. Listeners look here before they bind. */
class InheritedSockets {
  private readonly sockets = new Set<BoundSocket>();
  private readonly used = new Set<BoundSocket>();

  /** Returns false if the descriptor is no socket that a listener could use. */
  add(fd: number): boolean {
    const socket = boundSocket(fd);
    if (socket) this.sockets.add(socket);
    return socket !== undefined;
  }

  /**
   * Returns the socket for an address with a descriptor of its own, so that a listener can close it and start again. If there is
   * none, this closes the unused ones that would keep the listener from binding the address.
   */
  take(protocol: BoundSocket['protocol'], host: string, port: number): BoundSocket | undefined {
    const ofPort = [...this.sockets].filter((one) => one.protocol === protocol && one.port === port);
    const isMeant = (one: BoundSocket): boolean =>
      isWildcard(host) ? isWildcard(one.host) : one.host === canonicalHost(host);
    const found = ofPort.find(isMeant);
    if (!found) return void this.close(ofPort.filter((one) => isWildcard(host) || isWildcard(one.host)));
    this.used.add(found);
    return { ...found, fd: fcntl(found.fd, F_DUPFD_CLOEXEC) };
  }

  /** Returns what a TCP server must be given to listen at an address. */
  listenTarget(host: string, port: number): { readonly fd: number } | { readonly host: string; readonly port: number } {
    const socket = this.take('tcp', host, port);
    return socket ? { fd: socket.fd } : { host, port };
  }

  /** Closes the sockets that no listener has taken, and returns them. */
  closeUnused(): readonly BoundSocket[] {
    return this.close([...this.sockets]);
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
