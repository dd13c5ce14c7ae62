import { HeapPolicy } from './heap-policy';

const MIB = 1 << 20;

const calm = (policy: HeapPolicy, mib = 1): void => {
  for (let i = 0; i < 9; i++) policy.next(0.1, mib * MIB, MIB);
};

it('the young generation grows until an agent is calm, and again with the next load', () => {
  const policy = new HeapPolicy();
  const grows = (load: number): boolean => policy.next(load, 30 * MIB, MIB).growsYoungGeneration;
  expect([grows(0.9), grows(0.1)]).toEqual([true, true]);
  calm(policy);
  expect([grows(0.1), grows(0.9), grows(0.1)]).toEqual([false, true, true]);
});

it('a calm agent collects when its heap has grown by a quarter', () => {
  const policy = new HeapPolicy();
  const collects = (load: number, mib: number): boolean => policy.next(load, mib * MIB, MIB).collects;
  expect([collects(0.9, 30), collects(0.1, 30)]).toEqual([false, false]);
  calm(policy);
  expect(collects(0.1, 30)).toBe(true);
  policy.collected(24 * MIB);
  expect([collects(0.1, 29), collects(0.1, 31), collects(0.9, 31)]).toEqual([false, true, false]);
});

it('a heap that V8 has just shrunk is not collected again, unless it is small', () => {
  const collects = (before: number, after: number): boolean => {
    const policy = new HeapPolicy();
    calm(policy, before);
    return policy.next(0, after * MIB, MIB).collects;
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
  calm(policy, 200);
  expect(policy.next(0, 200 * MIB, MIB).collects).toBe(false);
});

it('the young generation passes 32 MiB only in a large heap', () => {
  const grows = (heap: number, young: number) =>
    new HeapPolicy().next(0.9, heap * MIB, young * MIB).growsYoungGeneration;
  expect([grows(60, 16), grows(90, 32), grows(400, 32), grows(400, 128)]).toEqual([true, false, true, false]);
});
