import { TribuneError } from '../errors';
import type { Entry } from '../kv/entry';
import type { KeyValues } from '../kv/key-values';
import { pause } from '../transport/backoff';
import type { Claim } from './claim';

/** A lock that is released within this time needs no watch. */
const DELAY_MS = 100;

/**
 * Resolves with the reason when a deletion, a restore or the end of the session has taken a lock from its holder, and with undefined
 * when the signal is aborted. It rejects if the key cannot be watched.
 */
export async function untilTakenAway(
  kv: KeyValues,
  claim: Claim,
  session: string,
  signal: AbortSignal,
): Promise<TribuneError | undefined> {
  const { prefix } = claim;
  const isHeld = (entries: readonly Entry[]): boolean => claim.fencingTokenOf(session, entries) !== undefined;
  let wasSeen = false;
  await pause(DELAY_MS, signal);
  for await (const entries of kv.watch(prefix, { signal }))
    if (isHeld(entries)) wasSeen = true;
    // The first state can come from an agent that does not have the acquisition yet.
    else if (wasSeen || !isHeld(await kv.list(prefix, { signal }).catch(() => []))) break;
  return signal.aborted ? undefined : new TribuneError('CONFLICT', `${prefix} was taken away`);
}
