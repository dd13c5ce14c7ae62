import { compareUtf8, encodeJson, joinMap, sortedMap, writeIndented } from './go-json';

test.each([
  [{ a: 1, b: [true, null, 'x'] }, '{"a":1,"b":[true,null,"x"]}'],
  [18446744073709551615n, '18446744073709551615'],
  ['<a&b>', '"\\u003ca\\u0026b\\u003e"'],
  ['line\u2028sep\u2029', '"line\\u2028sep\\u2029"'],
  ['\b\f\n\r\t\u0001\u007f"\\', '"\\u0008\\u000c\\n\\r\\t\\u0001\u007f\\"\\\\"'],
  ['half \ud800 pair 😀', '"half \\ufffd pair 😀"'],
  [{ gone: undefined, here: '' }, '{"here":""}'],
  [[], '[]'],
  [{}, '{}'],
  [NaN, 'null'],
  [1e-5, '0.00001'],
])('%j is encoded as in Go', (value, text) => {
  expect(encodeJson(value)).toBe(text);
});

test('indented JSON has four spaces per level and a final line feed; empty containers stay on one line', () => {
  expect(encodeJson({ a: [1, {}], b: [] }, 'pretty')).toBe(
    '{\n    "a": [\n        1,\n        {}\n    ],\n    "b": []\n}\n',
  );
});

test.each(['compact', 'indented', 'pretty'] as const)('a %s map of encoded values equals the encoded map', (layout) => {
  const encode = (value: unknown) => (layout === 'compact' ? encodeJson(value) : writeIndented(value, '\n    '));
  for (const map of [{}, { a: {} }, { 'b<': { x: [1, {}] }, 9: [], 10: null, '😀': 1, '\uff5e': 'x' }]) {
    const texts = new Map(Object.entries(map).map(([key, value]) => [key, encode(value)]));
    expect(joinMap(texts, layout)).toBe(encodeJson(sortedMap(map), layout));
  }
});

test('map keys are sorted by their UTF-8 bytes', () => {
  expect(Object.keys(sortedMap({ b: 1, a: 2, B: 3 })!)).toEqual(['B', 'a', 'b']);
  expect(encodeJson(sortedMap({ a: 1, 9: 2, 10: 3 }))).toBe('{"10":3,"9":2,"a":1}');
  // U+FF5E comes before U+1F600 in UTF-8, after it in UTF-16.
  expect(compareUtf8('\uff5e', '😀')).toBeLessThan(0);
});
