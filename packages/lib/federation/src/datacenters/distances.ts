import type { Coordinate } from '@tribune/protocol';

/** Vivaldi distance in seconds: Euclidean plus heights, with the adjustments unless they make it negative. */
export function roundTrip(a: Coordinate, b: Coordinate): number {
  if (a.vec.length !== b.vec.length) return Infinity;
  const squares = a.vec.reduce((sum, x, i) => sum + (x - b.vec[i]!) ** 2, 0);
  const distance = Math.sqrt(squares) + a.height + b.height;
  const adjusted = distance + a.adjustment + b.adjustment;
  return adjusted > 0 ? adjusted : distance;
}

/** A server of the WAN pool. One that has no coordinate yet is as far away as possible. */
export interface PlacedServer {
  readonly datacenter: string;
  readonly coordinate: Coordinate | undefined;
}

/** The datacenters of the servers by the median time to them, and by name where it is the same. The own one is first. */
export function byDistance(
  own: string,
  from: Coordinate | undefined,
  servers: readonly PlacedServer[],
): readonly string[] {
  const secondsTo = new Map<string, number[]>();
  for (const { datacenter, coordinate } of servers) {
    const seconds = from && coordinate ? roundTrip(from, coordinate) : Infinity;
    secondsTo.set(datacenter, [...(secondsTo.get(datacenter) ?? []), seconds]);
  }
  secondsTo.delete(own);
  const medians = [...secondsTo].map(([name, seconds]) => ({ name, seconds: median(seconds) }));
  medians.sort((a, b) => (a.seconds === b.seconds ? compare(a.name, b.name) : a.seconds - b.seconds));
  return [own, ...medians.map(({ name }) => name)];
}

const median = (seconds: number[]): number => seconds.sort((a, b) => a - b)[Math.floor(seconds.length / 2)]!;
const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
