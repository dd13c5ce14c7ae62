import type { Clock } from '@tribune/platform';

type Task = () => void;

/** After this time the queue lets the process read and write its connections. */
const SLICE_MS = 8;

/** Runs the computations of all clients in turn. Connected clients and new ones alternate, so that neither can starve the other. */
export class UpdateQueue {
  private readonly updates = new Set<Task>();
  private readonly arrivals = new Set<Task>();
  private isScheduled = false;

  constructor(private readonly clock: Clock) {}

  /** The number of new clients that wait for their first turn. */
  get arrivalCount(): number {
    return this.arrivals.size;
  }

  /** The task must not throw. */
  add(task: Task, isNew: boolean): void {
    (isNew ? this.arrivals : this.updates).add(task);
    this.schedule();
  }

  remove(task: Task): void {
    this.arrivals.delete(task);
    this.updates.delete(task);
  }

  private schedule(): void {
    if (this.isScheduled || this.updates.size + this.arrivals.size === 0) return;
    this.isScheduled = true;
    setImmediate(() => this.runSlice());
  }

  private runSlice(): void {
    const untilMs = this.clock.monotonicMs() + SLICE_MS;
    const [updates, arrivals] = [this.updates.values(), this.arrivals.values()];
    for (let hasRun = true; hasRun && this.clock.monotonicMs() < untilMs;) {
      const hasUpdated = this.run(updates.next().value);
      hasRun = this.run(arrivals.next().value) || hasUpdated;
    }
    this.isScheduled = false;
    this.schedule();
  }

  private run(task: Task | undefined): boolean {
    if (!task) return false;
    this.remove(task);
    task();
    return true;
  }
}
