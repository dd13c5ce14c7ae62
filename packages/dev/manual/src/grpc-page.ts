import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  Enum,
  MapField,
  Namespace,
  parse,
  Service,
  Type,
  type Field,
  type Method,
  type ReflectionObject,
} from 'protobufjs';
import { anchorOf, code, page, prose, table } from './markdown';

/** The comment at the top of the first file has the rules for all of them. */
export const PUBLIC_PROTOS: readonly string[] = ['catalog', 'kv', 'lease', 'session'].map(
  (name) => `proto/tribune/${name}/v1/${name}.proto`,
);

const sourceOf = (path: string): string => readFileSync(join(__dirname, '../../../..', path), 'utf8');

/** Joins the lines of each paragraph of a comment. */
const paragraphs = (comment: string | null): string =>
  prose((comment ?? '').trim().replace(/(?<!\n)\n(?!\n|- )/g, ' '));

/** `.tribune.kv.v1.Entry` becomes `kv.Entry`. */
const titleOf = ({ fullName }: ReflectionObject): string => fullName.replace(/^\.tribune\.(\w+)\.v1/, '$1');
const linkTo = (type: ReflectionObject): string => `[${code(type.name)}](#${anchorOf(titleOf(type))})`;

export function grpcApiPage(): string {
  const rules = sourceOf(PUBLIC_PROTOS[0]!)
    .split(/^syntax/m)[0]!
    .replace(/^\/\/ ?/gm, '');
  return page('gRPC API', [
    '[The guide](../guides/grpc.md) has complete programs in TypeScript, Go and Python.',
    paragraphs(rules),
    ...PUBLIC_PROTOS.flatMap(fileBlocks),
  ]);
}

function fileBlocks(path: string): readonly string[] {
  const { root, package: name } = parse(sourceOf(path), { keepCase: true, alternateCommentMode: true });
  const { nestedArray: members } = root.resolveAll().lookup(name!) as Namespace;
  const service = members.find((one) => one instanceof Service)!;
  return [
    `## ${service.name}`,
    `${code(service.fullName.slice(1))} is defined in [${code(path)}](../../${path}).`,
    paragraphs(service.comment),
    ...service.methodsArray.flatMap(methodBlocks),
    `### Messages of ${service.name}`,
    ...members.flatMap(typeBlocks),
  ];
}

function methodBlocks(method: Method): readonly string[] {
  const side = (type: Type | null, isStream = false): string => `${isStream ? 'a stream of ' : ''}${linkTo(type!)}`;
  const request = side(method.resolvedRequestType, method.requestStream);
  const response = side(method.resolvedResponseType, method.responseStream);
  return [
    `### ${method.parent!.name}/${method.name}`,
    `Takes ${request}, and returns ${response}.`,
    paragraphs(method.comment),
  ];
}

function typeBlocks(type: ReflectionObject): readonly string[] {
  const head = [`#### ${titleOf(type)}`, paragraphs(type.comment)];
  if (type instanceof Enum) {
    const values = Object.keys(type.values).map((name) => [code(name), prose(type.comments[name] ?? '')]);
    return [...head, table(['value', 'meaning'], values)];
  }
  if (!(type instanceof Type)) return [];
  const fields = type.fieldsArray.map((field) => [code(field.name), fieldType(field), prose(field.comment ?? '')]);
  return [
    ...head,
    table(['field', 'type', 'meaning'], fields) || 'It has no fields.',
    ...type.nestedArray.flatMap(typeBlocks),
  ];
}

function fieldType(field: Field | MapField): string {
  const type = field.resolvedType ? linkTo(field.resolvedType) : code(field.type);
  if (field instanceof MapField) return `map from ${code(field.keyType)} to ${type}`;
  if (field.repeated) return `list of ${type}`;
  if (field.options?.proto3_optional) return `optional ${type}`;
  return field.partOf ? `${type}, one of ${code(field.partOf.name)}` : type;
}
