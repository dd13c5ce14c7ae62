import { parseInterpolation } from './interpolation';

const scope = {
  variables: new Map([['name.full', 'geo-db']]),
  match: (group: number) => ['geo-db', 'db'][group] ?? '',
};

test.each([
  ['plain', 'plain'],
  ['', ''],
  ['${name.full}', 'geo-db'],
  ['a-${ match(1) }-b-${match(9)}', 'a-db-b-'],
  ['$${name.full}', '${name.full}'],
  ['${"text"}${1}', 'text1'],
  ['${match(2) == "" ? "stable" : match(2)}', 'stable'],
  ['${match(1) != "" && !false ? "to-${match(1)}}" : "\\""}', 'to-db}'],
  ['${false ? "a" : true ? "b" : "c"}', 'b'],
  ['${1 + 2 * 3 - -4 % 3} ${(1 + 2) / 2} ${7 / 2.0} ${"0x10" + "010"}', '8 1 3.5 24'],
  ['${match(3 - "2")} ${2 >= 2.5} ${1 == "1"} ${true ? "07" : 1} ${1000000.0 * 2}', 'db false true 7 2e+06'],
  ['$$ a$b$', '$ a$b$'],
])('%s gives %s', (text, filled) => {
  expect(parseInterpolation(text)(scope)).toBe(filled);
});

test.each(['${name.full', '${name.full + name.full}', '${upper("a")}', '${1 ? 2 : 3}', '${"a}', '${}', '${1 = 1}'])(
  '%s is refused',
  (text) => {
    expect(() => parseInterpolation(text)(scope)).toThrow(/^expected/);
  },
);

test('nesting has a limit, and a long chain of operators needs no stack', () => {
  for (const opening of ['(', '-', '"${', 'true ? 1 : '])
    expect(() => parseInterpolation(`\${${opening.repeat(100_000)}`)).toThrow('nested more than 32 levels deep');
  expect(parseInterpolation(`\${0${' + 1'.repeat(20_000)}}`)(scope)).toBe('20000');
});

test('an unknown variable is an error', () => {
  expect(() => parseInterpolation('${name.other}')(scope)).toThrow('unknown variable accessed: name.other');
});
