import { assert, type Timer } from '@tribune/platform';

class Event implements Timer {
  constructor(
    readonly atMs: number,
    /** Events with the same time run in the order in which they were scheduled. */
    readonly order: number,
    public run: (() => void) | undefined,
  ) {}

  /** The event stays in the heap until its time, and then does nothing. */
  cancel(): void {
    this.run = undefined;
  }
}

/**
 * Virtual time with scheduled events. Events run in order of time, and in order of scheduling at the same time, so that a
 * seed always gives the same history. Time moves only when events are run.
 */
export class EventHeap {
  /** A binary heap with the next event on top. */
  private readonly heap: Event[] = [];
  /** Events for the current time, the most frequent kind in a simulation. They run after earlier events for this time. */
  private readonly present: Event[] = [];
  private presentRun = 0;
  private currentMs = 0;
  private orders = 0;

  get nowMs(): number {
    return this.currentMs;
  }

  /** Number of events that have neither run nor been cancelled. */
  get pending(): number {
    return [...this.heap, ...this.present.slice(this.presentRun)].filter(({ run }) => run !== undefined).length;
  }

  /** Schedules an event. A time in the past means now. */
  at(atMs: number, run: () => void): Timer {
    assert(!Number.isNaN(atMs), 'an event has a time');
    const event = new Event(Math.max(atMs, this.currentMs), this.orders++, run);
    if (event.atMs === this.currentMs) this.present.push(event);
    else this.push(event);
    return event;
  }

  /** Runs the next event up to `untilMs`. Without one, sets the time to `untilMs` and returns false. */
  runNext(untilMs: number): boolean {
    for (let next = this.take(untilMs); next; next = this.take(untilMs)) {
      const { run } = next;
      if (!run) continue;
      this.currentMs = next.atMs;
      run();
      return true;
    }
    this.currentMs = Math.max(this.currentMs, untilMs);
    return false;
  }

  /** Runs all events up to `untilMs`, including those that are scheduled meanwhile. */
  runUntil(untilMs: number): void {
    while (this.runNext(untilMs));
  }

  private take(untilMs: number): Event | undefined {
    const next = this.heap[0];
    const isDueNow = next !== undefined && next.atMs <= this.currentMs;
    if (!isDueNow && this.presentRun < this.present.length)
      return this.currentMs <= untilMs ? this.takePresent() : undefined;
    if (!next || next.atMs > untilMs) return undefined;
    this.pop();
    return next;
  }

  private takePresent(): Event {
    const event = this.present[this.presentRun++]!;
    if (this.presentRun === this.present.length) {
      this.present.length = 0;
      this.presentRun = 0;
    }
    return event;
  }

  private push(event: Event): void {
    const { heap } = this;
    let place = heap.length;
    for (; place > 0;) {
      const parent = (place - 1) >>> 1;
      if (isBefore(heap[parent]!, event)) break;
      heap[place] = heap[parent]!;
      place = parent;
    }
    heap[place] = event;
  }

  private pop(): void {
    const { heap } = this;
    const last = heap.pop()!;
    if (heap.length === 0) return;
    let place = 0;
    for (;;) {
      let child = 2 * place + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
      if (isBefore(last, heap[child]!)) break;
      heap[place] = heap[child]!;
      place = child;
    }
    heap[place] = last;
  }
}

const isBefore = (a: Event, b: Event): boolean => a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);
