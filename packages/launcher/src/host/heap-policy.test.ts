import { HeapPolicy } from './heap-policy';

const MIB = 1 << 20;

it('the young generation grows with the load, and not while an agent is idle', () => {
  const grows = (activity, young) => new HeapPolicy().next(activity, 30 * MIB, young * MIB).growsYoungGeneration;
  expect([grows('busy', 8), grows('serving', 4), grows('serving', 8), grows('idle', 1)]).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

it('only an idle agent collects, when its heap has grown by a quarter', () => {
  const policy = new HeapPolicy();
  const collects = (activity, mib) => policy.next(activity, mib * MIB, MIB).collects;
  expect([collects('busy', 30), collects('serving', 30), collects('idle', 30)]).toEqual([false, false, true]);
  policy.collected(24 * MIB);
  expect([collects('idle', 29), collects('idle', 31), collects('serving', 31)]).toEqual([false, true, false]);
});

it('the garbage in a small heap is bounded', () => {
  const percent = (activity, mib) => new HeapPolicy().next(activity, mib * MIB, MIB).growthPercent;
  expect([percent('serving', 60), percent('busy', 60), percent('busy', 200), percent('idle', 60)]).toEqual([
    40, 80, 0, 0,
  ]);
  expect([percent('serving', 200), percent('serving', 600)]).toEqual([40, 0]);
});

it('the young generation of a burst is returned under a light load', () => {
  const saves = (activity, young) => new HeapPolicy().next(activity, 90 * MIB, young * MIB).savesMemory;
  expect([saves('serving', 16), saves('serving', 8), saves('busy', 32)]).toEqual([true, false, false]);
});

it('a heap that V8 has just shrunk is not collected again, unless it is small', () => {
  const collects = (before: number, after: number): boolean => {
    const policy = new HeapPolicy();
    policy.next('serving', before * MIB, MIB);
    return policy.next('idle', after * MIB, MIB).collects;
  };
  expect([collects(110, 50), collects(55, 50), collects(50, 25)]).toEqual([false, true, true]);
});

it('only the first collection compacts, and only a small heap', () => {
  const policy = new HeapPolicy();
  expect([policy.mayCompact(48 * MIB), policy.mayCompact(49 * MIB)]).toEqual([true, false]);
  policy.collected(24 * MIB);
  expect(policy.mayCompact(31 * MIB)).toBe(false);
});

it('a large heap is left to V8, as a collection would delay heartbeats', () => {
  const policy = new HeapPolicy();
  expect(policy.next('idle', 200 * MIB, MIB).collects).toBe(false);
});

it('the young generation passes 32 MiB only in a large heap', () => {
  const grows = (heap: number, young: number) =>
    new HeapPolicy().next('busy', heap * MIB, young * MIB).growsYoungGeneration;
  expect([grows(60, 16), grows(90, 32), grows(400, 32), grows(400, 128)]).toEqual([true, false, true, false]);
});
