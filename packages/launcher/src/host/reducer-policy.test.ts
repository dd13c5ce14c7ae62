import { ReducerPolicy } from './reducer-policy';

test('an early suspension lasts until the reducer is needed, and is not repeated when the heap has shrunk', () => {
  const policy = new ReducerPolicy();
  expect([policy.runs(false, 2_000), policy.runs(false, 20_000)]).toEqual([false, false]);
  expect([policy.runs(true, 21_000), policy.runs(false, 30_000)]).toEqual([true, true]);
});

test('the reducer of an agent that has started slowly may be at work, and is not suspended', () => {
  expect(new ReducerPolicy().runs(false, 8_000)).toBe(true);
});
