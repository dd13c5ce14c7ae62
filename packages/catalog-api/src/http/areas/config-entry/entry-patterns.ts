import type { Entry } from '@tribune/config-entry';
import { quoteGo } from '@tribune/http-api/text';
import { messageOf } from '@tribune/platform';
import { regularExpression } from '../../../core/queries/filter/filter';

const PATTERN_FIELDS: ReadonlySet<string> = new Set(['PathRegex', 'Regex', 'SafeRegex']);
/** Users choose the keys of these objects. */
const FREE_FORM: ReadonlySet<string> = new Set(['Meta', 'LegacyMeta', 'Config', 'Add', 'Set', 'ContextExtensions']);

/**
 * Says which new regular expression of an entry is no RE2. Envoy would reject the whole route table or listener that has it, and
 * with it the changes of others. Those that are stored already do not prevent a change of the rest.
 */
export function patternProblem(entry: Entry | undefined, previous: Entry | undefined): string | undefined {
  const stored = new Set(patternsIn(previous));
  for (const pattern of new Set(patternsIn(entry))) {
    try {
      if (!stored.has(pattern)) regularExpression(pattern);
    } catch (error) {
      return `the regular expression ${quoteGo(pattern)} is not valid in RE2, which Envoy uses: ${messageOf(error)}`;
    }
  }
  return undefined;
}

function patternsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  // The matches of an `http-route` name their type in a field.
  const isTyped = 'Match' in value && value.Match === 'regex';
  return Object.entries(value).flatMap(([key, member]: [string, unknown]) => {
    if (typeof member !== 'string') return FREE_FORM.has(key) ? [] : patternsIn(member);
    return member !== '' && (PATTERN_FIELDS.has(key) || (isTyped && key === 'Value')) ? [member] : [];
  });
}
