import type { RowOf } from '../../api/request';

export type Term = RowOf<'GET /v1/operator/raft/terms'>;

export const leaderOf = ({ Node, ID }: Term): string => Node || ID;

/** Why a term began. Servers elect another leader when they have lost contact with theirs. */
export function reasonOf(term: Term, before: Term | undefined): string {
  if (term.Cause === 'found') return 'already the leader when the history began';
  const reason = before ? REASONS[term.Cause](leaderOf(before)) : 'elected at the start';
  return term.LeaderlessMs === undefined ? reason : `${reason}, ${term.LeaderlessMs} ms without a leader`;
}

const REASONS = {
  elected: (before: string) => `elected after contact with ${before} was lost`,
  transferred: (before: string) => `transferred by ${before}`,
} as const;
