import { fitting } from './room';

test('a large value is encoded only if there is room for its text, and a small one always', () => {
  const large = { Checks: Array(10).fill({ Notes: 'x'.repeat(500_000) }) };
  expect(fitting(large, 100 << 20)).toBe(large);
  expect(() => fitting(large, 10 << 20)).toThrow('nearly used up');
  expect(fitting({ Notes: 'x' }, 0)).toEqual({ Notes: 'x' });
});
