import type { AnswerTo } from '../../api/request';
import type { Answer } from '../../live/answers';

export type LocksAnswer = Answer<AnswerTo<'GET /v1/session/locks'>>;

export interface Locks {
  readonly keysOf: (session: string) => readonly string[];
  /** `some`: the token may not see all of them. `none`: they are loading, or the request has failed. */
  readonly known: 'all' | 'some' | 'none';
}

export function locksIn({ data, problem, isFiltered }: LocksAnswer): Locks {
  // An earlier answer would name holders that may have changed.
  const held = problem ? undefined : data?.Locks;
  const bySession = Map.groupBy(held ?? [], ({ Session }) => Session);
  return {
    keysOf: (session) => bySession.get(session)?.map(({ Key }) => Key) ?? [],
    known: !held ? 'none' : isFiltered ? 'some' : 'all',
  };
}

/** Returns how many locks a session holds, as far as that is known. */
export function heldText({ keysOf, known }: Locks, session: string): string {
  const { length } = keysOf(session);
  if (known === 'none') return 'unknown';
  return `${length || 'none'}${known === 'some' ? ' that you may see' : ''}`;
}
