import type { Write } from '../write';

interface Hold {
  readonly scopes: readonly string[];
  readonly ended: Promise<void>;
  readonly end: () => void;
}

/** A write holds a scope while it can change the verdict on other writes in that scope, which wait meanwhile. */
export class Holds {
  private readonly byScope = new Map<string, Hold>();
  private readonly byWrite = new Map<Write, Hold>();

  get isEmpty(): boolean {
    return this.byWrite.size === 0;
  }

  /** Returns undefined if none of these scopes is held. */
  endOf(scopes: readonly string[]): Promise<void> | undefined {
    for (const scope of scopes) {
      const hold = this.byScope.get(scope);
      if (hold) return hold.ended;
    }
    return undefined;
  }

  /** A write takes all its scopes at once, and only while they are free, so that writes never wait for each other in a circle. */
  take(write: Write, scopes: readonly string[]): void {
    let end!: () => void;
    const ended = new Promise<void>((resolve) => (end = resolve));
    const hold = { scopes, ended, end };
    this.byWrite.set(write, hold);
    for (const scope of scopes) this.byScope.set(scope, hold);
  }

  release(write: Write): void {
    const hold = this.byWrite.get(write);
    if (!hold) return;
    this.byWrite.delete(write);
    for (const scope of hold.scopes) this.byScope.delete(scope);
    hold.end();
  }
}

/** Counts writes that are in the log and have no result yet. */
export class Unapplied {
  private count = 0;
  private waiting: (() => void)[] | undefined;

  get isEmpty(): boolean {
    return this.count === 0;
  }

  add(): void {
    this.count++;
  }

  remove(): void {
    if (--this.count > 0 || !this.waiting) return;
    for (const resolve of this.waiting) resolve();
    this.waiting = undefined;
  }

  /** Returns undefined if there are none. */
  drained(): Promise<void> | undefined {
    return this.count === 0 ? undefined : new Promise((resolve) => (this.waiting ??= []).push(resolve));
  }
}
