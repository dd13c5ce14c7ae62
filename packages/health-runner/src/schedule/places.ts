/** The right to have one probe running, or the wait for it. */
export interface Place {
  /** Must be called once. */
  leave(): void;
}

/** Has room for a number of probes. Its queue is no longer than the number of checks. */
export class Lane {
  private used = 0;
  private readonly waiting = new Set<() => void>();
  private readonly taken: Place = { leave: () => this.release() };

  constructor(private readonly size: number) {}

  /** Returns undefined if there is no room. */
  take(): Place | undefined {
    if (this.used >= this.size) return undefined;
    this.used++;
    return this.taken;
  }

  /** Queues for a full lane. `begin` is called once the place is free. */
  await(begin: () => void): Place {
    this.waiting.add(begin);
    return { leave: () => void (this.waiting.delete(begin) || this.release()) };
  }

  private release(): void {
    const [next] = this.waiting;
    if (!next) return void this.used--;
    this.waiting.delete(next);
    next();
  }
}

/**
 * Each check has at most one probe, with one socket or one child's pipe. Only the limit of open files bounds them further, because
 * storage and clients need descriptors, too. Slow probes have a lane of their own, so that they can only delay each other.
 */
export interface Places {
  readonly quick: Lane;
  readonly slow: Lane;
}

export const placesFor = (openFilesMax: number): Places => ({
  quick: new Lane(openFilesMax / 8),
  slow: new Lane(openFilesMax / 2),
});
