import {
  type Content,
  type JsonSchema,
  type Method,
  type Operation,
  type Operations,
  type Parameter,
} from '@tribune/http-api';
import { reachOf, SHARED_PARAMETERS } from '@tribune/http-api/operations';
import { TRIBUNE_VERSION } from '@tribune/platform';
import { Components, type Records } from './components';

type Contents = Readonly<Record<string, { readonly schema: JsonSchema }>>;
export interface ResponseObject {
  readonly description: string;
  readonly headers?: object;
  readonly content?: Contents;
}
export type ParameterObject = Omit<Parameter, 'description'> & {
  readonly in: 'path' | 'query';
  readonly description?: string;
};
type Reference = { readonly $ref: string };

export interface OperationObject {
  readonly operationId: string;
  readonly summary: string;
  readonly tags: readonly string[];
  readonly parameters: readonly (ParameterObject | Reference)[];
  readonly requestBody?: { readonly content: Contents };
  readonly responses: Readonly<Record<string, ResponseObject | Reference>>;
}
type PathItem = Readonly<Record<string, OperationObject>>;

/** OpenAPI 3.1, as far as we use it. */
export interface OpenApiDocument {
  readonly openapi: string;
  readonly info: object;
  readonly tags: readonly { readonly name: string }[];
  readonly paths: Readonly<Record<string, PathItem>>;
  readonly components: {
    readonly schemas: Readonly<Record<string, JsonSchema>>;
    readonly parameters: Readonly<Record<string, ParameterObject>>;
    readonly headers: object;
    readonly responses: Readonly<Record<string, ResponseObject>>;
  };
}

const ERROR: ResponseObject = {
  description: 'An error, as one sentence',
  content: { 'text/plain': { schema: { type: 'string' } } },
};
const INDEX = { description: 'Pass it as `index` to wait for the next change', schema: { type: 'integer' } };
const inQuery = ({ askedOfServers: _, ...one }: Parameter): ParameterObject => ({ ...one, in: 'query' });

/** @param records those that the operations name */
export function openApiDocument(operations: Operations, records: Records): OpenApiDocument {
  const components = new Components(records);
  const paths: Record<string, Record<string, OperationObject>> = {};
  for (const [name, operation] of Object.entries(operations)) {
    const [method, path] = name.split(' ') as [Method, string];
    const item = (paths[path] ??= {});
    item[method.toLowerCase()] = operationObject(method, path, operation, components);
  }
  const sorted = Object.entries(paths).sort(([a], [b]) => (a < b ? -1 : 1));
  const tags = [...new Set(sorted.map(([path]) => areaOf(path)))].map((name) => ({ name }));
  return {
    openapi: '3.1.1',
    info: { title: 'Tribune', summary: 'The HTTP API of Consul 1.22', version: TRIBUNE_VERSION },
    tags,
    paths: Object.fromEntries(sorted),
    components: {
      schemas: components.schemas,
      parameters: Object.fromEntries(SHARED_PARAMETERS.map((one) => [one.name, inQuery(one)])),
      headers: { Index: INDEX },
      responses: { Error: ERROR },
    },
  };
}

function operationObject(method: Method, path: string, operation: Operation, components: Components): OperationObject {
  const { summary, body } = operation;
  const contents = (content: Content): Contents =>
    Object.fromEntries(Object.entries(content).map(([type, schema]) => [type, { schema: components.refer(schema) }]));
  return {
    operationId: idOf(method, path),
    summary,
    tags: [areaOf(path)],
    parameters: [...pathParameters(path), ...queryParameters(method, operation)],
    ...(body && { requestBody: { content: contents(body) } }),
    responses: responsesOf(operation, contents),
  };
}

function responsesOf(
  { answer, others = {}, query = [] }: Operation,
  contents: (content: Content) => Contents,
): OperationObject['responses'] {
  const headers = query.includes('index') ? { 'X-Consul-Index': { $ref: '#/components/headers/Index' } } : undefined;
  const further = Object.entries(others).map(([status, { description, content }]) => [
    status,
    { description, ...(content && { content: contents(content) }) },
  ]);
  return {
    200: { description: 'Done', ...(headers && { headers }), ...(answer && { content: contents(answer) }) },
    ...Object.fromEntries(further),
    default: { $ref: '#/components/responses/Error' },
  };
}

const pathParameters = (path: string): readonly ParameterObject[] =>
  [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => ({
    name: name!,
    in: 'path',
    required: true,
    schema: { type: 'string' },
  }));

/** The dispatcher indents the JSON of every route, and reads the message of every change. */
function queryParameters(method: Method, operation: Operation): OperationObject['parameters'] {
  const { query = [], answer = {} } = operation;
  const all = [
    ...query,
    ...(reachOf(method, operation).hasHistory ? ['message' as const] : []),
    ...('application/json' in answer ? ['pretty' as const] : []),
  ];
  return all.map((one) => (typeof one === 'string' ? { $ref: `#/components/parameters/${one}` } : inQuery(one)));
}

/** `/v1/agent/check/register` belongs to `agent`. */
const areaOf = (path: string): string => /^\/v1\/([\w-]+)/.exec(path)?.[1] ?? 'process';

/** `GET /v1/kv/{key}` becomes `getKvKey`. */
const idOf = (method: Method, path: string): string =>
  method.toLowerCase() +
  path
    .replace(/^\/v1\//, '/')
    .split(/\W+/)
    .map((word) => word.slice(0, 1).toUpperCase() + word.slice(1))
    .join('');
