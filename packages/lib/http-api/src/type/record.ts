import { schema, type JsonSchema } from '../description/json-schema';
import { omitEmpty } from './composed';
import { Members, type Member, type Spellings } from './members';
import { printerOf } from './printer';
import type { RecordRules } from './reading';
import type { Selector, Selectors } from './selector';
import { type GivenOf, type PrintedOf, type PrintedType, type Type, type ValueOf } from './type';

/** Types by the names of members in JSON, in the order in which they are printed. */
export type MemberTypes = Readonly<Record<string, Type<unknown>>>;
export interface FromField<Field extends string> {
  readonly field: Field;
}
type FieldOf<M, Name> = M extends FromField<infer Field> ? (Field extends '' ? never : Field) : Name;

type Absent<M> = { [Name in keyof M]: undefined extends ValueOf<M[Name]> ? Name : never }[keyof M];
/** Members whose value can be undefined can also be absent. */
export type RecordOf<M> = {
  readonly [Name in Exclude<keyof M, Absent<M>> as FieldOf<M[Name], Name>]: ValueOf<M[Name]>;
} & { readonly [Name in Absent<M> as FieldOf<M[Name], Name>]?: ValueOf<M[Name]> };

/** Clients can leave out every member. */
export type GivenRecord<M> = { readonly [Name in keyof M]?: GivenOf<M[Name]> };

type Omitted<M> = { [Name in keyof M]: undefined extends PrintedOf<M[Name]> ? Name : never }[keyof M];
export type PrintedRecord<M> = { readonly [Name in Exclude<keyof M, Omitted<M>>]: PrintedOf<M[Name]> } & {
  readonly [Name in Omitted<M>]?: Exclude<PrintedOf<M[Name]>, undefined>;
};

export interface RecordOptions extends Spellings {
  /** Its type in Go, for error texts. @default structs.<name> */
  readonly goName?: string;
  /** Consul decodes it by code of its own, which shows in error texts about its members. */
  readonly isCustom?: boolean;
  /** Unknown members are no error, but in files. */
  readonly isLenient?: boolean;
  readonly documented?: Documented;
}

/** How the OpenAPI document shows the record. */
interface Documented {
  /** That of answers stands there once, under this name. */
  readonly title?: string;
  /** Members in another order than in answers, at the end. Programs that generate clients follow it. */
  readonly last?: readonly string[];
}

export interface RecordType<M> extends Type<RecordOf<M>, GivenRecord<M>, PrintedRecord<M>> {
  /** The members that Consul's community edition has. */
  readonly members: readonly Member[];
  /** All members, including those that exist only with tenants. */
  readonly tenantMembers: readonly Member[];
  print(value: RecordOf<M>, hasTenants: boolean): PrintedRecord<M>;
}

/** An object with these members. */
export function record<M extends MemberTypes>(name: string, types: M, options: RecordOptions = {}): RecordType<M> {
  const { goName = `structs.${name}`, documented } = options;
  const plain = once(() => partsOf(name, goName, types, options, false));
  const whole = once(() => partsOf(name, goName, types, options, true));
  const made = (hasTenants: boolean) => (hasTenants ? whole() : plain());
  return {
    goName,
    get members() {
      return plain().members;
    },
    get tenantMembers() {
      return whole().members;
    },
    get zero() {
      return plain().rules.zero as RecordOf<M>;
    },
    schema: () =>
      schema.object(
        {},
        schemasOf(inOrder(whole().members, documented), (type) => type.schema()),
      ) as JsonSchema<GivenRecord<M>>,
    printedSchema: once(() => printedSchemaOf(whole().members, documented) as JsonSchema<PrintedRecord<M>>),
    selector: (hasTenants) => made(hasTenants).selector(),
    read(given, reading) {
      const { rules } = made(reading.hasTenants);
      return (given === null ? rules.zero : reading.record(given, rules)) as RecordOf<M>;
    },
    print: (value, hasTenants) => made(hasTenants).print(value as Fields, {}) as PrintedRecord<M>,
  };
}

/** What reading and printing need. An agent uses few of its records. */
function partsOf(name: string, goName: string, all: MemberTypes, options: RecordOptions, hasTenants: boolean) {
  const types = hasTenants ? all : withoutTenants(all);
  const { isCustom = false, isLenient = false, documented: _, goName: __, ...spellings } = options;
  const members = Object.entries(types).map(([member, type]) => ({ name: member, field: fieldOf(type, member), type }));
  const kept = members.filter(({ field }) => field !== '');
  const zero = Object.fromEntries(kept.map(({ field, type }) => [field, type.zero]));
  const rules: RecordRules = { name, goName, zero, members: new Members(members, spellings), isCustom, isLenient };
  return {
    members,
    rules,
    print: printerOf(members, hasTenants),
    selector: once(() => selectorOf(members, hasTenants)),
  };
}

const withoutTenants = (types: MemberTypes): MemberTypes =>
  Object.fromEntries(Object.entries(types).filter(([, type]) => !type.needsTenants));

export interface JoinedType<Value, Printed> extends PrintedType<Value, Printed> {
  readonly members: readonly Member[];
  print(value: Value, hasTenants: boolean): Printed;
}

/** Two records that are printed as one object. */
export const joined = <Value, A, B>(
  [one, ofOne]: readonly [RecordType<A>, (value: Value) => RecordOf<A>],
  [other, ofOther]: readonly [RecordType<B>, (value: Value, hasTenants: boolean) => RecordOf<B>],
  title?: string,
): JoinedType<Value, PrintedRecord<A> & PrintedRecord<B>> => {
  const members = () => [...one.members, ...other.members];
  const partsWith = (first: readonly Member[], second: readonly Member[], hasTenants: boolean) => ({
    one: printerOf(first, hasTenants),
    other: printerOf(second, hasTenants),
    selector: once(() => selectorOf([...first, ...second], hasTenants)),
  });
  const plain = once(() => partsWith(one.members, other.members, false));
  const whole = once(() => partsWith(one.tenantMembers, other.tenantMembers, true));
  const made = (hasTenants: boolean) => (hasTenants ? whole() : plain());
  const printedSchema = () => printedSchemaOf([...one.tenantMembers, ...other.tenantMembers], { title });
  return {
    get members() {
      return members();
    },
    print(value, hasTenants) {
      const print = made(hasTenants);
      return print.other(ofOther(value, hasTenants) as Fields, print.one(ofOne(value) as Fields, {})) as never;
    },
    printedSchema: once(() => printedSchema() as JsonSchema<PrintedRecord<A> & PrintedRecord<B>>),
    selector: (hasTenants) => made(hasTenants).selector(),
  };
};

type Fields = Readonly<Record<string, unknown>>;

const fieldOf = (type: Type<unknown>, name: string): string => ('field' in type ? (type.field as string) : name);

const schemasOf = (members: readonly Member[], schemaOf: (type: Type<unknown>) => JsonSchema) =>
  Object.fromEntries(members.map(({ name, type }) => [name, schemaOf(type)]));

function inOrder(members: readonly Member[], { last = [] }: Documented = {}): readonly Member[] {
  const rank = ({ name }: Member): number => last.indexOf(name);
  return [...members].sort((a, b) => rank(a) - rank(b));
}

/** Members that can be left out stand last. */
function printedSchemaOf(members: readonly Member[], documented: Documented = {}): JsonSchema {
  const { title } = documented;
  const shown = inOrder(members, documented).filter(({ type }) => type.printedSchema() !== schema.nothing);
  const isOmitted = ({ type }: Member): boolean =>
    type.needsTenants === true || type.print(type.zero, false) === undefined;
  const schemas = (some: readonly Member[]) => schemasOf(some, (type) => type.printedSchema());
  const whole = schema.object(schemas(shown.filter((one) => !isOmitted(one))), schemas(shown.filter(isOmitted)));
  return title === undefined ? whole : schema.titled(title, whole);
}

const selectorOf = (members: readonly Member[], hasTenants: boolean): Selector => ({
  kind: 'struct',
  members: selectorsIn(members, hasTenants),
});

/** Descriptions are made when they are needed, and kept. */
function once<T extends object>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}

const selectorsIn = (members: readonly Member[], hasTenants: boolean): Selectors =>
  Object.fromEntries(
    members.flatMap(({ name, type }) => {
      const selector = type.selector(hasTenants);
      return selector ? [[name, selector]] : [];
    }),
  );

/** What filters can select in records of a type. */
export function selectorsOf({ selector }: PrintedType<never>, hasTenants: boolean): Selectors {
  const of = selector(hasTenants);
  return of?.kind === 'struct' ? of.members : {};
}

/** A member that has another name in the record than in JSON. Without a name, it is read but not kept. */
export const as = <Field extends string, T, Given, Printed>(
  field: Field,
  type: Type<T, Given, Printed>,
): Type<T, Given, Printed> & FromField<Field> => ({ ...type, field });

/** The same members in another order: these ones first. */
export const first = <M extends MemberTypes>(types: M, ...names: readonly (keyof M & string)[]): M => ({
  ...Object.fromEntries(names.map((name) => [name, types[name]])),
  ...types,
});

/** The same members with longer names. */
export const prefixed = <Prefix extends string, M extends MemberTypes>(
  prefix: Prefix,
  types: M,
): { readonly [Name in keyof M as `${Prefix}${Name & string}`]: M[Name] } =>
  Object.fromEntries(Object.entries(types).map(([name, type]) => [prefix + name, type])) as never;

type OmittedWhenEmpty<M> = Type<ValueOf<M>, GivenOf<M>, NonNullable<PrintedOf<M>> | undefined> &
  (M extends FromField<infer Field> ? FromField<Field> : unknown);

/** The same members, some of which are left out while they are empty. */
export const omitting = <M extends MemberTypes, Name extends keyof M & string>(
  types: M,
  ...names: readonly Name[]
): { readonly [One in keyof M]: One extends Name ? OmittedWhenEmpty<M[One]> : M[One] } =>
  ({ ...types, ...Object.fromEntries(names.map((name) => [name, omitEmpty(types[name]!)])) }) as never;
