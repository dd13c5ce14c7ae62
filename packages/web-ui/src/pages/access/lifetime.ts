import { durationOf } from '../../parts/duration';

/** Returns the lifetime of tokens as the API takes it, or undefined for an empty field. */
export function lifetimeOf(typed = ''): string | undefined {
  if (typed.trim() === '') return undefined;
  const duration = durationOf(typed.trim());
  if (duration === undefined) throw new Error(`“${typed}” is not a time such as 30 min, 12h or 30d.`);
  return duration;
}
