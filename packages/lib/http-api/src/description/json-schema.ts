import type { JsonValue } from '../json/json-value';
import type { Records } from './records';

declare const described: unique symbol;

/** The part of JSON Schema 2020-12 with which we describe requests and answers. `T` is the type of the JSON; it exists for the compiler only. */
export interface JsonSchema<T = unknown> {
  readonly [described]?: T;
  /** Schemas with a title are listed once in the OpenAPI document, under this name. */
  readonly title?: string;
  readonly description?: string;
  readonly type?: string | readonly string[];
  readonly format?: string;
  readonly contentEncoding?: string;
  readonly enum?: readonly unknown[];
  readonly minimum?: number;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: JsonSchema;
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  /** OpenAPI: the member that tells which schema of `oneOf` applies. Its value is the title. */
  readonly discriminator?: { readonly propertyName: string };
  readonly $ref?: string;
  /** The table that reads this record describes it. */
  readonly record?: RecordName;
}

/** Records that are read from files, too: their tables are in the packages that do. */
export type RecordName =
  | 'CatalogRegistration'
  | 'CatalogDeregistration'
  | 'ChainOverrides'
  | 'CheckDefinition'
  | 'ConfigEntry'
  | 'DiscoveryChain'
  | 'GatewayService'
  | 'HealthCheckDefinition'
  | 'Intention'
  | 'LeaseRegistration'
  | 'Proxy'
  | 'ServiceDefinition'
  | 'Transaction';

type RecordOf<Name> = Name extends keyof Records ? Records[Name] : unknown;

/** The type of the JSON that a schema describes. */
export type JsonOf<S> = S extends JsonSchema<infer T> ? T : never;

type Members = Readonly<Record<string, JsonSchema>>;
type ObjectOf<Required extends Members, Optional extends Members> = {
  readonly [Name in keyof Required]: JsonOf<Required[Name]>;
} & { readonly [Name in keyof Optional]?: JsonOf<Optional[Name]> };

/** Members that are always there, and members that can be absent. */
function object<Required extends Members, Optional extends Members = Readonly<Record<never, never>>>(
  required: Required,
  optional?: Optional,
): JsonSchema<ObjectOf<Required, Optional>> {
  const names = Object.keys(required);
  const properties = { ...required, ...optional };
  return { type: 'object', properties, ...(names.length > 0 ? { required: names } : {}) };
}

/** The same object, with more members that can be absent. */
function extended<T, Optional extends Members>(
  { title: _, ...of }: JsonSchema<T>,
  optional: Optional,
): JsonSchema<T & { readonly [Name in keyof Optional]?: JsonOf<Optional[Name]> }> {
  return { ...(of as JsonSchema), properties: { ...of.properties, ...optional } } as JsonSchema<never>;
}

const membersOf = <T>(of: JsonSchema<T>): { readonly [Name in keyof T]-?: JsonSchema<T[Name]> } =>
  of.properties as never;

function nullable<T>(of: JsonSchema<T>): JsonSchema<T | null> {
  const { type } = of;
  if (type === undefined || of.title !== undefined) return { anyOf: [of, { type: 'null' }] };
  return {
    ...(of as JsonSchema),
    type: [...(typeof type === 'string' ? [type] : type), 'null'],
  } as JsonSchema<T | null>;
}

/** The same without null. */
export function present<T>(of: JsonSchema<T>): JsonSchema<NonNullable<T>> {
  const { type, anyOf } = of;
  if (anyOf) return anyOf[0] as JsonSchema<NonNullable<T>>;
  const [first, ...others] = Array.isArray(type) ? (type as readonly string[]).filter((one) => one !== 'null') : [type];
  return { ...of, type: others.length === 0 ? first : [first, ...others] } as JsonSchema<NonNullable<T>>;
}

export const schema = {
  /** Of members that are never there. */
  nothing: {} as JsonSchema<undefined>,
  any: {} as JsonSchema<JsonValue>,
  string: { type: 'string' } as JsonSchema<string>,
  boolean: { type: 'boolean' } as JsonSchema<boolean>,
  integer: { type: 'integer' } as JsonSchema<number>,
  number: { type: 'number' } as JsonSchema<number>,
  /** 64 bits: more than a JavaScript number can hold. */
  uint64: { type: 'integer', minimum: 0 } as JsonSchema<number | bigint>,
  /** Bytes as base64. */
  bytes: { type: 'string', contentEncoding: 'base64' } as JsonSchema<string>,
  time: { type: 'string', format: 'date-time' } as JsonSchema<string>,
  /** In requests. */
  duration: {
    type: ['string', 'integer'],
    description: 'Such as `1m30s`, or a number of nanoseconds',
  } as JsonSchema<string | number>,
  object,
  extended,
  membersOf,
  nullable,
  list: <T>(items: JsonSchema<T>): JsonSchema<readonly T[]> => ({ type: 'array', items }),
  map: <T>(values: JsonSchema<T>): JsonSchema<Readonly<Record<string, T>>> => ({
    type: 'object',
    additionalProperties: values,
  }),
  oneOf: <const Value extends string>(...values: readonly Value[]): JsonSchema<Value> => ({
    type: 'string',
    enum: values,
  }),
  anyOf: <const Schemas extends readonly JsonSchema[]>(...schemas: Schemas): JsonSchema<JsonOf<Schemas[number]>> => ({
    anyOf: schemas,
  }),
  titled: <T>(title: string, of: JsonSchema<T>): JsonSchema<T> => ({ ...of, title }),
  described: <T>(description: string, of: JsonSchema<T>): JsonSchema<T> => ({ ...of, description }),
  record: <Name extends RecordName>(name: Name): JsonSchema<RecordOf<Name>> => ({ record: name }),
  /** A schema by its title, for records that contain themselves. */
  reference: (title: string): JsonSchema => ({ $ref: `#/components/schemas/${title}` }),
} as const;
