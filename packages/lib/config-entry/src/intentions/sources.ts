import { isCoveredBy, isWildcard } from '@tribune/model';
import type { Intention } from './intention';
import { coversSource } from './match';

/** An intention and which sources it decides about: those that it names, without `exceptions`. */
export interface DecidingIntention {
  readonly intention: Intention;
  /** Earlier intentions, whose sources are among those of this one. */
  readonly exceptions: readonly Intention[];
}

/**
 * What {@link Decisions} decides, as a list of rules that do not overlap: each source is covered by one intention at
 * most, so that the order no longer matters. Intentions that never decide are left out.
 *
 * @param intentions of one destination, in the order of their precedence
 */
export function decidingIntentions(intentions: readonly Intention[]): readonly DecidingIntention[] {
  const deciding: DecidingIntention[] = [];
  for (const intention of intentions) {
    const earlier = deciding
      .map((one) => one.intention)
      .filter(({ SourcePeer }) => SourcePeer === intention.SourcePeer);
    const isDecided = earlier.some(({ SourceName }) => coversSource(SourceName, intention.SourceName));
    if (isDecided) continue;
    const exceptions = isWildcard(intention.SourceName)
      ? earlier.filter(({ SourceName }) => isCoveredBy(intention.SourceName, SourceName)).reverse()
      : [];
    deciding.push({ intention, exceptions });
  }
  return deciding;
}
