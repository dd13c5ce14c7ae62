import { seededRandom } from '../random/random';
import { BoundedMap } from './bounded-map';

interface Row {
  readonly key: number;
  readonly value: number;
  readonly weight: number;
}

/** The same rules on an array whose first row is the oldest. */
class Model {
  rows: Row[] = [];
  readonly evicted: [number, number][] = [];

  constructor(
    private readonly sizeMax: number,
    private readonly weightMax: number,
  ) {}

  get weight(): number {
    return this.rows.reduce((sum, { weight }) => sum + weight, 0);
  }

  find(key: number): Row | undefined {
    return this.rows.find((row) => row.key === key);
  }

  take(key: number): Row | undefined {
    const found = this.find(key);
    this.rows = this.rows.filter((row) => row !== found);
    return found;
  }

  use(key: number): number | undefined {
    const row = this.take(key);
    if (row) this.rows.push(row);
    return row?.value;
  }

  set(row: Row): void {
    this.take(row.key);
    if (row.weight > this.weightMax) this.evicted.push([row.key, row.value]);
    else this.rows.push(row);
    while (this.rows.length > this.sizeMax || this.weight > this.weightMax) this.evictOldest();
  }

  evictOldest(): boolean {
    const row = this.rows.shift();
    if (row) this.evicted.push([row.key, row.value]);
    return row !== undefined;
  }
}

test.each([
  [1, 8, Infinity],
  [2, 8, 30],
  [3, 100, 9],
  [4, 1, 30],
  [5, 0, 30],
])('behaves like a list (seed %d, %d entries, weight %d)', (seed, sizeMax, weightMax) => {
  const random = seededRandom(seed);
  const model = new Model(sizeMax, weightMax);
  const evicted: [number, number][] = [];
  const map = new BoundedMap<number, number>({
    sizeMax,
    weightMax,
    onEvict: (value, key) => evicted.push([key, value]),
  });
  for (let value = 0; value < 1_000; value++) {
    const [key, weight, choice] = [random.integer(16), random.integer(12), random.integer(100)];
    if (choice < 55) {
      map.set(key, value, weight);
      model.set({ key, value, weight });
    } else if (choice < 75) expect(map.use(key)).toBe(model.use(key));
    else if (choice < 85) expect([map.has(key), map.get(key)]).toEqual([!!model.find(key), model.find(key)?.value]);
    else if (choice < 95) expect(map.delete(key)).toBe(!!model.take(key));
    else if (choice < 99) expect(map.evictOldest()).toBe(model.evictOldest());
    else {
      map.clear();
      model.rows = [];
    }
    expect([map.size, map.weight, evicted.splice(0)]).toEqual([
      model.rows.length,
      model.weight,
      model.evicted.splice(0),
    ]);
    expect(new Map(map)).toEqual(new Map(model.rows.map((row) => [row.key, row.value])));
  }
});

test('pinned entries stay, and the map returns to its bound when they are released', () => {
  const pinned = new Set(['a', 'b']);
  const map = new BoundedMap<string, number>({ sizeMax: 2, isPinned: (_value, key) => pinned.has(key) });
  const after = (key: string): string => {
    map.set(key, 1);
    return [...map.keys()].join('');
  };
  expect(['a', 'b', 'c', 'd'].map(after)).toEqual(['a', 'ab', 'abc', 'abd']);
  pinned.delete('a');
  expect(after('e')).toBe('be');
  expect([map.evictOldest(), map.evictOldest(), [...map.keys()]]).toEqual([true, false, ['b']]);
});

test('follows a bound that changes', () => {
  let sizeMax = 3;
  const map = new BoundedMap<number, number>({ sizeMax: () => sizeMax });
  for (const key of [1, 2, 3]) map.set(key, key);
  sizeMax = 2;
  map.set(4, 4);
  expect([...map.keys()]).toEqual([3, 4]);
});

test('the callback finds the entry removed, and may delete others', () => {
  const seen: boolean[] = [];
  const map: BoundedMap<string, number> = new BoundedMap({
    sizeMax: 2,
    onEvict: (_value, key) => seen.push(map.delete(key), map.delete('b')),
  });
  for (const key of ['a', 'b', 'c']) map.set(key, 1);
  expect([seen, [...map.keys()]]).toEqual([[false, true], ['c']]);
});

test('an iteration visits each entry once, although entries are used and deleted meanwhile', () => {
  const map = new BoundedMap<string, string>({ sizeMax: 4 });
  for (const key of ['a', 'b', 'c', 'd']) map.set(key, key);
  const visited: string[] = [];
  for (const value of map.values()) {
    visited.push(value);
    map.use(value);
    map.delete('b');
  }
  expect(visited).toEqual(['a', 'c', 'd']);
});

test('long keys are bounded by their total length, and are refused while all entries are pinned', () => {
  let isPinned = false;
  const map = new BoundedMap<string, number>({ sizeMax: 1_000, isPinned: () => isPinned });
  const keyOf = (number: number): string => String(number).padEnd(500_000);
  for (let number = 0; number < 10; number++) map.set(keyOf(number), number);
  expect([...map.values()]).toEqual([6, 7, 8, 9]);
  isPinned = true;
  expect([map.makeRoomForKey(keyOf(10)), map.makeRoomForKey('short')]).toEqual([false, true]);
  map.delete(keyOf(9));
  expect(map.makeRoomForKey(keyOf(10))).toBe(true);
});
