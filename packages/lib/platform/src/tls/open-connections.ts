import type { TLSSocket } from 'node:tls';
import { systemClock } from '../clock/clock';
import { chainOf, isAnchored, parseAuthorities } from './peer-chain';

/** A server can have thousands of connections, and its heartbeats must not wait until all are checked. */
const CHECKS_PER_TURN = 50;

/** The connections whose other end has shown a trusted certificate. TLS itself checks that only once, in the handshake. */
export class OpenConnections {
  private readonly sockets = new Set<TLSSocket>();

  /** `authorities` returns those that are trusted now, in PEM. */
  constructor(private readonly authorities: () => readonly string[]) {}

  add(socket: TLSSocket): void {
    if (!socket.authorized || socket.destroyed) return;
    this.sockets.add(socket);
    socket.once('close', () => this.sockets.delete(socket));
  }

  /** Closes those whose certificate leads to none of the authorities any more. */
  closeUntrusted(sockets: readonly TLSSocket[] = [...this.sockets]): void {
    if (sockets.length === 0) return;
    const authorities = parseAuthorities(this.authorities());
    for (const socket of sockets.slice(0, CHECKS_PER_TURN))
      if (!socket.destroyed && !isAnchored(chainOf(socket), authorities)) socket.destroy();
    const rest = sockets.slice(CHECKS_PER_TURN);
    if (rest.length > 0) systemClock.setTimer(0, () => this.closeUntrusted(rest));
  }
}
