import type { Type } from '@tribune/http-api';
import { DIFFERENCES, RENAMED } from './differences';
import {
  anything,
  bytes,
  duration,
  flag,
  float,
  integer,
  list,
  map,
  optional,
  structure,
  text,
  time,
  type Form,
} from './form';

/** What clients may leave out is always there. */
type Complete<Given> = unknown extends Given
  ? unknown
  : Given extends readonly (infer Item)[]
    ? readonly Complete<Item>[]
    : Given extends object
      ? { readonly [Name in keyof Given]-?: Complete<Given[Name]> }
      : Exclude<Given, undefined>;

type Members = Readonly<Record<string, Form<unknown>>>;
type Described<Given> = Partial<Pick<Type<unknown, Given, unknown>, 'goName' | 'members' | 'schema'>>;
type MembersOf<Given> = { readonly [Name in keyof Given]-?: Form<Complete<Given[Name]>> };

/** The form of a value that the HTTP API describes. */
export const formOf = <Given>(type: Type<unknown, Given, unknown>): Form<Complete<Given>> =>
  derived(type) as Form<Complete<Given>>;

/** Those of the members of such a record, for a structure that has further ones. */
export function membersOf<Given>({ goName = '', members = [] }: Described<Given>): MembersOf<Given> {
  const differences = DIFFERENCES[goName] ?? {};
  const same = members.filter(({ name }) => !(name in differences)).map(({ name, type }) => [name, derived(type)]);
  const others = Object.entries(differences).filter(([, form]) => form !== null);
  return Object.fromEntries([...same, ...others]) as MembersOf<Given>;
}

function derived(type: Type<unknown>): Form<unknown> {
  const { container, members } = type;
  if (container) return CONTAINERS[container.kind](derived(container.of));
  if (Object.hasOwn(RENAMED, type.goName)) return RENAMED[type.goName]!;
  return members ? structure(membersOf(type)) : scalarOf(type);
}

const CONTAINERS = { list, map, pointer: optional };

const SCALARS: Members = {
  bool: flag,
  'time.Duration': duration,
  'time.Time': time,
  '[]uint8': bytes,
  'interface {}': anything,
};

function scalarOf({ goName, zero }: Type<unknown>): Form<unknown> {
  if (/^u?int\d*$/.test(goName)) return integer;
  if (/^float\d+$/.test(goName)) return float;
  const form = SCALARS[goName] ?? (typeof zero === 'string' ? text : undefined);
  if (!form) throw new Error(`the type ${goName} has no form in MessagePack`);
  return form;
}
