import type { Network } from '@tribune/testkit';

/** The network between the servers, without the connections of clients. */
export interface Links extends Network {
  /** Drops everything from `from` to `to` until `heal`. */
  cut(from: number, to: number): void;
  heal(): void;
  close(): Promise<void>;
}

/** Cuts all links between the two sides in both directions. */
export function split(links: Links, side: readonly number[], other: readonly number[]): void {
  for (const a of side) {
    for (const b of other) {
      links.cut(a, b);
      links.cut(b, a);
    }
  }
}
