import { exportOf, importOf } from './transfer';

const entry = { Key: 'a/"b"', Flags: '18446744073709551615', Value: '/wA=', ModifyIndex: 1 };

test('what is exported can be imported, with exact flags', () => {
  const text = exportOf([entry, { Key: 'empty', Flags: 0, Value: null, ModifyIndex: 2 }]);
  expect(text).toContain('"flags": 18446744073709551615,');
  expect(JSON.parse(text)).toHaveLength(2);
  expect(importOf(text)[1]).toEqual({ key: 'empty', flags: '0', value: '' });
  expect(exportOf([])).toBe('[\n\n]\n');
});

test.each([
  ['{}', /must contain a list/],
  ['[{"key": ""}]', /^\[0\]\.key/],
  ['[{"key": "a"}, {"key": "b", "flags": -1}]', /^\[1\]\.flags/],
  ['[{"key": "a", "value": "not base64"}]', /^\[0\]\.value/],
  ['[null]', /^\[0\]\.key/],
  ['[{"key": "a"}, {"key": "a", "namespace": "shop"}]', /several namespaces/],
  ['no json', /JSON/],
])('%s is refused', (text, message) => expect(() => importOf(text)).toThrow(message));
