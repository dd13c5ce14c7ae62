import type { Current } from '@tribune/platform';
import type { Duty } from './duty';

/** Runs the duties that decide from a copy only while that is current, and another duty for the rest of the time. */
export class WhileCurrent<T> implements Duty {
  readonly name = 'while-current';
  private deciding: readonly Duty[] | undefined;
  private running: readonly Duty[] = [];
  private unfollow: (() => void) | undefined;

  /** @param dutiesFor is called once, because the copy is changed in place */
  constructor(
    private readonly copy: Current<T>,
    private readonly dutiesFor: (current: T) => readonly Duty[],
    private readonly otherwise: Duty,
  ) {}

  begin(): void {
    this.unfollow = this.copy.follow(() => this.adjust());
    this.adjust();
  }

  end(): void {
    this.unfollow?.();
    this.run([]);
  }

  private adjust(): void {
    const { current } = this.copy;
    this.run(current === undefined ? [this.otherwise] : (this.deciding ??= this.dutiesFor(current)));
  }

  private run(duties: readonly Duty[]): void {
    if (duties === this.running) return;
    for (const duty of this.running) duty.end();
    for (const duty of (this.running = duties)) duty.begin();
  }
}
