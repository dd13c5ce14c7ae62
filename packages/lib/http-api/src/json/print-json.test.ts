import { parseWholeJson } from './parse-json';
import { printJson } from './print-json';

test.each([
  ['null'],
  ['[true,false,null,"x",1,-2.5,1000]'],
  ['{"a":{"b":[{}]},"c":""}'],
  ['{"flags":18446744073709551615,"safe":9007199254740991,"next":9007199254740993}'],
  ['"\\"\\\\\\n"'],
  ['{"__proto__":1}'],
])('%s is read and written without loss', (source) => {
  expect(printJson(parseWholeJson(source))).toBe(source);
});

test('is laid out as Go does, with markup escaped', () => {
  expect(printJson({ a: [1n, '<&>'], b: {}, c: [] }, '  ')).toBe(
    '{\n  "a": [\n    1,\n    "\\u003c\\u0026\\u003e"\n  ],\n  "b": {},\n  "c": []\n}',
  );
});
