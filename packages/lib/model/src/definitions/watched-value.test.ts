import { watchedValue } from './watched-value';

test('the session of a free key is there', () => {
  expect(watchedValue('key', [{ Key: 'a', Flags: 2n ** 64n - 1n }])).toEqual([
    { Key: 'a', Flags: 2n ** 64n - 1n, Session: '' },
  ]);
  expect(watchedValue('keyprefix', [{ Key: 'a', Session: 's' }])).toEqual([{ Key: 'a', Session: 's' }]);
  expect(watchedValue('key', null)).toBeNull();
});

test('the definition of a check has all its members', () => {
  const [check] = watchedValue('checks', [{ CheckID: 'a', Definition: { HTTP: 'http://a' } }]) as never[];
  expect(check).toMatchObject({ CheckID: 'a', Definition: { HTTP: 'http://a', TCP: '', Interval: '0s' } });
  expect(watchedValue('service', [{ Checks: [{ Definition: {} }] }])).toMatchObject([
    { Checks: [{ Definition: { Timeout: '0s', Header: null } }] },
  ]);
});

test('services, nodes and events stay as they are', () => {
  expect(watchedValue('services', { web: [] })).toEqual({ web: [] });
  expect(watchedValue('nodes', [{ Node: 'a' }])).toEqual([{ Node: 'a' }]);
});
