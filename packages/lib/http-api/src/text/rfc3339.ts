const PATTERN = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/;

/** Milliseconds since the Unix epoch as a time in the form of RFC 3339. As in Go, zeros at the end of the fraction are left out. */
export const formatTime = (wallMs: number): string => new Date(wallMs).toISOString().replace(/\.?0+Z$/, 'Z');

/** Milliseconds since the Unix epoch; undefined if the text is no such time. */
export function parseTime(text: string): number | undefined {
  const wallMs = PATTERN.test(text) ? Date.parse(text) : NaN;
  return Number.isNaN(wallMs) ? undefined : wallMs;
}
