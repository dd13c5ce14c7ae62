import { QueryRun, type QueryResources } from '../query-run';
import { regularExpression } from './filter';

/** Patterns and texts this short are matched on the event loop. Characters. */
const SHORT_PATTERN = 64;
const SHORT_TEXT = 256;
/** Repetitions, Unicode classes and flags can make a short pattern costly. */
export const COSTLY_SYNTAX = /\{|\\p|\(\?/i;
/** Time limit for matching one pattern. Milliseconds. */
const TIME_MS = 1_000;

/** Indexes of the texts that match a regular expression from a client. Throws if the pattern is invalid. */
export async function searchTexts(
  pattern: string,
  texts: readonly string[],
  resources: QueryResources,
): Promise<readonly number[]> {
  const isCheap = pattern.length <= SHORT_PATTERN && !COSTLY_SYNTAX.test(pattern);
  if (isCheap && texts.every((text) => text.length <= SHORT_TEXT)) {
    const compiled = regularExpression(pattern);
    return texts.flatMap((text, index) => (compiled.matcher(text).find() ? [index] : []));
  }
  const limits = { ...resources.limits, queryTimeMs: TIME_MS };
  const run = new QueryRun({ ...resources, limits }, () => true);
  const answer = await resources.filters.ask({ kind: 'texts', pattern, texts }, run);
  if ('error' in answer) throw new Error(answer.error);
  return answer.indexes;
}
