import { runInNewContext } from 'node:vm';
import { culpritsAmong } from './culprits';
import { mutationsOf, wrap } from './mutations';

const CODE = `// Größe: 1
const seen = [];
logger.info('ignored', 7);
if (2 < 3) seen.push(true);
seen;`;

const resultOf = (code: string): string => String(runInNewContext(code, { logger: { info: () => undefined } }));

test('each call, condition and constant has a mutation, except in comments and logging', () => {
  const results = mutationsOf(CODE).map((one) => [CODE.slice(one.start, one.end), resultOf(wrap(CODE, [one]))]);
  expect(Object.fromEntries(results)).toEqual({ '2 < 3': '', 2: '', 3: 'true', 'seen.push(true)': '', true: 'false' });
});

test('mutations that contain each other apply together', () => {
  expect(wrap(CODE, mutationsOf(CODE))).toContain('if (!((10 * 2) < (10 * 3))) false && (seen.push(!(true)));');
});

test.each<[string, (group: readonly number[]) => boolean, number[], number]>([
  ['none', () => false, [], 1],
  ['two', (group) => group.includes(2) || group.includes(8), [2, 8], 10],
  ['none if only a pair fails', (group) => group.includes(1) && group.includes(8), [], 5],
])('of eight suspects, %s are culprits', async (_name, fails, expected, runs) => {
  const trial = jest.fn((group: readonly number[]) => Promise.resolve(fails(group) ? 'finding' : undefined));
  const found: number[] = [];
  for await (const [culprit] of culpritsAmong([1, 2, 3, 4, 5, 6, 7, 8], trial)) found.push(culprit);
  expect(found).toEqual(expected);
  expect(trial.mock.calls.length).toBe(runs);
});
