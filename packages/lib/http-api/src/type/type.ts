import type { JsonSchema } from '../description/json-schema';
import type { Member } from './members';
import type { Reading } from './reading';
import type { Selector } from './selector';

/**
 * One description of a value: how it is read in each of Consul's manners, how it is printed, what documents say about it, and what
 * filters can select in it. `Given` is the JSON that clients send, `Printed` the JSON of answers.
 */
export interface Type<T, Given = unknown, Printed = Given> extends PrintedType<T, Printed> {
  /** Its type in Go, for error texts. */
  readonly goName: string;
  /** The value of a member that is absent. */
  readonly zero: T;
  read(given: unknown, reading: Reading): T;
  readonly schema: () => JsonSchema<Given>;
  /** As a member of a record, it exists only with tenants. */
  readonly needsTenants?: boolean;
  /** As a member of a record, it is printed from this field instead of its own. */
  readonly printedFrom?: string;
  /** Of a record. With `container`, it tells other encodings what a value consists of. */
  readonly members?: readonly Member[];
  /** Of a list, a map or a pointer. It goes before `members`. */
  readonly container?: { readonly kind: 'list' | 'map' | 'pointer'; readonly of: Type<unknown> };
}

/** What is only in answers. */
export interface PrintedType<T, Printed = unknown> {
  /** Its JSON; undefined leaves the member out. With tenants, names are local and records say their tenant. */
  print(value: T, hasTenants: boolean): unknown;
  readonly printedSchema: () => JsonSchema<Printed>;
  /** Undefined: filters cannot select it. */
  readonly selector: (hasTenants: boolean) => Selector | undefined;
}

export type ValueOf<T> = T extends Type<infer Value> ? Value : never;
export type GivenOf<T> = T extends Type<unknown, infer Given, unknown> ? Given : never;
export type PrintedOf<T> = T extends Type<unknown, unknown, infer Printed> ? Printed : never;

/** Prints a value that is the same in JSON. */
export const asItIs = (value: unknown): unknown => value;
