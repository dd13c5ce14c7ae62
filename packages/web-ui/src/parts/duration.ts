const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400, w: 604_800 };
const PART = /(\d+(?:\.\d+)?) *(s(?:ec(?:ond)?s?)?|m(?:in(?:ute)?s?)?|h(?:ours?)?|d(?:ays?)?|w(?:eeks?)?)(?![a-z]) */gi;

/** Returns what the API takes for a length such as `30 min` or `1d 12h`. Undefined if it is none. */
export function durationOf(text: string): string | undefined {
  if (/^(\d+[hms])+$/.test(text)) return text;
  if (text.replace(PART, '') !== '') return undefined;
  const parts = Array.from(text.matchAll(PART), ([, count, unit]) => Number(count) * SECONDS[unit![0]!.toLowerCase()]!);
  const seconds = Math.round(parts.reduce((sum, part) => sum + part, 0));
  if (seconds === 0) return undefined;
  return seconds % 3_600 === 0 ? `${seconds / 3_600}h` : seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;
}
