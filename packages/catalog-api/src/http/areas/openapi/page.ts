import type { JsonSchema } from '@tribune/http-api';
import { escapeHtml } from '../../path';
import type { OpenApiDocument, OperationObject, ParameterObject, ResponseObject } from './document';

/** The document for people: complete HTML without scripts, which search, print and work offline. */
export function pageOf(document: OpenApiDocument): string {
  const { tags, paths, components } = document;
  const page = new Page(components);
  const operations = Object.entries(paths).flatMap(([path, item]) =>
    Object.entries(item).map(([method, operation]) => ({ area: operation.tags[0]!, path, method, operation })),
  );
  const areas = tags.map(({ name }) => {
    const own = operations.filter(({ area }) => area === name);
    return `<h2 id="${name}">${name}</h2>${own.map((one) => page.operation(one.method, one.path, one.operation)).join('')}`;
  });
  const records = Object.entries(components.schemas).map(([name, schema]) => page.record(name, schema));
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Tribune: HTTP API</title>
<link rel="stylesheet" href="openapi.css">
<h1>HTTP API</h1>
<p>The same as <a href="openapi.json">OpenAPI 3.1</a>, for tools.
<nav>${[...tags.map(({ name }) => name), 'records'].map((name) => `<a href="#${name}">${name}</a>`).join('')}</nav>
${areas.join('\n')}
<h2 id="records">records</h2>
${records.join('')}
</html>
`;
}

const code = (text: string): string => `<code>${escapeHtml(text)}</code>`;
/** Descriptions mark code as Markdown does. */
const prose = (text: string): string => escapeHtml(text).replace(/`([^`]+)`/g, '<code>$1</code>');

class Page {
  constructor(private readonly components: OpenApiDocument['components']) {}

  operation(method: string, path: string, { summary, parameters, requestBody, responses }: OperationObject): string {
    const answers = Object.entries(responses).map(([status, response]) => this.answer(status, response));
    return `<details><summary><span class="method ${method}">${method.toUpperCase()}</span>${code(path)}
<span>${prose(summary)}</span></summary>
${this.parameters(parameters)}${requestBody ? `<h3>Body</h3>${contents(requestBody.content)}` : ''}${answers.join('')}</details>`;
  }

  record(name: string, schema: JsonSchema): string {
    return `<details id="${name}"><summary>${code(name)}</summary><pre>${typeText(schema)}</pre></details>`;
  }

  private parameters(all: OperationObject['parameters']): string {
    const rows = all.map((one) => {
      const found = '$ref' in one ? this.components.parameters[nameOf(one.$ref)]! : one;
      return found.in === 'path' ? '' : row(found);
    });
    const table = rows.join('');
    return table === '' ? '' : `<h3>Query</h3><table>${table}</table>`;
  }

  private answer(status: string, given: OperationObject['responses'][string]): string {
    const { description, content }: ResponseObject =
      '$ref' in given ? this.components.responses[nameOf(given.$ref)]! : given;
    const title = status === 'default' ? 'Otherwise' : status;
    return `<h3>${title}: ${prose(description)}</h3>${content ? contents(content) : ''}`;
  }
}

const row = ({ name, description = '', schema, required }: ParameterObject): string =>
  `<tr><td>${code(name)}${required ? ' (required)' : ''}<td>${typeText(schema)}<td>${prose(description)}</tr>`;

const contents = (content: NonNullable<ResponseObject['content']>): string =>
  Object.entries(content)
    .map(([type, { schema }]) => `${escapeHtml(type)}<pre>${typeText(schema)}</pre>`)
    .join('');

const nameOf = (reference: string): string => reference.slice(reference.lastIndexOf('/') + 1);

/** A schema in the manner of TypeScript, with links to the records. */
function typeText(schema: JsonSchema, indent = '\n'): string {
  const { $ref, type, enum: values, anyOf, oneOf, properties, additionalProperties, items, required = [] } = schema;
  if ($ref !== undefined) return `<a href="#${nameOf($ref)}">${nameOf($ref)}</a>`;
  const options = anyOf ?? oneOf;
  if (options) return options.map((one) => typeText(one, indent)).join(' | ');
  if (values) return values.map((value) => escapeHtml(JSON.stringify(value))).join(' | ');
  const orNull = Array.isArray(type) && type.includes('null') ? ' | null' : '';
  if (items) return `${typeText(items, indent)}[]${orNull}`;
  if (additionalProperties) return `{ [name]: ${typeText(additionalProperties, indent)} }${orNull}`;
  if (properties) {
    const inner = `${indent}  `;
    const members = Object.entries(properties).map(
      ([name, one]) => `${inner}${name}${required.includes(name) ? '' : '?'}: ${typeText(one, inner)}`,
    );
    return `{${members.join('')}${indent}}${orNull}`;
  }
  return [type ?? 'any'].flat().join(' | ');
}
