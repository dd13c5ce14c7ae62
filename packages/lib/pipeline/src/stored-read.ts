import type { OutageRule, Question, Recalled } from '@tribune/replica';
import type { ReadTables } from '@tribune/state-store';
import type { Operation } from './operation';
import { Forward, Waiting } from './outcome';
import type { CachedQuery } from './query';
import type { Read } from './read';
import type { Parts } from './stage';
import { granted } from './stages/permission';

/** A blocking query notices this soon that its caller has left. */
const WAIT_STEP_MS = 1_000;

/** Returns what the stored answers must know of an operation, whose query can also be evaluated on rows. */
export function questionOf(operation: Operation, read: Read | undefined): Question | undefined {
  const { question, caller } = operation;
  if (!question || !read || 'evaluate' in read.query || !acceptsOld(read)) return question;
  // The answer of the namespace `default` could be that of another team's service.
  const isGuessed = caller.isTenantUnknown && !operation.namesNamespace;
  const ageMsMax = Math.min(question.ageMsMax ?? Infinity, read.options.maxStaleMs);
  return { ...question, ageMsMax, takesRows: !isGuessed && question.topics.length === read.query.topics.length };
}

export const acceptsOld = ({ options }: Read): boolean => options.consistency === 'stale' || options.cached;

/** Evaluates a read on stored rows, for this caller alone. */
export async function fromStoredRows(read: Read, question: Question, found: Recalled, parts: Parts): Promise<unknown> {
  const [query, tables] = [read.query as CachedQuery<unknown>, found.value as ReadTables];
  const stored = {
    ...read,
    permit: undefined,
    freshness: { knownLeader: false, lastContactMs: Math.round(found.ageMs) },
  };
  const { index, response } = await query.evaluateStored(tables, granted(stored, found.grant, tables));
  if (read.options.index === 0 || index > read.options.index) return response;
  return new Waiting((send, fail) => void readAfterOutage(read, question, parts.stored!.rule, parts).then(send, fail));
}

/** Stored rows do not change, so a blocking query waits for a server that has the answer, or for its own end. */
async function readAfterOutage(read: Read, question: Question, rule: OutageRule, { clock }: Parts): Promise<unknown> {
  const { operation, options, reader } = read;
  const query = read.query as CachedQuery<unknown>;
  const endMs = clock.monotonicMs() + query.waitMs;
  while (!query.isAbandoned && clock.monotonicMs() < endMs)
    if (!(await rule.stays(question, Math.min(WAIT_STEP_MS, endMs - clock.monotonicMs())))) break;
  const outcome = await reader(operation, query, { ...options, index: 0 });
  return outcome instanceof Forward ? outcome.atOnce() : outcome;
}
