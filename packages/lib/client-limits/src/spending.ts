/** The requests that one process has accepted from a budget. */
export interface Spent {
  readonly budget: string;
  readonly perSecond: number;
  readonly count: number;
}

/** Collects the accepted requests of one turn of the event loop into one report. */
export class Spending {
  private readonly unreported = new Map<string, Spent>();

  constructor(private readonly report: (spent: readonly Spent[]) => void) {}

  add(budget: string, perSecond: number): void {
    if (this.unreported.size === 0) setImmediate(() => this.flush());
    this.unreported.set(budget, { budget, perSecond, count: (this.unreported.get(budget)?.count ?? 0) + 1 });
  }

  private flush(): void {
    const spent = [...this.unreported.values()];
    this.unreported.clear();
    this.report(spent);
  }
}
