import { Query } from '@tribune/platform/http';
import { eventQuery } from './event-query';
import { momentOf, parseSpan } from './moment';

const NOW = Date.UTC(2026, 11, 23);
const read = (text: string) => eventQuery(Query.parse(text)!, NOW);

test('without parameters: the newest hundred changes', () => {
  expect(read('')).toEqual({ order: 'newestFirst', limit: 100 });
});

test('every parameter', () => {
  expect(
    read('kind=check,kv&kind=acl&subject=key/app/&by=ci&since=2h&until=2026-12-22T23:00:00Z&limit=5&cursor=x'),
  ).toEqual({
    kinds: ['check', 'kv', 'acl'],
    subject: { of: 'keyPrefix', name: 'app/' },
    author: 'ci',
    sinceMs: NOW - 2 * 3_600_000,
    untilMs: NOW - 3_600_000,
    order: 'newestFirst',
    limit: 5,
    cursor: 'x',
  });
});

test.each([
  ['key/app/color', { of: 'key', name: 'app/color' }],
  ['key/', { of: 'keyPrefix', name: '' }],
  ['service/web', { of: 'service', name: 'web' }],
  ['node/n1', { of: 'node', name: 'n1' }],
  ['service-defaults/web', { of: 'entry', kind: 'service-defaults', name: 'web' }],
])('the subject %s', (text, subject) => {
  expect(read(`subject=${text}`).subject).toEqual(subject);
});

test.each([
  ['kind=keys', 'Invalid kind "keys": it must be one of kv, node, service'],
  ['subject=web', 'Invalid subject "web": it must be like key/app/color'],
  ['subject=node/', 'Invalid subject "node/"'],
  ['since=yesterday', 'Invalid since "yesterday": it must be a time such as'],
  ['until=-1h', 'Invalid until "-1h"'],
  ['limit=0', 'Invalid limit "0": it must be a number from 1 to 1000'],
  ['limit=1001', 'Invalid limit "1001"'],
])('%s is refused', (text, reason) => {
  expect(() => read(text)).toThrow(reason);
});

test('durations can have days', () => {
  expect([parseSpan('7d'), parseSpan('1d12h'), parseSpan('90m'), parseSpan('d'), parseSpan('1dx')]).toEqual([
    604_800_000,
    129_600_000,
    5_400_000,
    undefined,
    undefined,
  ]);
  expect(momentOf('since', '', NOW)).toBeUndefined();
});
