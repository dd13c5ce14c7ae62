import { OptimiserPolicy } from './optimiser-policy';

it('V8 optimises until an agent has rested for ten checks, and again with the next work', () => {
  const policy = new OptimiserPolicy();
  const during = (checks: number, share: number) => Array.from({ length: checks }, () => policy.optimises(share));
  expect(during(9, 0.02)).not.toContain(false);
  expect(during(2, 0.02)).toEqual([false, false]);
  expect([...during(1, 0.05), ...during(9, 0)]).not.toContain(false);
});
