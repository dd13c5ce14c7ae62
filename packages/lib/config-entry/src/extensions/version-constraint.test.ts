import { fitsConstraints } from './version-constraint';

test.each([
  ['1.36.4', '', true],
  ['1.36.4', '>= 1.33', true],
  ['1.36.4', '>= 1.33, < 1.36', false],
  ['1.36.4', '< 1.36.10', true],
  ['1.36.4', '~> 1.36.0', true],
  ['1.36.4', '~> 1.35.0', false],
  ['1.36.4', '~> 1.3', true],
  ['2.0.0', '~> 1.3', false],
  ['1.36.0', '1.36', true],
  ['1.36.1', '!= 1.36.1', false],
])('%s fits "%s": %s', (version, constraints, expected) => {
  expect(fitsConstraints(version, constraints)).toBe(expected);
});
