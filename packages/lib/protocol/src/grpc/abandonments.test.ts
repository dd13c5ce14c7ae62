import { Abandonments } from './abandonments';

test.each([
  ['the connections that a stall has left behind', [0, 1, 1, 2, 5, 900], false],
  ['stalls that are far apart', [0, 1, 60_000, 60_001, 120_000, 120_001], false],
  ['a client that tries again and again', [0, 1_000, 2_600], true],
  ['a client that does so rapidly', Array.from({ length: 25 }, (_, at) => at * 100), true],
])('%s', (_, times, isRefusal) => {
  const abandonments = new Abandonments();
  expect(times.map((ms) => abandonments.repeats('10.0.0.1', ms)).includes(true)).toBe(isRefusal);
});

test('clients are counted apart', () => {
  const abandonments = new Abandonments();
  expect([1, 2, 3].map((at) => abandonments.repeats(`10.0.0.${at}`, at * 2_000))).not.toContain(true);
});
