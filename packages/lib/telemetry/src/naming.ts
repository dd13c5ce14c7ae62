import type { Series } from './series';

/** `prefix_filter` and `filter_default`: the longest prefix that matches decides; between equal ones, the blocked one. */
export interface PrefixFilter {
  readonly allowed: readonly string[];
  readonly blocked: readonly string[];
  readonly otherwise: boolean;
}

/** `telemetry` of the configuration, as far as it is about names. */
export interface Naming {
  readonly prefix: string;
  /** In the names of gauges; empty: none. */
  readonly hostName: string;
  readonly filter: PrefixFilter;
}

export const CONSUL_NAMING: Naming = {
  prefix: 'consul',
  hostName: '',
  filter: { allowed: [], blocked: [], otherwise: true },
};

export function isAllowed({ allowed, blocked, otherwise }: PrefixFilter, name: string): boolean {
  const longest = (prefixes: readonly string[]): number =>
    Math.max(-1, ...prefixes.filter((prefix) => name.startsWith(prefix)).map((prefix) => prefix.length));
  const [allows, blocks] = [longest(allowed), longest(blocked)];
  return allows === blocks ? allows === -1 && otherwise : allows > blocks;
}

export const joinedName = (...parts: readonly string[]): string => parts.filter((part) => part !== '').join('.');

/** The series with their full names, without those that the filter blocks. */
export function named<T extends Series>(all: readonly T[], { prefix, hostName, filter }: Naming): readonly T[] {
  return all.flatMap((one) => {
    const name = joinedName(prefix, one.type === 'gauge' ? hostName : '', one.name).replaceAll(' ', '_');
    return isAllowed(filter, name) ? [{ ...one, name }] : [];
  });
}
