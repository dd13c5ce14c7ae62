import type { Clock, Logger } from '@tribune/platform';
import { lineageOf } from '@tribune/protocol';
import { FORMER, type StoredEntries } from './stored-entries';

interface Source {
  /** The cluster's ID, or '' until its first leader has stored one. */
  readonly id: string;
  readonly hasTenants: boolean;
}

const KEY = 'cluster';

/**
 * Knows which cluster the stored entries come from. New servers know neither its tokens nor its services, which does not mean that
 * those were deleted, so the entries are set aside until a backup is restored.
 */
export class Succession {
  /** The cluster of the latest feed. */
  private id: string | undefined;

  constructor(
    private readonly entries: StoredEntries,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {}

  get awaitsRestore(): boolean {
    return this.entries.get(FORMER + KEY) !== undefined;
  }

  /** The cluster that was replaced had namespaces, so its answers are asked for with them. */
  get hadTenants(): boolean {
    return this.source(FORMER)?.hasTenants === true;
  }

  /** Takes the history of a feed, or '' for a cluster without an ID. Returns whether the entries so far no longer count. */
  meet(history: string): boolean {
    const { id, isRestored } = lineageOf(history);
    const [known, former] = [this.id ?? this.source('')?.id, this.source(FORMER)];
    const isOther = Boolean(known) && known !== id;
    const isFilled = isRestored || former?.id === id;
    this.id = id;
    if (!isOther && !(former && isFilled)) return false;
    if (isFilled) this.entries.clear();
    else this.entries.setAside();
    if (this.awaitsRestore)
      this.ports.logger.warn(
        'the servers are those of a new cluster: stored answers stand in for what it lacks, until a restore',
      );
    return true;
  }

  /** A server has confirmed entries at this time. */
  confirm(heardMs: number, hasTenants: boolean): void {
    if (this.id !== undefined)
      this.entries.put(KEY, JSON.stringify({ id: this.id, hasTenants } satisfies Source), heardMs);
  }

  private source(prefix: string): Source | undefined {
    const entry = this.entries.get(prefix + KEY);
    return entry && (JSON.parse(entry.text) as Source);
  }
}
