/**
 * Names of services, gateways and entries have no letter case. The names of callers do: they stand in certificates, and
 * permissions tell them apart.
 */
export const nameKey = (name: string): string => name.toLowerCase();

export const isSameName = (a: string, b: string): boolean => a === b || nameKey(a) === nameKey(b);

/**
 * The one that counts for a name. Earlier versions could store several that differ only in letter case: the given spelling
 * comes first, then the one in lower case, as in the state store.
 */
export function oneNamed<T>(all: readonly T[], name: string, nameOf: (one: T) => string): T | undefined {
  const key = nameKey(name);
  const same = all.filter((one) => nameKey(nameOf(one)) === key);
  if (same.length < 2) return same[0];
  return same.find((one) => nameOf(one) === name) ?? same.find((one) => nameOf(one) === key) ?? same[0];
}
