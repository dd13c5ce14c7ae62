import type { InterfaceAddress } from './interfaces';
import { isIn, SPECIAL_PURPOSE } from './special-networks';

type Compare = (a: InterfaceAddress, b: InterfaceAddress) => number;

const order = <T extends bigint | number | string>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);
const first = (a: boolean, b: boolean): number => Number(b) - Number(a);

const COMPARISONS: Readonly<Record<string, Compare>> = {
  address: ({ ip: a }, { ip: b }) => (a.family === b.family ? order(a.value, b.value) : 0),
  default: (a, b) => first(a.hasDefaultRoute, b.hasDefaultRoute),
  name: (a, b) => order(a.name, b.name),
  port: () => 0,
  private: comparePrivate,
  size: ({ ip: a }, { ip: b }) => (a.family === b.family ? order(a.prefixLength, b.prefixLength) : 0),
  type: ({ ip: a }, { ip: b }) => order(a.family, b.family),
};

function comparePrivate({ ip: a }: InterfaceAddress, { ip: b }: InterfaceAddress): number {
  const isPrivate = isIn(SPECIAL_PURPOSE, a);
  return a.family === b.family ? first(isPrivate, isIn(SPECIAL_PURPOSE, b)) : first(isPrivate, false);
}

/** `keys` is a list such as `default,-size`. */
export function sort(keys: string, rows: readonly InterfaceAddress[]): readonly InterfaceAddress[] {
  const comparisons = keys.split(',').map(comparisonOf);
  const compare: Compare = (a, b) => comparisons.map((one) => one(a, b)).find((result) => result !== 0) ?? 0;
  const sorted = [...rows];
  // Some of the comparisons are no total order, so the algorithm matters: this is Go's for a dozen elements or fewer.
  for (let end = 1; end < sorted.length; end++)
    for (let at = end; at > 0 && compare(sorted[at]!, sorted[at - 1]!) < 0; at--)
      [sorted[at - 1], sorted[at]] = [sorted[at]!, sorted[at - 1]!];
  return sorted;
}

function comparisonOf(key: string): Compare {
  const [, sign, name = ''] = /^([+-]?)(.*)$/s.exec(key.trim().toLowerCase())!;
  const compare = Object.hasOwn(COMPARISONS, name) ? COMPARISONS[name]! : undefined;
  if (!compare) throw new Error(`unknown sort type ${JSON.stringify(key)}`);
  return sign === '-' ? (a, b) => -compare(a, b) : compare;
}
