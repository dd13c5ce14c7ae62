/** No revision of this datacenter orders the answers about another one or a peer, so the times of their confirmation do. */
import type { NewerKnowledge } from './contradictions';
import { listingKey, listingKeys } from './question';
import { inPlace, keyOfMember, type Member, type Shown } from './shown';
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
  const { place, hasChecks } = shown;
  const ailing = new Set(shown.nodes.map(([, status, member]) => status !== 'passing' && member));
  const wasPassing = (member: Member): boolean =>
    hasChecks === true && member[3] > 0 && !ailing.has(keyOfMember(member)) && !ailing.has(`${member[0]}\n`);
  const marksOf = (member: Member): readonly string[] => [
    ...listingKeys(member, place),
    ...(wasPassing(member) ? [listingKey(inPlace(`service/${member[2]}`, place), { isPassing: true })] : []),
  ];
  return {
    answers: later
      .filter((one) => one.shown!.place === place)
      .map((one) => ({ shown: one.shown!, position: one.confirmedMs, isMerged: false })),
    listedAt: (member) => Math.max(...marksOf(member).map(timeAt)),
  };
}
