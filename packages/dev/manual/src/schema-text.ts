import type { JsonSchema } from '@tribune/http-api';
import { CODE_WIDTH, fence } from './markdown';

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

export const schemaBlock = (schema: JsonSchema): string =>
  fence('text', schemaText(schema).split('\n').flatMap(wrapped).join('\n'));

/** Breaks a comment between words, a union before a `|`, and any other type before a `{`. */
function wrapped(line: string): readonly string[] {
  const [, indent = '', comment] = /^( *)(\/\/ )?/.exec(line)!;
  const [first = '', ...parts] = line.trimStart().split(comment ? ' ' : / (?=[|{])/);
  const lines = [indent + first];
  for (const part of parts)
    if (lines.at(-1)!.length + part.length < CODE_WIDTH) lines.push(`${lines.pop()!} ${part}`);
    else lines.push(`${indent}${comment ?? '  '}${part}`);
  return lines;
}

/** Returns the names of the records that a schema refers to. */
export const recordsIn = (schema: JsonSchema): readonly string[] => [
  ...new Set(Array.from(JSON.stringify(schema).matchAll(/#\/components\/schemas\/([^"]+)/g), ([, name]) => name!)),
];
