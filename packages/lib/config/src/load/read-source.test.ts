import { readSource } from './read-source';

const read = (format: 'json' | 'hcl', text: string) => readSource({ name: 'file', format, text });

test.each([
  ['json', ''],
  ['json', ' \n'],
  ['json', 'null'],
  ['hcl', ''],
] as const)('a %s file with %j in it says nothing, and nothing wrong', (format, text) => {
  expect(read(format, text)).toEqual({ tree: {} });
});

test.each(['[]', '1', '{'])('%s is no configuration', (text) => {
  expect(read('json', text)).toEqual({ problem: expect.stringMatching(/^invalid JSON: /) });
});

test.each([
  ['{\n  "a": 1\n  "b": 2\n}', 'line 3, column 3: '],
  ['{"a": secret}', 'line 1, column 7: expected a value; strings need quotation marks'],
  ['{"a": 1,\n}', 'line 2, column 1: '],
])('%j is refused with the place', (text, problem) => {
  expect(read('json', text)).toEqual({ problem: expect.stringContaining(`invalid JSON: ${problem}`) });
});
