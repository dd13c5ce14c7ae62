/** The most instances that were critical, and that had a warning, at the same time in a stretch of time. */
export interface Bar {
  readonly critical: number;
  readonly warning: number;
}

const NONE: Bar = { critical: 0, warning: 0 };

/** Stretches of the same length, the first of which begins at the Unix epoch, so that they stay the same when time goes on. */
export class Bars {
  private readonly bars = new Map<number, Bar>();

  constructor(private readonly stepMs: number) {}

  /** So many there were in this time. */
  mark(fromMs: number, toMs: number, { critical, warning }: Bar): void {
    if (critical + warning === 0) return;
    const last = this.stepOf(Math.max(fromMs, toMs - 1));
    for (let step = this.stepOf(fromMs); step <= last; step++) {
      const known = this.bars.get(step) ?? NONE;
      if (known.critical >= critical && known.warning >= warning) continue;
      this.bars.set(step, {
        critical: Math.max(known.critical, critical),
        warning: Math.max(known.warning, warning),
      });
    }
  }

  /** The last ones, up to the one that contains `endMs`. Older ones are forgotten. */
  last(count: number, endMs: number): readonly Bar[] {
    const first = this.stepOf(endMs) - count + 1;
    for (const step of this.bars.keys()) if (step < first) this.bars.delete(step);
    return Array.from({ length: count }, (_, at) => this.bars.get(first + at) ?? NONE);
  }

  /** When the first of them begins. */
  startMs(count: number, endMs: number): number {
    return (this.stepOf(endMs) - count + 1) * this.stepMs;
  }

  private stepOf(ms: number): number {
    return Math.floor(ms / this.stepMs);
  }
}
