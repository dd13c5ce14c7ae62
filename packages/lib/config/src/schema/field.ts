import type { PlainValue } from '@tribune/formats/hcl';

export type Reading<T> = { readonly value: T } | { readonly problem: string };

/**
 * What Tribune does with a key that Consul knows.
 * - `served`: it works as in Consul.
 * - `ignored`: accepted with a warning, because a feature is missing that the operator may expect.
 *
 * `isOff` tells values that do not ask for the feature; they are always accepted silently.
 */
export type Support<T> =
  | { readonly kind: 'served' }
  | { readonly kind: 'ignored'; readonly why: string; readonly isOff: (value: T) => boolean };

/** One key with a value. `T` is what the rest of the agent sees: durations are milliseconds. */
export interface Leaf<T> {
  readonly kind: 'leaf';
  /** What to write: `number`, `duration`, … for messages and flag help. */
  readonly expects: string;
  read(raw: PlainValue): Reading<T>;
  /** Reads the text of a flag; undefined when there is no flag for the key. */
  readText?(text: string): Reading<T>;
  readonly merge: 'replace' | 'append' | 'union';
  /** Takes the place of `merge` when two sources have the key. */
  unite?(earlier: T, later: T): T;
  readonly default: T;
  readonly flag?: string;
  readonly help?: string;
  readonly support: Support<T>;
  /** A reload applies a new value. Any other key needs a restart. */
  readonly isReloadable?: true;
  /** The key that took the place of this older one. */
  readonly replacedBy?: string;
}

export interface Group<F extends Fields> {
  readonly kind: 'group';
  readonly fields: F;
}

// Leaf<T> is invariant in T, so a table of mixed leaves needs the wildcard.
export type AnyLeaf = Leaf<any>;
export interface Fields {
  readonly [key: string]: AnyLeaf | Group<Fields>;
}

/** The shape of a decoded configuration: each leaf its value, each group an object. */
export type Decoded<F extends Fields> = {
  readonly [K in keyof F]: F[K] extends Leaf<infer T> ? T : F[K] extends Group<infer G> ? Decoded<G> : never;
};

/** The same before the defaults are filled in: only what the sources contain. */
export type Given<F extends Fields> = {
  readonly [K in keyof F]?: F[K] extends Leaf<infer T> ? T : F[K] extends Group<infer G> ? Given<G> : never;
};

export const group = <F extends Fields>(fields: F): Group<F> => ({ kind: 'group', fields });

/** Marks a key, or all keys of a group. */
export function reloadable<Field extends Fields[string]>(field: Field): Field {
  if (field.kind === 'leaf') return { ...field, isReloadable: true };
  const entries = Object.entries(field.fields).map(([key, one]) => [key, reloadable(one)]);
  return { ...field, fields: Object.fromEntries(entries) as Fields };
}

export const inert = <T>(leaf: Leaf<T>): Leaf<T> => ignored(leaf, 'this tunes an internal detail of Consul');

/** An older name, which gives a warning. */
export const retired = <T>(leaf: Leaf<T>, replacedBy: string): Leaf<T> => ({ ...leaf, replacedBy });

/** Accepted with a warning unless the value is the default or in `off`. */
export function ignored<T>(leaf: Leaf<T>, why: string, ...off: readonly T[]): Leaf<T> {
  const same = (a: T, b: T): boolean => JSON.stringify(a) === JSON.stringify(b);
  const isOff = (value: T): boolean => [leaf.default, ...off].some((one) => same(one, value));
  return { ...leaf, support: { kind: 'ignored', why, isOff } };
}
