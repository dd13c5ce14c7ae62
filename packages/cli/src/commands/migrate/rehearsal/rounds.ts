import { isDeepStrictEqual } from 'node:util';
import { IMPORTS_UNKNOWN } from '@tribune/model';
import { explanationOf, type Explanation } from './explanations';
import { mismatchesOf, type Mismatch } from './mismatches';
import type { Answer, Question, Respondent } from './question';

export const CONCURRENCY = 4;
/** A round stops when it has this many mismatches that nothing explains. */
export const MISMATCHES_MAX = 10_000;

export interface Round {
  readonly asked: number;
  readonly mismatches: readonly Mismatch[];
  /** The questions in whose answers each explanation has applied. */
  readonly explained: ReadonlyMap<Explanation, ReadonlySet<Question>>;
  /** The results of these come from another datacenter or a peer, which a rehearsal does not reach. */
  readonly failedOver: readonly Question[];
}

export interface Respondents {
  readonly consul: Respondent;
  readonly tribune: Respondent;
  /** Resolves when the next question may be asked, and rejects if none is to be. */
  readonly turn: () => Promise<void>;
}

/** Asks both programs every question. */
export async function askBoth(questions: readonly Question[], { consul, tribune, turn }: Respondents): Promise<Round> {
  const round = {
    asked: 0,
    mismatches: [] as Mismatch[],
    explained: new Map<Explanation, Set<Question>>(),
    failedOver: [] as Question[],
  };
  const note = (mismatch: Mismatch): void => {
    const explanation = explanationOf(mismatch);
    if (explanation)
      round.explained.set(explanation, (round.explained.get(explanation) ?? new Set()).add(mismatch.question));
    else round.mismatches.push(mismatch);
  };
  const failures: unknown[] = [];
  const work = async (): Promise<void> => {
    while (round.asked < questions.length && round.mismatches.length < MISMATCHES_MAX && failures.length === 0) {
      const question = questions[round.asked++]!;
      await turn();
      const answers = [await consul(question), await tribune(question)] as const;
      if (hasFailedOver(question, ...answers)) round.failedOver.push(question);
      else mismatchesOf(question, ...answers).forEach(note);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, () => work().catch((error: unknown) => failures.push(error))));
  if (failures.length > 0) throw failures[0];
  return round;
}

/**
 * An HTTP response says where its instances are. A DNS response does not, so there Tribune's lack of instances must tell. A query
 * of a peer fails in a rehearsal, where no peer sends its services, even if Consul has found no instance.
 */
function hasFailedOver(question: Question, consul: Answer, tribune: Answer): boolean {
  if (!question.mayFailOver) return false;
  if (question.kind === 'dns')
    return tribune.status === 'SERVFAIL'
      ? question.readsPeer === true
      : consul.records.size > 0 && tribune.records.size === 0;
  if (tribune.error?.includes(IMPORTS_UNKNOWN)) return true;
  return Boolean(consul.records.get('Failovers')) || [...consul.records.values()].some(isOfPeer);
}

const isOfPeer = (record: unknown): boolean =>
  Boolean((record as { Service?: { PeerName?: string } }).Service?.PeerName);

/**
 * Tells differences from writes, by a second round with a newer snapshot. If Consul has given the same record before and after that
 * snapshot, the snapshot has it too, so Tribune must give it. A mismatch that only one round has was caused by a write.
 */
export function settle(
  first: readonly Mismatch[],
  second: readonly Mismatch[],
): Record<'differences' | 'changing', readonly Mismatch[]> {
  const earlier = new Map<Question, Map<string | undefined, unknown>>();
  for (const { question, record, consul } of first)
    earlier.set(question, (earlier.get(question) ?? new Map()).set(record, consul));
  const repeated = second.filter(({ question, record }) => earlier.get(question)?.has(record));
  const isSteady = ({ question, record, consul }: Mismatch): boolean =>
    isDeepStrictEqual(earlier.get(question)!.get(record), consul);
  return { differences: repeated.filter(isSteady), changing: repeated.filter((one) => !isSteady(one)) };
}
