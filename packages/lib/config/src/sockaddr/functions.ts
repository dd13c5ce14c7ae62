import { attributeOf } from './attributes';
import { exclude, include } from './filters';
import type { InterfaceAddress } from './interfaces';
import { math } from './math';
import { sort } from './sort';

type Rows = readonly InterfaceAddress[];
/** One interface, as `range` gives it, is a list of one. */
export type Value = string | number | boolean | Rows;

type Parameter = 'text' | 'integer' | 'interfaces';
interface TemplateFunction {
  readonly parameters: readonly Parameter[];
  readonly call: (machine: () => Rows, ...given: any[]) => Value;
}

const define = (parameters: readonly Parameter[], call: TemplateFunction['call']): TemplateFunction => ({
  parameters,
  call,
});

/** The functions of go-sockaddr's templates. */
const FUNCTIONS: Readonly<Record<string, TemplateFunction>> = {
  GetAllInterfaces: define([], (machine) => machine()),
  GetDefaultInterfaces: define([], (machine) => defaultInterfaces(machine())),
  GetPrivateInterfaces: define([], (machine) => include('rfc', '6890', reachable(machine()))),
  GetPublicInterfaces: define([], (machine) => exclude('rfc', '6890', reachable(machine()))),
  GetPrivateIP: define([], (machine) => firstAddress(include('rfc', '6890', reachable(machine())))),
  GetPublicIP: define([], (machine) => firstAddress(exclude('rfc', '6890', reachable(machine())))),
  GetPrivateIPs: define([], (machine) =>
    addresses(include('flag', 'forwardable', include('rfc', '6890', sort('type,size', machine())))),
  ),
  GetPublicIPs: define([], (machine) => addresses(exclude('rfc', '6890', sort('type,size', machine())))),
  GetInterfaceIP: define(['text'], (machine, name: string) =>
    firstAddress(sort('type,size', include('flag', 'forwardable', include('name', name, machine())))),
  ),
  GetInterfaceIPs: define(['text'], (machine, name: string) =>
    addresses(sort('type,size', include('name', name, machine()))),
  ),
  include: define(['text', 'text', 'interfaces'], (_, ...given: [string, string, Rows]) => include(...given)),
  exclude: define(['text', 'text', 'interfaces'], (_, ...given: [string, string, Rows]) => exclude(...given)),
  sort: define(['text', 'interfaces'], (_, ...given: [string, Rows]) => sort(...given)),
  math: define(['text', 'text', 'interfaces'], (_, ...given: [string, string, Rows]) => math(...given)),
  unique: define(['text', 'interfaces'], (_, ...given: [string, Rows]) => unique(...given)),
  limit: define(['integer', 'interfaces'], (_, ...given: [number, Rows]) => limit(...given)),
  offset: define(['integer', 'interfaces'], (_, ...given: [number, Rows]) => offset(...given)),
  attr: define(['text', 'interfaces'], (_, name: string, [row]: Rows) => (row ? attributeOf(row, name) : '')),
  join: define(['text', 'text', 'interfaces'], (_, name: string, separator: string, rows: Rows) =>
    rows.map((row) => attributeOf(row, name)).join(separator),
  ),
};

/** Calls a template function after checking number and types of its arguments. */
export function callFunction(name: string, given: readonly Value[], machine: () => Rows): Value {
  if (!Object.hasOwn(FUNCTIONS, name)) throw new Error(`function ${JSON.stringify(name)} not defined`);
  const { parameters, call } = FUNCTIONS[name]!;
  if (given.length !== parameters.length)
    throw new Error(`wrong number of arguments for ${name}: want ${parameters.length}, got ${given.length}`);
  const wrong = parameters.findIndex((expected, at) => expected !== typeOf(given[at]!));
  if (wrong >= 0)
    throw new Error(`argument ${wrong + 1} of ${name} must be ${parameters[wrong]}, got ${typeOf(given[wrong]!)}`);
  return call(machine, ...given);
}

const typeOf = (value: Value): Parameter | 'boolean' =>
  typeof value === 'object'
    ? 'interfaces'
    : typeof value === 'string'
      ? 'text'
      : typeof value === 'number'
        ? 'integer'
        : 'boolean';

/** What other machines can reach, beginning with the interface of the default route. */
const reachable = (rows: Rows): Rows =>
  sort('default,type,size', include('flag', 'up', include('flag', 'forwardable', rows)));

const addresses = (rows: Rows): string => rows.map(({ ip }) => ip.address).join(' ');
const firstAddress = (rows: Rows): string => rows[0]?.ip.address ?? '';

function defaultInterfaces(rows: Rows): Rows {
  const found = rows.filter((row) => row.hasDefaultRoute);
  if (found.length === 0) throw new Error('no default interface found');
  return found;
}

/** Drops an address that equals the one before it. */
function unique(key: string, rows: Rows): Rows {
  const name = key.toLowerCase();
  if (name !== 'address' && name !== 'name') throw new Error(`unsupported unique constraint ${JSON.stringify(key)}`);
  const valueOf = (row: InterfaceAddress): string => (name === 'name' ? row.name : row.ip.toString());
  return rows.filter((row, at) => at === 0 || valueOf(row) !== valueOf(rows[at - 1]!));
}

function limit(count: number, rows: Rows): Rows {
  if (count < 0) throw new Error(`limit cannot be ${count}`);
  return rows.slice(0, count);
}

function offset(count: number, rows: Rows): Rows {
  if (Math.abs(count) > rows.length)
    throw new Error(`offset ${count} exceeds the number of interface addresses (${rows.length})`);
  return rows.slice(count);
}
