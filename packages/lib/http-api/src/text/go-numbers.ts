import { quoteGo } from './quote-go';

const TRUE: readonly string[] = ['1', 't', 'T', 'TRUE', 'true', 'True'];
const FALSE: readonly string[] = ['0', 'f', 'F', 'FALSE', 'false', 'False'];

/** Go's `strconv.ParseBool`; undefined for an error. */
export const parseGoBool = (text: string): boolean | undefined =>
  TRUE.includes(text) ? true : FALSE.includes(text) ? false : undefined;

const UINT64_MAX = 2n ** 64n - 1n;

/** Error text of Go's `strconv.ParseUint`; undefined for a valid unsigned 64-bit number. */
export function uint64Problem(text: string): string | undefined {
  if (!/^[0-9]+$/.test(text)) return `strconv.ParseUint: parsing ${quoteGo(text)}: invalid syntax`;
  if (BigInt(text) > UINT64_MAX) return `strconv.ParseUint: parsing ${quoteGo(text)}: value out of range`;
  return undefined;
}

const INDEX_MAX = BigInt(Number.MAX_SAFE_INTEGER);

/** An index that a client gives. No log is so long that it has one beyond the exact numbers of JavaScript: they match nothing. */
export const indexFrom = (exact: bigint): number => Number(exact < INDEX_MAX ? exact : INDEX_MAX);
