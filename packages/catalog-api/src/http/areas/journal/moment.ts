import { parseGoDuration, parseTime, quoteGo } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';

const DAYS = /^(\d+(?:\.\d+)?)d/;
const DAY_MS = 86_400_000;

/** A Go duration that may begin with days: `90m`, `7d`, `1d12h`. Milliseconds; undefined if the text is none. */
export function parseSpan(text: string): number | undefined {
  const days = DAYS.exec(text);
  const rest = days ? text.slice(days[0].length) : text;
  const ns = days && rest === '' ? 0 : parseGoDuration(rest);
  if (ns === undefined || ns < 0) return undefined;
  return Number(days?.[1] ?? 0) * DAY_MS + ns / 1e6;
}

/**
 * The moment that a parameter names: a time (`2026-12-23T15:04:05Z`), or how long ago it was (`2h`, `7d`). Milliseconds since
 * the Unix epoch; undefined if the parameter is empty.
 */
export function momentOf(parameter: string, text: string, nowMs: number): number | undefined {
  if (text === '') return undefined;
  const agoMs = parseSpan(text);
  const moment = agoMs === undefined ? parseTime(text) : nowMs - agoMs;
  if (moment !== undefined) return moment;
  const rule = 'it must be a time such as 2026-12-23T15:04:05Z, or a duration such as 2h or 7d';
  throw badRequest(`Invalid ${parameter} ${quoteGo(text)}: ${rule}`);
}
