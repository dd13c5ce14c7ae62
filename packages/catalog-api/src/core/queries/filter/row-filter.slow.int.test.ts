import { checkRecord } from '@tribune/http-api';
import { createQueryResources, QueryRun, type QueryResources } from '../query-run';
import { RowFilter } from './row-filter';

const LIMITS = { queryTimeMs: 60_000, replyBytesMax: 0 };
const rows = Array.from({ length: 300 }, (_, i) => ({ Node: `n${i}`, Output: 'x'.repeat(i * 10) }));
let resources: QueryResources;

beforeEach(() => (resources = createQueryResources(LIMITS)));
afterEach(() => resources.filters.stop());

const select = async (text: string, queryTimeMs = LIMITS.queryTimeMs): Promise<readonly object[]> => {
  const run = new QueryRun({ ...resources, limits: { ...LIMITS, queryTimeMs } }, () => true);
  return RowFilter.of(text, checkRecord, false)!.select(rows, (row) => row, run);
};

test.each([
  ['Node == n7', [rows[7]]],
  ['Node matches "^n29[0-9]$"', rows.slice(290)],
  // Long outputs, expensive patterns and long filters run in the worker thread.
  ['Output contains "y" or Node == n299', [rows[299]]],
  ['Node matches "^n{1,3}7$"', [rows[7]]],
  [Array.from({ length: 400 }, (_, i) => `Node == x${i}`).join(' or ') + ' or Node == n8', [rows[8]]],
])('%.40s', async (text, wanted) => {
  expect(await select(text)).toEqual(wanted);
});

test('rows with integers of 64 bits are filtered in the worker thread, too', async () => {
  const run = new QueryRun(resources, () => true);
  const row = { Node: 'n17', Definition: { Interval: 2n ** 60n } };
  expect(await RowFilter.of('Node matches "^n{1,3}17$"', checkRecord, false)!.select([row], (one) => one, run)).toEqual(
    [row],
  );
});

test('the worker thread reports the same error texts', async () => {
  const problem = 'Failed to create boolean expression evaluator: Selector "Bogus" is not valid';
  await expect(select('Bogus == 1')).rejects.toThrow(problem);
  await expect(select(`Bogus == 1 or ${'Node == a or '.repeat(100)}Node == a`)).rejects.toThrow(problem);
});

test('an expensive pattern is cancelled, other queries continue', async () => {
  const costly = select('Output matches "(x|xx|xxx){0,300}[yz]"', 300);
  const cheap = select('Node matches "^n{1,3}7$"');
  await expect(costly).rejects.toThrow('The query took too long');
  expect(await cheap).toEqual([rows[7]]);
});

test('a filter has less time than a query, and the error says what to change', async () => {
  await expect(select('Output matches "(x|xx|xxx){0,300}[yz]"')).rejects.toThrow(
    'The filter took too long and was cancelled. Use fewer conditions or a simpler pattern',
  );
});
