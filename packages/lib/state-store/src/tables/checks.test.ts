import { CheckTable } from './checks';

test('the lists of instances that are gone do not pile up', () => {
  const checks = new CheckTable();
  const first = checks.ofInstance('node', 'job-0');
  expect(checks.ofInstance('node', 'job-0')).toBe(first);
  for (let job = 1; job <= 3_000; job++) checks.ofInstance('node', `job-${job}`);
  expect(checks.ofInstance('node', 'job-0')).not.toBe(first);
});
