#!/usr/bin/env node
// `npm run build` runs this when `proto/` has changed: it writes src/grpc-api/proto, the types and definitions of the public gRPC API.
// With --check it only says whether the files are current.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import protobuf from 'protobufjs';

const APIS = { catalog: 'Catalog', kv: 'KV', lease: 'Leases', session: 'Sessions' };
const MADE = '// Made by bin/proto-types.mjs from the files in proto/.';
const output = fileURLToPath(new URL('../src/grpc-api/proto/', import.meta.url));
const root = fileURLToPath(new URL('../../../', import.meta.url));

/** As proto-loader decodes them with the options in `connect.ts`. */
const SCALARS = { bool: 'boolean', string: 'string', bytes: 'Uint8Array', double: 'number', float: 'number' };
const scalarOf = (type) => SCALARS[type] ?? (type.endsWith('64') ? 'string' : 'number');

/** Nested messages have the name of the outer one in front. */
const nameOf = (type) => (type.parent instanceof protobuf.Type ? nameOf(type.parent) : '') + type.name;

const commented = (object, line) => {
  const text = object.comment?.replaceAll('\n', '\n * ');
  return text ? `/** ${text.includes('\n') ? `\n * ${text}\n ` : text} */\n${line}` : line;
};

function typeOf(field) {
  const type = field.resolvedType ? nameOf(field.resolvedType) : scalarOf(field.type);
  if (field.map) return `Readonly<Record<string, ${type}>>`;
  if (field.repeated) return `readonly ${type}[]`;
  return field.resolvedType instanceof protobuf.Type && !field.partOf ? `${type} | null` : type;
}

function declarationOf(type) {
  if (type instanceof protobuf.Enum)
    return `export type ${nameOf(type)} = ${Object.keys(type.values)
      .map((name) => `'${name}'`)
      .join(' | ')};`;
  const fields = type.fieldsArray.map((field) => {
    field.resolve();
    return commented(field, `readonly ${field.name}${field.partOf ? '?' : ''}: ${typeOf(field)};`);
  });
  return [
    `export interface ${nameOf(type)} {\n${fields.join('\n')}\n}`,
    ...(type.nestedArray ?? []).map(declarationOf),
  ].join('\n\n');
}

function clientOf(service) {
  const methods = service.methodsArray.map((method) => {
    const { resolvedRequestType: request, resolvedResponseType: response } = method.resolve();
    const sent = method.requestStream ? `AsyncIterable<Given<${nameOf(request)}>>` : `Given<${nameOf(request)}>`;
    const result = method.responseStream ? 'AsyncIterable' : 'Promise';
    const name = method.name[0].toLowerCase() + method.name.slice(1);
    return commented(method, `${name}(request: ${sent}, options?: CallOptions): ${result}<${nameOf(response)}>;`);
  });
  return `export interface ${service.name} {\n${methods.join('\n')}\n}`;
}

/** The content of each file. */
function filesOf(root) {
  const definitions = `export const DEFINITIONS: object = ${JSON.stringify(root.toJSON())};`;
  const files = { 'definitions.ts': `${MADE}\n\n${definitions}` };
  for (const [api, service] of Object.entries(APIS)) {
    const { nestedArray } = root.lookup(`tribune.${api}.v1`);
    const types = nestedArray.filter((one) => !(one instanceof protobuf.Service)).map(declarationOf);
    const client = clientOf(root.lookupService(`tribune.${api}.v1.${service}`));
    const imports = "import type { CallOptions, Given } from '../call';";
    files[`${api}.ts`] = [MADE, imports, client, ...types].join('\n\n');
  }
  return files;
}

function formatted(name, text) {
  const argv = [`--stdin-filepath=${output}${name}`];
  return execFileSync(process.execPath, [`${root}node_modules/oxfmt/bin/oxfmt`, ...argv], {
    cwd: root,
    input: text,
    encoding: 'utf8',
  });
}

const contracts = new protobuf.Root();
const paths = Object.keys(APIS).map((api) =>
  fileURLToPath(new URL(`../../../proto/tribune/${api}/v1/${api}.proto`, import.meta.url)),
);
contracts.loadSync(paths, { alternateCommentMode: true }).resolveAll();
for (const [name, made] of Object.entries(filesOf(contracts))) {
  const text = formatted(name, made);
  if (readFileSync(output + name, 'utf8') === text) continue;
  if (process.argv[2] !== '--check') writeFileSync(output + name, text);
  else {
    console.error(`src/grpc-api/proto/${name} is not current: run npm run build`);
    process.exitCode = 1;
  }
}
