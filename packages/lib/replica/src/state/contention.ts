/**
 * Lets optimistic writes take turns once they conflict. Otherwise one of N concurrent writes succeeds per round, which
 * costs N²/2 log entries.
 */
export class Contention {
  private readonly waiting: (() => void)[] = [];
  private running = 0;

  /** True while writes take turns; a new write should then wait for its own. */
  get isContended(): boolean {
    return this.running > 0;
  }

  async inTurn<T>(write: () => Promise<T>): Promise<T> {
    if (this.running > 0) await new Promise<void>((resolve) => this.waiting.push(resolve));
    else this.running = 1;
    try {
      return await write();
    } catch (error) {
      // Without a leader each write fails after its own timeout, and these must not add up.
      this.start(this.waiting.length);
      throw error;
    } finally {
      if (--this.running === 0) this.start(1);
    }
  }

  private start(count: number): void {
    const next = this.waiting.splice(0, count);
    this.running += next.length;
    for (const resume of next) resume();
  }
}
