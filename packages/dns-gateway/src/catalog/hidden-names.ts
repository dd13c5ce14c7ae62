import type { Clock } from '@tribune/platform';

const QUESTIONS_PER_SECOND_MAX = 10;

/**
 * A name that is missing from a list may only be hidden from the token. The catalog notes that for `tribune acl denials`, but only
 * if it is asked for the name. So this asks, a few times per second at most, and no answer waits for it.
 */
export class HiddenNames {
  /** Whether the token lacks a permission for the whole list. */
  areLikely = false;
  private second = 0;
  private asked = 0;

  constructor(private readonly clock: Clock) {}

  missed(ask: () => Promise<unknown>): void {
    if (!this.areLikely) return;
    const second = Math.floor(this.clock.monotonicMs() / 1_000);
    this.asked = second === this.second ? this.asked + 1 : 1;
    this.second = second;
    if (this.asked <= QUESTIONS_PER_SECOND_MAX) ask().catch(() => undefined);
  }
}
