import type { CommonState } from '@tribune/mesh';

type Make<P, S, R> = (part: P, state: S) => R;

/**
 * Makes resources from a part of a state once for all proxies that have this part and the same revision. `make` must not read
 * anything else in which such proxies can differ.
 */
export function remembered<P extends object, S extends CommonState, R>(make: Make<P, S, R>): Make<P, S, R> {
  const known = new WeakMap<P, WeakMap<object, R>>();
  return (part, state) => {
    const byRevision = known.get(part) ?? new WeakMap<object, R>();
    if (!byRevision.has(state.revision)) known.set(part, byRevision.set(state.revision, make(part, state)));
    return byRevision.get(state.revision)!;
  };
}

/** Keeps what is made from an object for as long as the object exists. A name tells several variants apart. */
export class Variants<R> {
  private readonly known = new WeakMap<object, Map<string, R>>();

  of(source: object, name: string, make: () => R): R {
    const variants = this.known.get(source) ?? new Map<string, R>();
    if (!variants.has(name)) this.known.set(source, variants.set(name, make()));
    return variants.get(name)!;
  }
}
