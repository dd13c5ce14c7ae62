import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';

/** The connections that other processes of the same agent have. */
export interface OtherConnections {
  count(address: string): number;
  /** This process has so many from an address. */
  changed(address: string, count: number): void;
}

/** Counts the open connections of each client address. */
export class ClientConnections {
  private readonly open = new Map<string, number>();

  /** @param perClientMax as it is now; 0 or less: no limit */
  constructor(
    private readonly perClientMax: (address: string) => number,
    private readonly others?: OtherConnections,
  ) {}

  /** Whether the client may have one more; if so, the connection counts until it is closed. */
  admit(socket: Duplex & Pick<Socket, 'remoteAddress'>): boolean {
    const address = socket.remoteAddress;
    const perClientMax = this.perClientMax(address ?? '');
    if (perClientMax <= 0 || address === undefined) return true;
    const count = (this.open.get(address) ?? 0) + 1;
    if (count + (this.others?.count(address) ?? 0) > perClientMax) return false;
    this.open.set(address, count);
    this.others?.changed(address, count);
    socket.once('close', () => this.release(address));
    return true;
  }

  /** Returns how many connections the client has, and how many it may have. Both are infinite if they are not counted. */
  usageOf({ remoteAddress: address = '' }: Pick<Socket, 'remoteAddress'>): { used: number; max: number } {
    const [count, max] = [this.open.get(address), this.perClientMax(address)];
    if (count === undefined || max <= 0) return { used: Infinity, max: Infinity };
    return { used: count + (this.others?.count(address) ?? 0), max };
  }

  private release(address: string): void {
    const left = this.open.get(address)! - 1;
    if (left === 0) this.open.delete(address);
    else this.open.set(address, left);
    this.others?.changed(address, left);
  }
}
