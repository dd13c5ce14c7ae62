const UNITS = [
  ['days', 86_400_000],
  ['hours', 3_600_000],
  ['minutes', 60_000],
] as const;

/** Rounds a length of time down to the largest unit that it has at least twice, as in `26 hours`. */
export function readableSpan(ms: number): string {
  const [unit, unitMs] = UNITS.find(([, length]) => ms >= 2 * length) ?? ['seconds', 1_000];
  const count = Math.max(0, Math.floor(ms / unitMs));
  return count === 1 ? '1 second' : `${count} ${unit}`;
}
