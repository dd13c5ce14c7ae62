import type { HealthState } from './health';

export const MINUTES = 60;
/** The runs of something whose last hour is not known yet. */
export const UNKNOWN = '';

const STATES: Readonly<Record<string, HealthState>> = {
  '-': 'passing',
  p: 'passing',
  m: 'maintenance',
  w: 'warning',
  c: 'critical',
};
const SEVERITY: readonly HealthState[] = ['passing', 'maintenance', 'warning', 'critical'];

/** The state of each of the last sixty minutes, from runs such as `p41c2p`. */
export const pulseMinutes = (runs?: string): readonly HealthState[] => lettersOf(runs).map((letter) => STATES[letter]!);

const lettersOf = (runs?: string): readonly string[] => allLettersOf(runs).slice(-MINUTES);

/** They begin sixty minutes ago and contain this one. */
function allLettersOf(runs = 'p'): readonly string[] {
  const minutes: string[] = [];
  const parts = [...runs.matchAll(/([-pmwc])(\d*)/g)];
  parts.forEach(([, letter, count], at) => {
    const isLast = at === parts.length - 1;
    const length = isLast ? Math.max(1, MINUTES + 1 - minutes.length) : Number(count || 1);
    for (let i = 0; i < length; i++) minutes.push(letter!);
  });
  return minutes;
}

const LETTERS_BEST_FIRST = '-pmwc';

/** Combines two histories into one that has the worse state of each minute. */
export function worseRuns(runs: string | undefined, otherRuns: string): string {
  const others = allLettersOf(otherRuns);
  const letters = allLettersOf(runs).map((letter, at) => {
    const other = others[at] ?? others.at(-1)!;
    return LETTERS_BEST_FIRST.indexOf(other) > LETTERS_BEST_FIRST.indexOf(letter) ? other : letter;
  });
  return letters
    .join('')
    .replace(/(.)\1*/g, (run, letter: string) => letter + run.length)
    .replace(/\d+$/, '');
}

/** The worst of every two minutes. */
export function pulseBars(runs?: string): readonly HealthState[] {
  const minutes = pulseMinutes(runs);
  return Array.from({ length: MINUTES / 2 }, (_, at) => {
    const [a = 'passing', b = 'passing'] = minutes.slice(at * 2, at * 2 + 2);
    return SEVERITY.indexOf(a) > SEVERITY.indexOf(b) ? a : b;
  });
}

/** Minutes since it has become what it is now, or was registered; undefined if that was more than an hour ago. */
export function minutesSinceChange(runs: string | undefined): number | undefined {
  const minutes = lettersOf(runs);
  const last = minutes.at(-1);
  const changed = minutes.findLastIndex((letter) => letter !== last);
  return changed < 0 ? undefined : MINUTES - 2 - changed;
}

/** The minute of the last change, from the start of the runs; undefined if there was none. */
export function minuteOfChange(runs: string): number | undefined {
  const lengths = [...runs.matchAll(/[-pmwc](\d*)/g)].map(([, count]) => Number(count || 1));
  return lengths.length < 2 ? undefined : lengths.slice(0, -1).reduce((sum, length) => sum + length, 0);
}

/** Minutes since anything was in trouble; undefined if nothing was in the last hour. */
export function minutesOfCalm(all: Iterable<string>): number | undefined {
  const last = Math.max(...Array.from(all, (runs) => pulseMinutes(runs).findLastIndex(isTrouble)), -1);
  return last < 0 ? undefined : MINUTES - 1 - last;
}

const isTrouble = (state: HealthState): boolean => state === 'critical' || state === 'warning';
