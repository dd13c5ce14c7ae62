import { storedOf, type Entry } from './entry';
import { requireName } from './key-name';
import type { KeyOperation } from './transaction';
import type { Transferred } from './transfer';

export interface ImportPlan {
  readonly writes: readonly KeyOperation[];
  /** They have the same value and flags already. */
  readonly sameCount: number;
}

/** Compares a file with the stored keys. Throws an error for a key that this page cannot write. */
export function planImport(folder: string, given: readonly Transferred[], entries: readonly Entry[]): ImportPlan {
  const known = new Map(entries.map((entry) => [entry.Key, entry]));
  // Of a key that the file has twice, the last value counts, as with `tribune kv import`.
  const wanted = [...new Map(given.map((one) => [one.key, one])).values()];
  const writes = wanted.flatMap(({ key, ...after }) => {
    if (!key.startsWith(folder)) throw new Error(`${key} is not in ${folder}. Import the file at the root`);
    const { value, flags, index } = storedOf(known.get(key));
    if (index > 0 && value === after.value && flags === after.flags) return [];
    requireName(key);
    return [{ key, index, after }];
  });
  return { writes, sameCount: wanted.length - writes.length };
}
