import type { Severity } from './severity';

interface Run {
  /** Minutes since the Unix epoch. */
  readonly from: number;
  readonly severity: Severity;
}

/** By severity: absent, passing, maintenance, warning, critical. */
export const LETTERS = '-pmwc';

/**
 * The health of one service or node as runs of minutes, each with the worst status that there was in it: a failure of a second is
 * seen, and there are never more runs than minutes.
 */
export class StatusRuns {
  private runs: Run[];

  constructor(severity: Severity) {
    this.runs = [{ from: 0, severity }];
  }

  get now(): Severity {
    return this.runs.at(-1)!.severity;
  }

  /** The minute of the last change. */
  get since(): number {
    return this.runs.at(-1)!.from;
  }

  /** Changes come in the order of time. */
  change(minute: number, severity: Severity): void {
    const { runs } = this;
    // What was to apply after this minute.
    if (runs.at(-1)!.from > minute) runs.pop();
    const last = runs.at(-1)!;
    if (severity < last.severity) runs.push({ from: minute + 1, severity });
    if (severity <= last.severity) return;
    if (last.from === minute) runs.pop();
    if (runs.at(-1)!.severity !== severity) runs.push({ from: minute, severity });
  }

  /** Removes what was before a minute. False if nothing has changed since. */
  forget(before: number): boolean {
    let first = 0;
    while (first + 1 < this.runs.length && this.runs[first + 1]!.from <= before) first++;
    if (first > 0) this.runs = this.runs.slice(first);
    return this.runs.length > 1;
  }

  /** `p41c2p`: 41 minutes passing from `start` on, two critical, and passing since then. */
  text(start: number): string {
    const { runs } = this;
    let text = '';
    for (let at = 0; at < runs.length; at++) {
      const { from, severity } = runs[at]!;
      const end = runs[at + 1]?.from ?? Infinity;
      if (end <= start) continue;
      const minutes = end - Math.max(start, from);
      text += LETTERS[severity]! + (minutes === 1 || minutes === Infinity ? '' : minutes);
    }
    return text;
  }
}
