#!/usr/bin/env node
// `node bin/api-types.mjs`: writes src/api/types.ts, the types of what the client asks and reads, from the operations in `http-api`. With --check
// it only says whether the file is current.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import http from '../../lib/http-api/dist/operations/index.js';

/** What the client asks. */
const ASKED = [
  'GET /v1/health/service/{service}',
  'GET /v1/kv/{key}',
  'GET /v1/lease/list',
  'PUT /v1/agent/check/deregister/{id}',
  'PUT /v1/agent/check/pass/{id}',
  'PUT /v1/agent/service/deregister/{id}',
  'PUT /v1/agent/service/maintenance/{id}',
  'PUT /v1/agent/service/register',
  'PUT /v1/catalog/instance/{node}/{service}',
  'PUT /v1/lease/register',
  'PUT /v1/lease/release/{id}',
  'PUT /v1/lease/renew/{id}',
  'PUT /v1/session/create',
  'PUT /v1/session/destroy/{id}',
  'PUT /v1/session/renew/{id}',
  'PUT /v1/txn',
];
/** Whose rows it reads, and what these contain. */
const READ = ['GET /v1/health/service/{service}', 'GET /v1/kv/{key}', 'PUT /v1/lease/register'];
const file = fileURLToPath(new URL('../src/api/types.ts', import.meta.url));
const tooling = fileURLToPath(new URL('../../dev/tooling/', import.meta.url));

const SCALARS = { string: 'string', boolean: 'boolean', integer: 'number', number: 'number', null: 'null' };
const declarations = new Map();

/** What an operation answers without special parameters. */
function rowOf(name) {
  const answer = http.httpApi[name].answer['application/json'];
  const usual = answer.anyOf?.[0] ?? answer;
  return usual.items ?? usual;
}

/** Schemas with a title become declarations. */
function typeOf({ title, ...schema }) {
  if (title === undefined)
    return [schema.type ?? 'any']
      .flat()
      .map((type) => typeAs(type, schema))
      .join(' | ');
  if (!declarations.has(title)) {
    declarations.set(title, '');
    declarations.set(title, `export interface ${title} ${typeOf(schema)}`);
  }
  return title;
}

function typeAs(type, { properties, required = [], additionalProperties, items, enum: values, anyOf }) {
  if (anyOf) return anyOf.map(typeOf).join(' | ');
  if (values) return values.map((value) => JSON.stringify(value)).join(' | ');
  if (type === 'array') return `readonly (${typeOf(items)})[]`;
  if (type !== 'object') return SCALARS[type] ?? 'unknown';
  if (!properties) return `Readonly<Record<string, ${typeOf(additionalProperties)}>>`;
  const members = Object.entries(properties).map(([name, member]) => {
    const comment = member.description ? `/** ${member.description} */\n` : '';
    return `${comment}readonly ${name}${required.includes(name) ? '' : '?'}: ${typeOf(member)};`;
  });
  return `{\n${members.join('\n')}\n}`;
}

for (const name of READ) typeOf(rowOf(name));
const unknown = ASKED.filter((name) => !Object.hasOwn(http.httpApi, name));
if (unknown.length > 0) throw new Error(`no operations of the API: ${unknown.join(', ')}`);
const paths = ASKED.map((name) => name.split(' ')[1].replace(/\{\w+\}/g, '${string}'));
const addresses = `/** Where requests go. */
export type ApiPath = ${paths.map((path) => `\`${path}\``).join(' | ')};`;
const made = [
  '// Made by bin/api-types.mjs from the operations in `http-api`.',
  ...declarations.values(),
  addresses,
].join('\n\n');
const formatter = ['oxfmt', `--stdin-filepath=${file}`];
const text = execFileSync('npx', formatter, { cwd: tooling, input: made, encoding: 'utf8' });
if (process.argv[2] !== '--check') writeFileSync(file, text);
else if (readFileSync(file, 'utf8') !== text) {
  console.error('src/api/types.ts is not current: run bin/api-types.mjs');
  process.exitCode = 1;
}
