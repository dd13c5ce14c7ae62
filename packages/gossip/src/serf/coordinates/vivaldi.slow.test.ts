import { seededRandom, type Random } from '@tribune/platform';
import { distanceS, newCoordinate } from './coordinate';
import { Vivaldi } from './vivaldi';

const MS = 0.001;
const CYCLES = 1000;

/** Round trips between all pairs, in seconds. */
type Truth = number[][];

function truthOf(nodes: number, rttS: (i: number, j: number) => number): Truth {
  const truth: Truth = Array.from({ length: nodes }, () => Array.from({ length: nodes }, () => 0));
  for (let i = 0; i < nodes; i++) for (let j = i + 1; j < nodes; j++) truth[i]![j] = truth[j]![i] = rttS(i, j);
  return truth;
}

/** Every node pings another one per cycle, as serf's simulation does. */
function simulate(truth: Truth, seed: number, dimensions: number): Vivaldi[] {
  const clients = truth.map((_, i) => new Vivaldi(seededRandom(seed * 1000 + i), dimensions));
  run(clients, truth, seededRandom(seed), CYCLES);
  return clients;
}

function run(clients: Vivaldi[], truth: Truth, random: Random, cycles: number): void {
  for (let cycle = 0; cycle < cycles; cycle++) {
    for (let i = 0; i < clients.length; i++) {
      const j = random.integer(clients.length);
      if (j !== i) clients[i]!.update(`n${j}`, clients[j]!.coordinate, truth[i]![j]!);
    }
  }
}

function errorsOf(clients: Vivaldi[], truth: Truth): { average: number; most: number } {
  let [sum, count, most] = [0, 0, 0];
  for (let i = 0; i < clients.length; i++) {
    for (let j = i + 1; j < clients.length; j++) {
      const estimate = distanceS(clients[i]!.coordinate, clients[j]!.coordinate);
      const error = Math.abs(estimate - truth[i]![j]!) / truth[i]![j]!;
      sum += error;
      count += 1;
      most = Math.max(most, error);
    }
  }
  return { average: sum / count, most };
}

const SEEDS = [1, 2, 3, 4, 5];
const median = (values: number[]): number => [...values].sort((a, b) => a - b)[values.length >> 1]!;
const gauss = (random: Random): number =>
  Math.sqrt(-2 * Math.log(1 - random.next())) * Math.cos(2 * Math.PI * random.next());
const noise = seededRandom(1);

/** Layout, dimensions, and the bounds that serf's own tests set for one seed: average and largest error. */
const LAYOUTS: readonly [name: string, truth: Truth, dimensions: number, average: number, most: number][] = [
  ['a line of 10', truthOf(10, (i, j) => (j - i) * 10 * MS), 8, 0.0031, 0.013],
  [
    'a grid of 25',
    truthOf(25, (i, j) => Math.hypot((i % 5) - (j % 5), Math.floor(i / 5) - Math.floor(j / 5)) * 10 * MS),
    8,
    0.0016,
    0.023,
  ],
  ['two datacenters', truthOf(25, (i, j) => (i <= 12 === j <= 12 ? 1 : 11) * MS), 8, 0.00006, 0.00048],
  [
    'a circle with one slow link in its centre',
    truthOf(25, (i, j) => (i === 0 ? 200 * MS : 200 * MS * Math.abs(Math.sin((Math.PI * (j - i)) / 25)))),
    2,
    0.0028,
    0.064,
  ],
  ['random round trips', truthOf(25, () => 100 * MS + gauss(noise) * 10 * MS), 8, 0.075, 0.33],
];

// Results depend on the seed; serf's bounds are for one of them. The best must be within, the median within a quarter
// more.
describe.each(LAYOUTS)('coordinates on %s', (_, truth, dimensions, average, most) => {
  it('predict round trips as well as serf', () => {
    const results = SEEDS.map((seed) => errorsOf(simulate(truth, seed, dimensions), truth));
    expect(Math.min(...results.map((result) => result.average))).toBeLessThanOrEqual(average);
    expect(Math.min(...results.map((result) => result.most))).toBeLessThanOrEqual(most);
    expect(median(results.map((result) => result.average))).toBeLessThanOrEqual(average * 1.25);
    expect(median(results.map((result) => result.most))).toBeLessThanOrEqual(most * 1.25);
  });
});

describe('a member behind a slow link', () => {
  it('gets a height, and no other member does', () => {
    const [, truth, dimensions] = LAYOUTS[3]!;
    const [centre, ...others] = simulate(truth, 3, dimensions).map(({ coordinate }) => coordinate.height);
    expect(centre).toBeGreaterThan(0.097);
    expect(Math.max(...others)).toBeLessThan(0.003 * 1.25);
  });
});

describe('gravity', () => {
  const side = 0.5;
  const corners = [
    [0, 0],
    [0, side],
    [side, side],
    [side, side],
  ];

  function drift(seed: number): number {
    const truth = truthOf(4, (i, j) => (i % 2 === 0 && j % 2 === 0 ? Math.SQRT2 * side : side));
    const clients = truth.map((_, i) => new Vivaldi(seededRandom(seed * 10 + i), 2));
    clients.forEach((client, i) => Object.assign(client, { own: { ...client.coordinate, vec: corners[i]! } }));
    const offCentre = (): number => {
      const middle = [0, 1].map((axis) => {
        const values = clients.map(({ coordinate }) => coordinate.vec[axis]!);
        return (Math.min(...values) + Math.max(...values)) / 2;
      });
      return Math.hypot(...middle);
    };
    run(clients, truth, seededRandom(seed), 1000);
    const baseline = offCentre();
    run(clients, truth, seededRandom(seed), 10_000);
    return offCentre() / baseline;
  }

  it('moves back to the origin', () => {
    const drifts = [1, 2, 3].map(drift);
    expect(Math.min(...drifts)).toBeLessThanOrEqual(0.8);
    expect(Math.max(...drifts)).toBeLessThan(0.9);
  });
});

describe('a coordinate', () => {
  it('ignores invalid observations', () => {
    const vivaldi = new Vivaldi(seededRandom(1));
    const before = vivaldi.coordinate;
    const good = newCoordinate();
    for (const [other, rttS] of [
      [good, -1],
      [good, 10.1],
      [good, NaN],
      [{ ...good, vec: [1] }, 0.1],
      [{ ...good, height: Infinity }, 0.1],
      [{ ...good, vec: [...good.vec.slice(1), NaN] }, 0.1],
    ] as const) {
      expect(vivaldi.update('x', other, rttS)).toBe(false);
    }
    expect(vivaldi.coordinate).toBe(before);
  });

  it('is reset when it becomes invalid', () => {
    const vivaldi = new Vivaldi(seededRandom(1));
    vivaldi.update('x', { ...newCoordinate(), vec: newCoordinate().vec.map(() => 1e308) }, 1);
    expect(vivaldi.resets).toBe(1);
    expect(vivaldi.coordinate.vec.every(Number.isFinite)).toBe(true);
  });

  it('ignores single slow round trips', () => {
    const steady = new Vivaldi(seededRandom(1));
    const spiked = new Vivaldi(seededRandom(1));
    const other = newCoordinate();
    for (let i = 0; i < 30; i++) {
      steady.update('x', other, 0.01);
      spiked.update('x', other, i % 3 === 2 ? 5 : 0.01);
    }
    expect(spiked.coordinate).toEqual(steady.coordinate);
  });
});
