import { runInNewContext } from 'node:vm';
import { constraintProblem } from '../extensions/version-constraint';
import { pemBlocks } from './pem';
import { uriProblem } from './uri';

test('blocks are found between other lines', () => {
  const text =
    'subject=web\r\n-----BEGIN A B-----\r\neHg=\r\n-----END A B-----\n-----BEGIN C-----\neQ==\n-----END C-----';
  expect(pemBlocks(text)).toEqual([
    { label: 'A B', content: Buffer.from('xx') },
    { label: 'C', content: Buffer.from('y') },
  ]);
});

test('texts that nearly match are refused, at a length for which a quadratic search takes an hour', () => {
  const many = 2_000_000;
  const check = (): void => {
    expect(pemBlocks(`-----BEGIN A-----${'\n'.repeat(many)}`)).toEqual([]);
    expect(constraintProblem(`${' '.repeat(many)}x`)).toBeDefined();
    expect(constraintProblem(`1.${'a'.repeat(many)}!`)).toBeDefined();
    expect(uriProblem(`http://${':'.repeat(many)}]`, true)).toBeDefined();
  };
  // Jest cannot interrupt a test that never yields.
  runInNewContext('check()', { check }, { timeout: 180_000 });
});
