import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import SwaggerParser from '@apidevtools/swagger-parser';
import { httpApi } from '@tribune/http-api/operations';
import Ajv from 'ajv/dist/2020';
import type { OpenApiDocument, OperationObject, ResponseObject } from '../src/http/areas/openapi/document';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf } from './harness/ask';
import { plainJson, type Recorded } from './harness/recorded-json';

const CONFORMANCE = join(__dirname, '../../dev/conformance');

interface Request {
  readonly name: string;
  readonly method: string;
  readonly path: string;
  readonly text?: string;
  readonly value?: unknown;
  /** `shape`: the recorded values are the names of their types. */
  readonly compare?: string;
  /** Some members were not recorded. */
  readonly isPartial: boolean;
}

let harness: Harness;
let document: OpenApiDocument;

beforeAll(async () => {
  harness = await startHarness();
  document = jsonOf(await asking(harness)('GET /v1/openapi.json'));
});
afterAll(() => harness.stop());

test('is valid OpenAPI 3.1', async () => {
  await expect(SwaggerParser.validate(structuredClone(document) as never)).resolves.toBeDefined();
});

test('every route is described, and every description has its route', () => {
  const lines = Object.entries(document.paths).flatMap(([path, item]) =>
    Object.keys(item).map((method) => `${method.toUpperCase()} ${path}`),
  );
  // A route without a description is listed by its pattern.
  expect(lines.sort()).toEqual(Object.keys(httpApi).sort());
});

test('every change takes a message', () => {
  const message = { $ref: '#/components/parameters/message' };
  for (const [path, method] of [
    ['/v1/kv/{key}', 'put'],
    ['/v1/kv/{key}', 'delete'],
    ['/v1/txn', 'put'],
    ['/v1/acl/token', 'put'],
    ['/v1/config', 'put'],
    ['/v1/snapshot', 'put'],
    ['/v1/agent/service/register', 'put'],
    ['/v1/agent/maintenance', 'put'],
  ] as const)
    expect(document.paths[path]![method]!.parameters).toContainEqual(message);
  expect(document.paths['/v1/kv/{key}']!.get!.parameters).not.toContainEqual(message);
  for (const path of ['/v1/operator/keyring', '/v1/agent/reload', '/v1/agent/check/pass/{id}'])
    expect(document.paths[path]!.put!.parameters).not.toContainEqual(message);
});

test('every operation has an id of its own', () => {
  const ids = Object.values(document.paths).flatMap((item) =>
    Object.values(item).map(({ operationId }) => operationId),
  );
  expect(new Set(ids).size).toBe(ids.length);
});

test('the page lists every path and runs no script', async () => {
  const page = await asking(harness)('GET /v1/openapi');
  expect(page.headers['content-security-policy']).toBe("default-src 'none'; style-src 'self'");
  for (const path of Object.keys(document.paths)) expect(textOf(page)).toContain(`<code>${path}</code>`);
  expect(textOf(page)).not.toMatch(/<script|<style| style=| on\w+=/);
});

describe('what Consul 1.22 answered', () => {
  const requests = JSON.parse(
    execFileSync(process.execPath, [join(CONFORMANCE, 'requests.mjs'), 'dev'], {
      maxBuffer: 64 * 1_048_576,
    }).toString(),
  ) as readonly Request[];
  const golden = JSON.parse(readFileSync(join(CONFORMANCE, 'golden/dev.json'), 'utf8')) as Record<string, Recorded>;

  let check: DocumentCheck;
  beforeAll(() => {
    check = new DocumentCheck(document);
  });

  const areas = [...new Set(requests.map(({ name }) => name.slice(0, name.indexOf(':'))))];
  test.each(areas)('fits the document: %s', (area) => {
    const own = requests.filter(({ name }) => name.startsWith(`${area}:`));
    expect(own.flatMap((request) => check.problems(request, golden[request.name]))).toEqual([]);
  });
});

/** Checks requests and answers against the schemas of their operations. */
class DocumentCheck {
  private readonly paths: readonly (readonly [RegExp, string])[];
  /** Members that the document does not have are errors. */
  private readonly whole: Ajv;
  private readonly partial: Ajv;
  private readonly open: Ajv;

  constructor(private readonly document: OpenApiDocument) {
    this.paths = Object.keys(document.paths)
      // The last parameter of a path can contain slashes, so the longest paths come first.
      .sort((a, b) => b.split('/').length - a.split('/').length || a.split('{').length - b.split('{').length)
      .map((path) => [new RegExp(`^${path.replace(/\{\w+\}$/, '.+').replace(/\{\w+\}/g, '[^/]+')}$`), path]);
    this.whole = ajvOf(document, (key, value) => closed(key, value));
    this.partial = ajvOf(document, (key, value) => (key === 'required' ? undefined : closed(key, value)));
    this.open = ajvOf(document, (_, value) => value);
  }

  problems(request: Request, recorded: Recorded | undefined): string[] {
    const found = this.operationOf(request);
    if (!found || recorded?.status === undefined) return [];
    const [place, operation] = found;
    const problems = this.answerProblems(request, recorded, place, operation);
    const isAccepted = recorded.status === 200 && operation.requestBody?.content['application/json'];
    const body = request.value ?? parsed(request.text);
    if (isAccepted && body !== undefined && !isSnakeCase(body)) {
      problems.push(...errorsOf(this.open, `${place}/requestBody/content/application~1json/schema`, body));
    }
    return problems.map((problem) => `${request.name} [${request.method} ${request.path}]: ${problem}`);
  }

  private operationOf({ method, path }: Request): readonly [string, OperationObject] | undefined {
    const target = path.replace(/\?.*/, '');
    const verb = method.toLowerCase();
    const template = this.paths.find(
      ([pattern, name]) => pattern.test(target) && this.document.paths[name]![verb],
    )?.[1];
    if (template === undefined) return undefined;
    return [`#/paths/${escapePointer(template)}/${verb}`, this.document.paths[template]![verb]!];
  }

  private answerProblems(
    { compare, isPartial }: Request,
    { status, headers, json }: Recorded,
    place: string,
    { responses }: OperationObject,
  ): string[] {
    const type = headers['content-type']?.replace(/;.*/, '') ?? '';
    const response = responses[status];
    // Errors are texts. An empty answer has the type of JSON.
    if (!response || json === undefined) return response || type !== 'application/json' ? [] : [`JSON with ${status}`];
    const { content } = response as ResponseObject;
    if (!content?.[type]) return [`${type} with ${status}`];
    const schema = `${place}/responses/${status}/content/${escapePointer(type)}/schema`;
    const isShape = compare === 'shape';
    return errorsOf(isPartial || isShape ? this.partial : this.whole, schema, plainJson(json, isShape));
  }
}

const escapePointer = (part: string): string => encodeURI(part.replaceAll('~', '~0').replaceAll('/', '~1'));

function parsed(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}

/** Consul also accepts other spellings, which the document does not list. */
const isSnakeCase = (body: unknown): boolean => typeof body === 'object' && body !== null && 'kind' in body;

const closed = (_key: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && 'properties' in value && 'type' in value
    ? { ...value, additionalProperties: false }
    : value;

function ajvOf(document: OpenApiDocument, revise: (key: string, value: unknown) => unknown): Ajv {
  const ajv = new Ajv({ strict: true, allowUnionTypes: true, validateFormats: false });
  // The whole document is added, but only the schemas in it are used.
  ajv.addVocabulary([...Object.keys(document), 'discriminator']);
  ajv.addSchema({ $id: 'api', ...(JSON.parse(JSON.stringify(document), revise) as object) }, 'api', false, false);
  return ajv;
}

function errorsOf(ajv: Ajv, schema: string, value: unknown): string[] {
  const validate = ajv.getSchema(`api${schema}`);
  if (!validate) return [`no schema at ${schema}`];
  return validate(value) ? [] : [ajv.errorsText(validate.errors, { dataVar: '' })];
}
