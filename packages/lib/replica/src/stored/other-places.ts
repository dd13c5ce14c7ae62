/** No revision of this datacenter orders the answers about another one or a peer, so the times of their confirmation do. */
import type { NewerKnowledge } from './contradictions';
import { listingKey, listingKeys } from './question';
import { inPlace, keyOfMember, passingIn, type Member, type Shown } from './shown';
import type { StoredEntry } from './stored-entries';

/**
 * @param later the answers that were confirmed after this one, the newest first
 * @param timeAt returns the time that a mark records
 */
export function knowledgeAbout(
  shown: Shown,
  later: readonly StoredEntry[],
  timeAt: (key: string) => number,
): Omit<NewerKnowledge, 'since'> {
  const { place } = shown;
  const passing = new Set(passingIn(shown).map(keyOfMember));
  const marksOf = (member: Member): readonly string[] => [
    ...listingKeys(member, place),
    ...(passing.has(keyOfMember(member))
      ? [listingKey(inPlace(`service/${member[2]}`, place), { isPassing: true })]
      : []),
  ];
  return {
    answers: later
      .filter((one) => one.shown!.place === place)
      .map((one) => ({ shown: one.shown!, position: one.confirmedMs, isMerged: false })),
    listedAt: (member) => Math.max(...marksOf(member).map(timeAt)),
  };
}
