import { TribuneError } from '../errors';
import type { Entry } from '../kv/entry';
import type { KeyValues } from '../kv/key-values';
import type { Operation } from '../kv/transaction';
import { isRefused } from '../transport/retry';

/** How something is held: a key as a whole, or one of several places below a prefix. */
export interface Claim {
  /** The entries that say who holds it begin with this. */
  readonly prefix: string;
  /** What happens to the locked key when the session ends. */
  readonly behavior: 'release' | 'delete';
  isFree(entries: readonly Entry[]): boolean;
  /** Returns the index of the entry that the session has locked, if it holds the claim. */
  fencingTokenOf(session: string, entries: readonly Entry[]): number | undefined;
  /** All of these, or none, take it. The last one's index is the fencing token. */
  taking(session: string, entries: readonly Entry[]): readonly Operation[];
  /** What has to be done before the session ends. */
  releasing(session: string): readonly Operation[];
}

/** Entries whose flags say that another program uses them for something else must not be overwritten. */
export function checkFlags(entry: Entry | undefined, flags: bigint): void {
  if (entry && entry.flags !== flags)
    throw new TribuneError('CONFLICT', `The key ${entry.key} exists and has another purpose`);
}

/** The index of the last operation, or undefined if the servers do not make the change now, or their response is lost. */
export async function tryAll(
  kv: KeyValues,
  operations: readonly Operation[],
  signal?: AbortSignal,
): Promise<number | undefined> {
  try {
    return (await kv.transaction(operations, { signal })).at(-1)?.modifyIndex;
  } catch (error) {
    if (signal?.aborted || isRefused(error)) throw error;
    const { message, status } = error as TribuneError;
    if (/operation \d+: Permission denied/.test(message)) throw new TribuneError('FORBIDDEN', message, status);
    return undefined;
  }
}
