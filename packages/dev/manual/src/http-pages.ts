import type { Content, JsonSchema, Operations, Parameter } from '@tribune/http-api';
import { httpApi } from '@tribune/http-api/operations';
import { ERROR_CODE_HEADER, ERROR_CODES } from '@tribune/platform/http-error';
import { anchorOf, code, groupBy, page, prose, sentence, table } from './markdown';
import { recordsIn, schemaBlock, schemaText } from './schema-text';

type Bodies = Readonly<Record<keyof Content, { readonly schema: JsonSchema }>>;

interface DescribedOperation {
  readonly summary: string;
  readonly tags: readonly string[];
  readonly parameters: readonly ((Parameter & { readonly in: string }) | { readonly $ref: string })[];
  readonly requestBody?: { readonly content: Bodies };
  readonly responses: Readonly<Record<string, { readonly description?: string; readonly content?: Bodies }>>;
}

/** The pages use these parts of the agent's OpenAPI document. */
export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, DescribedOperation>>>>;
  readonly components: {
    readonly schemas: Readonly<Record<string, JsonSchema>>;
    readonly parameters: Readonly<Record<string, Parameter>>;
  };
}

const INTRODUCTION = `Every agent serves this API on port 8500, and describes it at \`/v1/openapi.json\` for client generators. Send an [ACL token](../concepts/acls.md) as \`X-Consul-Token\` or \`Authorization: Bearer\`. Errors are plain text, with [these status codes](limits.md#status-codes). A route with \`index\` supports [blocking queries](../concepts/consistency.md). The last part of a path in braces can contain slashes.`;

export function httpApiPage({ paths, components }: OpenApi): string {
  const operations = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ name: `${method.toUpperCase()} ${path}`, operation })),
  );
  return page('HTTP API', [
    INTRODUCTION,
    '## Common parameters',
    parameterTable(Object.values(components.parameters)),
    '## Error codes',
    `Where the status does not tell why a request failed, the header ${code(ERROR_CODE_HEADER)} does. Codes are stable, and later releases may add more.`,
    table(
      ['code', 'meaning'],
      Object.entries(ERROR_CODES).map(([name, meaning]) => [code(name), meaning]),
    ),
    ...groupBy(operations, ({ operation }) => operation.tags[0]!).flatMap(([area, members]) => [
      `## ${area}`,
      ...members.flatMap(({ name, operation }) => section(name, operation)),
    ]),
  ]);
}

export function httpRecordsPage({ components }: OpenApi): string {
  return page('HTTP records', [
    'The [HTTP API](http-api.md) reads and returns these JSON objects. A field with `?` is optional.',
    ...Object.entries(components.schemas)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([name, schema]) => [`## ${name}`, schemaBlock(schema), recordLinks(schema, '')]),
  ]);
}

function section(name: string, { summary, parameters, requestBody, responses }: DescribedOperation): readonly string[] {
  const common = parameters.flatMap((one) => ('$ref' in one ? [code(one.$ref.split('/').at(-1)!)] : []));
  const own = parameters.flatMap((one) => ('$ref' in one || one.in !== 'query' ? [] : [one]));
  const { 200: success, default: _, ...others } = responses;
  return [
    `### ${code(name)}`,
    sentence(prose(summary)) + permissions(name),
    parameterTable(own),
    common.length === 0 ? '' : `[Common parameters](#common-parameters): ${common.join(', ')}.`,
    ...bodies('Request', requestBody?.content),
    ...bodies('Response', success?.content),
    ...Object.entries(others).map(
      ([status, { description = '' }]) => `Status ${status}: ${sentence(prose(description))}`,
    ),
  ];
}

function permissions(name: string): string {
  const { needs = [] } = (httpApi as Operations)[name as keyof Operations]!;
  if (needs === 'varies') return ' The required permissions depend on the request.';
  return needs.length === 0 ? '' : ` It needs ${needs.map(code).join(' and ')}.`;
}

const parameterTable = (parameters: readonly Parameter[]): string =>
  table(
    ['parameter', 'meaning'],
    parameters.map(({ name, required, description }) => [
      code(name) + (required ? ' (required)' : ''),
      sentence(prose(description)),
    ]),
  );

const bodies = (label: string, content: Bodies = {}): readonly string[] =>
  Object.entries(content).flatMap(([mediaType, { schema }]) => {
    if (mediaType !== 'application/json') return [`${label}: ${code(mediaType)}.`];
    const text = schemaText(schema);
    const links = recordLinks(schema, 'http-records.md');
    return text.includes('\n')
      ? [`${label}:`, schemaBlock(schema), links]
      : [`${label}: ${code(text)}. ${links}`.trim()];
  });

function recordLinks(schema: JsonSchema, file: string): string {
  const links = recordsIn(schema).map((name) => `[${name}](${file}#${anchorOf(name)})`);
  return links.length === 0 ? '' : `See ${links.join(', ')}.`;
}
