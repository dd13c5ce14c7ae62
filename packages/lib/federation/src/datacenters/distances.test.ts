import type { Coordinate } from '@tribune/protocol';
import { byDistance, type PlacedServer } from './distances';

/** A place on a line, in milliseconds. */
const at = (ms: number): Coordinate => ({ vec: [ms / 1000, 0], error: 1, adjustment: 0, height: 0 });
const server = (datacenter: string, ms?: number): PlacedServer => ({
  datacenter,
  coordinate: ms === undefined ? undefined : at(ms),
});

test('datacenters are sorted by the median time to their servers, the own one first', () => {
  const servers = [
    ...[server('dc1', 500), server('far', 90), server('near', 10)],
    // One server on the other side of the world does not make a datacenter far.
    ...[server('mixed', 20), server('mixed', 30), server('mixed', 900)],
  ];
  expect(byDistance('dc1', at(0), servers)).toEqual(['dc1', 'near', 'mixed', 'far']);
});

test('those without coordinates come last, by name', () => {
  const servers = [server('z'), server('b'), server('far', 900), server('a')];
  expect(byDistance('dc1', at(0), servers)).toEqual(['dc1', 'far', 'a', 'b', 'z']);
  expect(byDistance('dc1', undefined, servers)).toEqual(['dc1', 'a', 'b', 'far', 'z']);
});
