import { durationOf } from './duration';

/** Returns what the API takes for a length such as `30 min` or `1d 12h`, or for a time. Undefined if it is neither. */
export const drainEndOf = (text: string): string | undefined =>
  /^\d{4}-\d\d-\d\dT/.test(text) ? text : durationOf(text);
