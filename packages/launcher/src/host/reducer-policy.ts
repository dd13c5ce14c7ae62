/** V8's memory reducer starts its first collection when the process is eight seconds old, or later. */
const SUSPEND_BEFORE_MS = 6_000;

/**
 * Decides whether V8's memory reducer runs. V8 aborts the process if the reducer is suspended between two of its collections, and
 * its state cannot be read. A suspension therefore begins only before its first collection.
 */
export class ReducerPolicy {
  private isSuspended = false;

  runs(isNeeded: boolean, uptimeMs: number): boolean {
    this.isSuspended = !isNeeded && (this.isSuspended || uptimeMs < SUSPEND_BEFORE_MS);
    return !this.isSuspended;
  }
}
