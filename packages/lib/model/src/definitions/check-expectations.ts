import type * as Re2 from 're2js';
import { messageOf } from '@tribune/platform';

/** The limits of a pattern bound the time for compiling it, and the time for each byte that it searches. */
const PATTERN_LENGTH_MAX = 256;
const INSTRUCTIONS_MAX = 128;
/** A pattern that can expand beyond this size is refused without being compiled. */
const EXPANSION_MAX = 4_096;

const STATUS_RANGE = /^\s*([1-5]\d\d)\s*(?:-\s*([1-5]\d\d)\s*)?$/;

/** Returns the test for a list such as `200-299,401`. Throws if the list is invalid. */
export function statusTest(list: string): (status: number) => boolean {
  const ranges = list.split(',').map((part) => {
    const [, first, last = first] = STATUS_RANGE.exec(part) ?? [];
    if (Number(first) <= Number(last)) return [Number(first), Number(last)] as const;
    throw new Error(`${JSON.stringify(part.trim())} is neither a status code nor a range such as 200-299`);
  });
  return (status) => ranges.some(([first, last]) => status >= first && status <= last);
}

export interface BodyPattern {
  /** The time of a search is at most proportional to this number and to the length of the body. */
  readonly instructions: number;
  isIn(body: string): boolean;
}

/** Compiles a regular expression in RE2's syntax. Throws if it is invalid or too costly. */
export function bodyPattern(text: string): BodyPattern {
  if (text.length > PATTERN_LENGTH_MAX) throw new Error(`it is longer than ${PATTERN_LENGTH_MAX} characters`);
  if (isSlowToCompile(text)) throw new Error('Unicode classes, and ranges beyond U+07FF with (?i), are not supported');
  const isSmall = expansionOf(text) <= EXPANSION_MAX;
  const compiled = isSmall ? (require('re2js') as typeof Re2).RE2JS.compile(text) : undefined;
  if (!compiled || compiled.programSize() > INSTRUCTIONS_MAX)
    throw new Error('it is too complex: shorten it, or use + or * instead of a counted repetition');
  // `test` would build an automaton, which can take megabytes for each pattern.
  return { instructions: compiled.programSize(), isIn: (body) => compiled.matcher(body).find() };
}

function isSlowToCompile(text: string): boolean {
  const plain = text.replaceAll('\\\\', '_');
  return /\\p/i.test(plain) || (/\(\?[a-zU]*i/.test(plain) && /-(\\x\{|\\?[\u0800-\uffff])/.test(plain));
}

/** Estimates the size of a pattern with its counted repetitions written out. Those of groups can multiply. */
function expansionOf(text: string): number {
  let [size, factor] = [text.length, 1];
  for (const [, group, least, most] of text.matchAll(/(\))?\{(\d+)(?:,(\d*))?\}/g)) {
    const count = Math.max(1, Number(least), Number(most ?? 0));
    if (group) factor *= count;
    else size += count;
  }
  return size * factor;
}

interface Expectations {
  readonly http: string;
  readonly method: string;
  readonly expectedStatus?: string | undefined;
  readonly expectedBody?: string | undefined;
}

/** Returns each invalid expectation of a check, with the reason. */
export function expectationProblems(check: Expectations): (readonly [field: string, text: string])[] {
  const fields = [
    ['ExpectedStatus', check.expectedStatus, statusTest],
    ['ExpectedBody', check.expectedBody, bodyPattern],
  ] as const;
  return fields.flatMap(([field, given, compile]): (readonly [string, string])[] => {
    if (!given) return [];
    if (check.http === '') return [[field, `${field} can only be set for HTTP checks`]];
    if (field === 'ExpectedBody' && check.method.toUpperCase() === 'HEAD')
      return [[field, 'ExpectedBody cannot be set for the method HEAD, whose response has no body']];
    try {
      compile(given);
      return [];
    } catch (thrown) {
      return [[field, `${field} is invalid: ${messageOf(thrown)}`]];
    }
  });
}
