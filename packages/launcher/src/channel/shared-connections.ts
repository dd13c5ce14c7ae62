import type { OtherConnections } from '@tribune/platform';
import type { ConnectionCounts, ConnectionKind } from './process-calls';

type Counts = Map<string, number>;

/** The open connections of each client address, as processes have reported them. */
export class CountedConnections {
  private readonly counts: Record<ConnectionKind, Map<number, Counts>> = { http: new Map(), grpc: new Map() };

  count(kind: ConnectionKind, address: string): number {
    let sum = 0;
    for (const counts of this.counts[kind].values()) sum += counts.get(address) ?? 0;
    return sum;
  }

  /** Takes the changed counts of a process. Undefined means that the process has ended. */
  take(process: number, kind: ConnectionKind, counts: ConnectionCounts | undefined): void {
    if (!counts) return void this.counts[kind].delete(process);
    const known = this.counts[kind].get(process) ?? new Map<string, number>();
    this.counts[kind].set(process, known);
    for (const [address, count] of counts) {
      if (count === 0) known.delete(address);
      else known.set(address, count);
    }
  }

  /** The reports that bring a new process up to date. */
  *reports(): Iterable<Parameters<CountedConnections['take']>> {
    for (const kind of ['http', 'grpc'] as const)
      for (const [process, counts] of this.counts[kind]) yield [process, kind, [...counts]];
  }
}

/**
 * The connections of each client address to all processes that share a port, so that a limit holds for the agent as a whole. What one process
 * counts reaches the others within milliseconds.
 */
export class SharedConnections {
  private readonly changed = new Map<ConnectionKind, Counts>();

  constructor(
    private readonly others: CountedConnections,
    private readonly report: (kind: ConnectionKind, counts: ConnectionCounts) => void,
  ) {}

  of(kind: ConnectionKind): OtherConnections {
    return {
      count: (address) => this.others.count(kind, address),
      changed: (address, count) => this.note(kind, address, count),
    };
  }

  /** One report for everything that changes in a turn of the event loop. */
  private note(kind: ConnectionKind, address: string, count: number): void {
    const changed = this.changed.get(kind);
    if (changed) return void changed.set(address, count);
    this.changed.set(kind, new Map([[address, count]]));
    setImmediate(() => {
      const counts = [...this.changed.get(kind)!];
      this.changed.delete(kind);
      this.report(kind, counts);
    });
  }
}
