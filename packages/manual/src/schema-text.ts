import type { JsonSchema } from '@tribune/http-api';

/** Prints a schema like a TypeScript type. Records appear by name. */
export function schemaText(schema: JsonSchema, newline = '\n'): string {
  const { $ref, type, enum: values, anyOf, oneOf, properties, additionalProperties, items, required = [] } = schema;
  if ($ref !== undefined) return $ref.slice($ref.lastIndexOf('/') + 1);
  const options = anyOf ?? oneOf;
  if (options) return options.map((one) => schemaText(one, newline)).join(' | ');
  if (values) return values.map((value) => JSON.stringify(value)).join(' | ');
  const orNull = Array.isArray(type) && type.includes('null') ? ' | null' : '';
  if (items) return `Array<${schemaText(items, newline)}>${orNull}`;
  if (additionalProperties) return `{ [name]: ${schemaText(additionalProperties, newline)} }${orNull}`;
  if (!properties) return [type ?? 'any'].flat().join(' | ');
  const inner = `${newline}  `;
  const fields = Object.entries(properties).map(([name, field]) => {
    const comment = field.description === undefined ? '' : `${inner}// ${field.description}`;
    return `${comment}${inner}${name}${required.includes(name) ? '' : '?'}: ${schemaText(field, inner)}`;
  });
  return `{${fields.join('')}${newline}}${orNull}`;
}

/** Returns the names of the records that a schema refers to. */
export const recordsIn = (schema: JsonSchema): readonly string[] => [
  ...new Set(Array.from(JSON.stringify(schema).matchAll(/#\/components\/schemas\/([^"]+)/g), ([, name]) => name!)),
];
