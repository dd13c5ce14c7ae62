import type { InterfaceAddress, InterfaceFlag } from './interfaces';
import { IpAddress } from '@tribune/platform';
import { isIn, NOT_FORWARDABLE, RFC_NETWORKS } from './special-networks';

type Rows = readonly InterfaceAddress[];
type Test = (row: InterfaceAddress) => boolean;

/**
 * The tests of `include` and `exclude`. A `|` in the parameter separates alternatives. For most selectors, each of them
 * filters the whole input and the results are put one after the other, so that an address can appear twice.
 */
const SELECTORS: Readonly<Record<string, (parameter: string) => readonly Test[]>> = {
  address: (pattern) => [matches(pattern, ({ ip }) => ip.toString())],
  name: (pattern) => [matches(pattern, ({ name }) => name)],
  port: (pattern) => [matches(pattern, () => '0')],
  network: (list) => list.split('|').map(networkTest),
  rfc: (list) => list.split('|').map(rfcTest),
  size: (length) => [prefixLengthTest(length)],
  flag: (list) => [flagTest(list.toLowerCase().split('|'))],
};

export const include = (selector: string, parameter: string, rows: Rows): Rows =>
  selector.toLowerCase() === 'type'
    ? byType(parameter, rows, true)
    : testsOf('include', selector, parameter).flatMap((test) => rows.filter(test));

export const exclude = (selector: string, parameter: string, rows: Rows): Rows =>
  selector.toLowerCase() === 'type'
    ? byType(parameter, rows, false)
    : testsOf('exclude', selector, parameter).flatMap((test) => rows.filter((row) => !test(row)));

function testsOf(operation: string, selector: string, parameter: string): readonly Test[] {
  const name = selector.toLowerCase().replace(/^(rfc|flag)s$/, '$1');
  if (!Object.hasOwn(SELECTORS, name)) throw new Error(`invalid ${operation} selector ${JSON.stringify(selector)}`);
  return SELECTORS[name]!(parameter);
}

/** Here the alternatives are tried for one address after the other. */
function byType(parameter: string, rows: Rows, isIncluded: boolean): Rows {
  const types = parameter.toLowerCase().split('|');
  const unknown = types.find((type) => !['ip', 'ipv4', 'ipv6', 'unix'].includes(type));
  if (unknown !== undefined) throw new Error(`unsupported type ${JSON.stringify(unknown)}`);
  const isOf = ({ ip }: InterfaceAddress, type: string): boolean => type === 'ip' || type === `ipv${ip.family}`;
  return rows.flatMap((row) => types.filter((type) => isOf(row, type) === isIncluded).map(() => row));
}

function matches(pattern: string, textOf: (row: InterfaceAddress) => string): Test {
  // Go writes flags into the pattern; JavaScript gives them separately.
  const [, flags = '', body = ''] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(pattern)!;
  const expression = new RegExp(body, flags);
  return (row) => expression.test(textOf(row));
}

function networkTest(text: string): Test {
  const network = IpAddress.parse(text);
  if (!network) throw new Error(`${JSON.stringify(text)} is not an IP network`);
  return ({ ip }) => network.contains(ip);
}

function rfcTest(number: string): Test {
  const networks = Object.hasOwn(RFC_NETWORKS, number) ? RFC_NETWORKS[number]! : undefined;
  if (!networks) throw new Error(`unsupported RFC ${JSON.stringify(number)}`);
  return ({ ip }) => isIn(networks, ip);
}

function prefixLengthTest(text: string): Test {
  const length = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  return ({ ip }) => {
    if (!(length <= ip.bits)) throw new Error(`${JSON.stringify(text)} is not a mask size for IPv${ip.family}`);
    return ip.prefixLength === length;
  };
}

const INTERFACE_FLAGS: Readonly<Record<string, readonly InterfaceFlag[]>> = {
  broadcast: ['broadcast'],
  down: [],
  loopback: ['loopback'],
  multicast: ['multicast'],
  'point-to-point': ['pointtopoint'],
  up: ['up'],
};

const UNSPECIFIED = ['0.0.0.0/32', '::/128'];
const LOOPBACK = ['127.0.0.0/8', '::1/128'];
const MULTICAST = ['224.0.0.0/4', 'ff00::/8'];
const LINK_LOCAL = ['169.254.0.0/16', 'fe80::/10'];
const NOT_GLOBAL = [...UNSPECIFIED, ...LOOPBACK, ...MULTICAST, ...LINK_LOCAL, '255.255.255.255/32'];

/** Without its prefix length: these flags are about the single address. */
const hostOf = ({ ip }: InterfaceAddress): IpAddress => ip.with(ip.value, ip.bits);

const ADDRESS_FLAGS: Readonly<Record<string, Test>> = {
  forwardable: ({ ip }) => !isIn(NOT_FORWARDABLE, ip),
  'global unicast': (row) => !isIn(NOT_GLOBAL, hostOf(row)),
  'interface-local multicast': (row) => isIn(['ff01::/16'], hostOf(row)),
  'link-local multicast': (row) => isIn(['224.0.0.0/24', 'ff02::/16'], hostOf(row)),
  'link-local unicast': (row) => isIn(LINK_LOCAL, hostOf(row)),
  loopback: (row) => isIn(LOOPBACK, hostOf(row)),
  multicast: (row) => isIn(MULTICAST, hostOf(row)),
  unspecified: (row) => isIn(UNSPECIFIED, hostOf(row)),
};

/** Matches when the interface has all of the named interface flags, or the address has one of the named address flags. */
function flagTest(names: readonly string[]): Test {
  const unknown = names.find((name) => !Object.hasOwn(INTERFACE_FLAGS, name) && !Object.hasOwn(ADDRESS_FLAGS, name));
  if (unknown !== undefined) throw new Error(`unknown interface flag ${JSON.stringify(unknown)}`);
  const ofInterface = names.filter((name) => Object.hasOwn(INTERFACE_FLAGS, name));
  const ofAddress = names.flatMap((name) => (Object.hasOwn(ADDRESS_FLAGS, name) ? [ADDRESS_FLAGS[name]!] : []));
  const wanted = ofInterface.flatMap((name) => INTERFACE_FLAGS[name]!);
  return (row) =>
    (ofInterface.length > 0 && wanted.every((flag) => row.flags.includes(flag))) || ofAddress.some((test) => test(row));
}
