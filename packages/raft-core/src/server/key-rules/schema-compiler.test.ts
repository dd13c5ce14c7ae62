import { compileSchema } from './schema-compiler';

const compiled = (schema) => compileSchema(JSON.stringify(schema));
const draft = (number) => `http://json-schema.org/draft-0${number}/schema#`;
const NESTED = { prefixItems: [{ type: 'string' }], examples: [{ $schema: draft(7) }] };

test.each([
  [{ multipleOf: 0.01 }, 19.99, 19.991],
  [{ multipleOf: 1e-8 }, -1e300, 1e-9],
  [{ multipleOf: 3 }, 0, 10],
  [{ required: ['constructor'] }, { constructor: 1 }, {}],
  [{ pattern: '^a\\u0020b$' }, 'a b', 'ab'],
  [{ pattern: '(?i)^\\pL+\\z' }, 'Äb', 'a1'],
  [NESTED, ['a'], [1]],
  [{ $schema: draft(4), minimum: 1, exclusiveMinimum: true }, 2, 1],
  [{ $schema: draft(6), const: 1 }, 1, 2],
  [{ $schema: 'https://json-schema.org/draft-07/schema', const: 1 }, 1, 2],
  [{ $schema: draft(7), items: [{ type: 'string' }] }, ['a'], [1]],
  [{ $schema: 'https://json-schema.org/draft/2019-09/schema', dependentRequired: { a: ['b'] } }, {}, { a: 1 }],
])('%j accepts %j and rejects %j', (schema, right, wrong) => {
  expect([right, wrong].map((value) => compiled(schema)(value))).toEqual([true, false]);
});

test('a wrong multiple is explained', () => {
  const validate = compiled({ multipleOf: 0.5 });
  validate(0.7);
  expect(validate.errors[0].message).toBe('must be multiple of 0.5');
});

test.each([
  [{ $async: true, type: 'integer' }, '$async is not a keyword'],
  [{ properties: { a: { $async: true, type: 'integer' } } }, 'async schema in sync schema'],
  [{ $schema: draft(3) }, 'the supported drafts are https://json-schema.org/draft/2020-12/schema, '],
  [{ multipleOf: 0 }, 'must be > 0'],
])('%j is refused', (schema, reason) => expect(() => compiled(schema)).toThrow(reason));
