import type { JsonObject } from '../catalog';
import { checkDefinitionFromJson } from './check-definition-json';
import { bodyPattern, statusTest } from './check-expectations';
import { leasedDefinitionFrom, leasedDefinitionJson } from './leased-check';

const HTTP = { Name: 'c', HTTP: 'http://web/', Interval: '1s' };
const read = (fields: JsonObject, source: 'http' | 'file' = 'http') =>
  checkDefinitionFromJson({ ...HTTP, ...fields }, source);

test('a list of status codes has single codes and ranges', () => {
  const allows = statusTest('200-204, 401');
  expect([199, 200, 204, 205, 401].map(allows)).toEqual([false, true, true, false, true]);
});

test.each([
  ['200,401', '200,401'],
  [401, '401'],
  [[401], '401'],
  [[200, '300-399'], '200,300-399'],
])('the status codes can be written as %j', (given, expectedStatus) => {
  for (const source of ['http', 'file'] as const)
    expect(read({ expected_status: given }, source)).toMatchObject({ definition: { expectedStatus }, problems: [] });
});

test.each([
  '"status":\\s*"(UP|ok)"',
  '(?i)^работает$',
  '[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}',
  '(\\d{1,3}\\.){3}\\d{1,3}',
  'C:\\\\Program Files',
])('the pattern %s is valid', (ExpectedBody) => {
  expect(read({ ExpectedBody }).problems).toEqual([]);
});

test('a pattern on which backtracking would never end is matched', () => {
  expect(bodyPattern('^(a+)+$').isIn(`${'a'.repeat(16_000)}b`)).toBe(false);
});

test.each<[JsonObject, string]>([
  [{ ExpectedStatus: '2xx' }, 'ExpectedStatus is invalid: "2xx" is neither a status code nor a range such as 200-299'],
  [{ ExpectedStatus: '299-200' }, '"299-200" is neither'],
  [{ ExpectedStatus: '200,' }, '"" is neither'],
  [{ ExpectedStatus: true }, 'cannot unmarshal bool'],
  [{ ExpectedBody: '(?=up)' }, 'ExpectedBody is invalid: error parsing regexp'],
  [{ ExpectedBody: 'a'.repeat(257) }, 'longer than 256 characters'],
  [{ ExpectedBody: '[ab]{200}' }, 'too complex'],
  [{ ExpectedBody: '((abcdef){100}){10}' }, 'too complex'],
  [{ ExpectedBody: '\\pL' }, 'not supported'],
  [{ ExpectedBody: '(?i)[A-\\x{1e900}]' }, 'not supported'],
  [{ ExpectedBody: 'up', Method: 'HEAD' }, 'has no body'],
  [{ ExpectedBody: 'up', HTTP: '', TCP: 'web:80' }, 'ExpectedBody can only be set for HTTP checks'],
  [{ StartPeriod: '-1s' }, 'StartPeriod must not be negative'],
  [{ StartPeriod: '1s', HTTP: '', Interval: '0s', TTL: '5s' }, 'StartPeriod cannot be set for TTL or Alias checks'],
])('%j is refused', (fields, text) => {
  expect(read(fields).problems).toMatchObject([{ text: expect.stringContaining(text) }]);
});

test('a definition without the fields is stored as in earlier versions, whose last results therefore still count', () => {
  expect(JSON.stringify(read({}).definition)).not.toMatch(/expected|startPeriod/);
});

test("a leased instance's check keeps the fields", () => {
  const { definition } = read({ ExpectedStatus: 401, ExpectedBody: 'up', StartPeriod: '1m' });
  const json = leasedDefinitionJson(definition);
  expect(leasedDefinitionFrom(json, 'c')).toMatchObject({
    ...{ expectedStatus: '401', expectedBody: 'up', startPeriodNs: 60e9 },
  });
});
