import { enums, messages } from './definitions.json';

const SCALAR = /^(bool|bytes|double|float|string|s?fixed(32|64)|[su]?int(32|64))$/;

test('the definitions of all types that fields have are there', () => {
  const types = Object.values(messages as Readonly<Record<string, string>>)
    .flatMap((fields) => (fields === '' ? [] : fields.split(',')))
    .flatMap((field) => field.split(' ')[2]!.replace('*', '').split('>'));
  expect([...new Set(types)].filter((one) => !SCALAR.test(one) && !(one in messages) && !(one in enums))).toEqual([]);
  expect(types.length).toBeGreaterThan(4000);
});
