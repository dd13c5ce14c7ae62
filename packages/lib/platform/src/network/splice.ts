import { finished, type Duplex } from 'node:stream';

/**
 * Joins two connections until one of them closes. What that one has sent up to its end still reaches a slow reader of the other.
 * `pipeline(a, b, a)` would drop it, because it destroys both when one closes first.
 */
export function splice(a: Duplex, b: Duplex): void {
  forward(a, b);
  forward(b, a);
}

function forward(from: Duplex, to: Duplex): void {
  from.pipe(to);
  finished(from, () => (from.readableEnded ? to.end(() => to.destroy()) : to.destroy()));
}
