import { skipUnless } from './skipping';

afterEach(() => jest.restoreAllMocks());

test('with what they need, tests are defined as usual', () => {
  expect(skipUnless(true, 'a teapot')).toEqual({ test, describe });
});

test('without it, tests, tables and blocks are skipped, and say why', () => {
  const [skip, body] = [jest.fn(), jest.fn()];
  const each = jest.fn(() => skip);
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  for (const block of [test, describe]) Object.assign(jest.spyOn(block, 'skip').mockImplementation(skip), { each });
  const lacking = skipUnless(false, 'a teapot');
  lacking.test('a test', body, 5);
  lacking.test.each([1, 2])('row %d', body);
  lacking.describe('a block', body);
  expect(each.mock.calls).toEqual([[[1, 2]]]);
  expect(skip.mock.calls).toEqual([
    ['a test (needs a teapot)', body, 5],
    ['row %d (needs a teapot)', body],
    ['a block (needs a teapot)', body],
  ]);
  expect(write).toHaveBeenLastCalledWith('Skipped, needs a teapot: a block\n');
});
