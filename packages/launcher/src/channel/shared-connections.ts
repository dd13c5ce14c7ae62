import type { OtherConnections } from '@tribune/platform';
import type { ConnectionCounts, ConnectionKind } from './process-calls';

type Counts = Map<string, number>;

/**
 * The connections of each client address to all processes that share a port, so that a limit holds for the agent as a whole. What one process
 * counts reaches the others within milliseconds.
 */
export class SharedConnections {
  private readonly others = new Map<string, Counts>();
  private readonly changed = new Map<ConnectionKind, Counts>();

  constructor(private readonly report: (kind: ConnectionKind, counts: ConnectionCounts) => void) {}

  of(kind: ConnectionKind): OtherConnections {
    return {
      count: (address) => {
        let sum = 0;
        for (const [key, counts] of this.others) if (key.startsWith(kind)) sum += counts.get(address) ?? 0;
        return sum;
      },
      changed: (address, count) => this.note(kind, address, count),
    };
  }

  /** What another process counts; undefined: it has ended. */
  take(process: number, kind: ConnectionKind, counts: ConnectionCounts | undefined): void {
    const key = `${kind} ${process}`;
    if (!counts) return void this.others.delete(key);
    const known = this.others.get(key) ?? new Map<string, number>();
    this.others.set(key, known);
    for (const [address, count] of counts) {
      if (count === 0) known.delete(address);
      else known.set(address, count);
    }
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
