import { fieldsOf, valuesOf, type Field } from './envoy-messages';

export interface PatchedField {
  readonly Op: string;
  /** `/outlier_detection/max_ejection_time` */
  readonly Path: string;
  readonly Value: unknown;
}

const FIELDS_SHOWN_MAX = 10;

/** What hinders a change of a field of an Envoy message. */
export function patchProblem(
  message: string,
  { Op, Path, Value }: PatchedField,
  isVerbose: boolean,
): string | undefined {
  if (Path === '' || Path === '/')
    return `non-empty, non-root Path is required;\n${availableFields(message, isVerbose)}`;
  const found = findField(message, Path.replace(/^\/+/, '').split('/'), isVerbose);
  if (typeof found === 'string') return found;
  return Op === 'add' ? valueProblem(found, Value, isVerbose) : undefined;
}

/** A text is the problem. */
function findField(root: string, path: readonly string[], isVerbose: boolean): Field | string {
  let message = root;
  for (const [index, name] of path.entries()) {
    if (name === '') return 'empty field name in path';
    const field = fieldsOf(message).find((one) => one.name === name);
    if (!field) return unknownField(message, name, isVerbose);
    if (index === path.length - 1) return field;
    const problem = parentProblem(field);
    if (problem !== undefined) return problem;
    message = field.type;
  }
  return 'empty field name in path';
}

function parentProblem({ name, type, kind, shape }: Field): string | undefined {
  if (shape === 'repeated')
    return `path contains member of repeated field '${name}'; repeated field member access is not supported`;
  if (shape === 'map') return `path contains member of map field '${name}'; map field member access is not supported`;
  if (type === 'google.protobuf.Any') return 'variant-type message fields (google.protobuf.Any) are not supported';
  return kind === 'message'
    ? undefined
    : `path contains member of non-message field '${name}' (type '${kind}'); this type does not support child fields`;
}

const unknownField = (message: string, name: string, isVerbose: boolean): string =>
  `no match for field '${name}'!\n${availableFields(message, isVerbose)}`;

function availableFields(message: string, isVerbose: boolean): string {
  const names = fieldsOf(message).map(({ name }) => name);
  const isCut = !isVerbose && names.length > FIELDS_SHOWN_MAX;
  const shown = isCut ? names.slice(0, FIELDS_SHOWN_MAX) : names;
  const hint = isCut
    ? `First ${FIELDS_SHOWN_MAX} fields for this message included, configure with \`Debug = true\` to print all.`
    : '';
  return `available ${message} fields:\n${shown.map((name) => `${name}\n`).join('')}${hint}`;
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function valueProblem(field: Field, value: unknown, isVerbose: boolean): string | undefined {
  if (value === null)
    return "non-nil Value is required; use an empty map to reset all fields on a message or the 'remove' op to unset fields";
  if (!isObject(value) || field.shape === 'map') return typeProblem(field, value);
  if (field.kind !== 'message') return `non-message field type '${field.kind}' cannot be set via a map`;
  for (const [name, one] of Object.entries(value)) {
    const member = fieldsOf(field.type).find((other) => other.name === name);
    const problem = member ? typeProblem(member, one) : unknownField(field.type, name, isVerbose);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

const NUMBER_MESSAGE = /^google\.protobuf\.(?:U?Int(?:32|64)|Float|Double)Value$/;
const WRAPPER = /^google\.protobuf\..*Value$/;

/** Whether a field takes a value that is no message. */
function typeProblem(field: Field, value: unknown): string | undefined {
  const { kind, shape, type } = field;
  const isWrapper = kind === 'message' && shape === 'single' && WRAPPER.test(type);
  if (kind === 'bytes' || (kind === 'message' && !isWrapper))
    return `unsupported target field type '${typeName(field)}'`;
  return shape === 'single' && accepts(field, value)
    ? undefined
    : `patch value type ${goTypeOf(value)} could not be applied to target field type '${typeName(field)}'`;
}

function accepts({ kind, type }: Field, value: unknown): boolean {
  if (kind === 'enum') return typeof value === 'string' && valuesOf(type).includes(value);
  if (typeof value === 'number') return kind === 'message' ? NUMBER_MESSAGE.test(type) : isNumeric(kind);
  if (typeof value === 'boolean') return kind === 'bool' || type === 'google.protobuf.BoolValue';
  return typeof value === 'string' && (kind === 'string' || type === 'google.protobuf.StringValue');
}

const isNumeric = (kind: string): boolean => /32$|64$|^float$|^double$/.test(kind);

function typeName({ kind, shape, type }: Field): string {
  if (shape === 'map') return 'map';
  const name = kind === 'message' ? type : kind;
  return shape === 'repeated' ? `repeated ${name}` : name;
}

function goTypeOf(value: unknown): string {
  if (value === null) return '<nil>';
  if (Array.isArray(value)) return '[]interface {}';
  if (typeof value === 'object') return 'map[string]interface {}';
  return typeof value === 'number' ? 'float64' : typeof value === 'boolean' ? 'bool' : typeof value;
}
