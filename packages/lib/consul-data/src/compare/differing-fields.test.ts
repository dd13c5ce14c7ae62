import { differingFields } from './differing-fields';

test.each([
  [{ a: null, b: 0, c: { d: [] } }, {}, []],
  [{ at: '2026-01-01T01:00:00.380+01:00' }, { at: '2026-01-01T00:00:00.38Z' }, []],
  [{ at: '2026-01-01T00:00:01Z' }, { at: '2026-01-01T00:00:00Z' }, ['at']],
  [{ meta: { empty: '' } }, { meta: null }, ['meta']],
  [{ tags: [''] }, { tags: [] }, ['tags']],
  [
    { list: [{ port: 1 }], value: Buffer.of(1) },
    { list: [{ port: 2 }], value: Buffer.of(2) },
    ['list.0.port', 'value'],
  ],
])('%j and %j differ in %j', (a, b, fields) => {
  expect(differingFields(a, b)).toEqual(fields);
});
