import { sleep, type Clock } from '@tribune/platform';
import { cutBy, type Delta, type TableName, type View } from '@tribune/state-store';

export type RowOf<T extends TableName> = Extract<Delta, { readonly table: T }>['row'];

/** The names of rows that have changed in one of several views, and at first of all rows. */
export abstract class ChangedRows<Name> {
  private changed = new Map<string, Name>();
  private wake = (): void => undefined;
  private readonly unfollow: (() => void)[] = [];

  /** Returns what has changed since the last call. */
  drain(): readonly Name[] {
    const { changed } = this;
    this.changed = new Map();
    return [...changed.values()];
  }

  /** Resolves at the next change, after `limitMs`, or when `signal` aborts. */
  async next(clock: Clock, limitMs: number, signal: AbortSignal): Promise<void> {
    if (this.changed.size > 0 || signal.aborted) return;
    const waiting = new AbortController();
    this.wake = () => waiting.abort();
    signal.addEventListener('abort', this.wake);
    await sleep(clock, limitMs, waiting.signal);
    signal.removeEventListener('abort', this.wake);
  }

  close(): void {
    for (const unfollow of this.unfollow) unfollow();
  }

  protected add(key: string, name: Name): void {
    this.changed.set(key, name);
  }

  /**
   * Calls `take` for each changed row of a table. Of a very large deleted tree, it gets only the keys that begin with `prefix`. With
   * `takeAll`, a view whose whole state is replaced calls that instead, and need not compare all rows of the table.
   */
  protected follow<T extends TableName>(
    view: Pick<View, 'follow'>,
    table: T,
    take: (row: RowOf<T>) => void,
    { prefix = '', takeAll }: { readonly prefix?: string; readonly takeAll?: () => void } = {},
  ): void {
    const listener = (_revision: number, deltas: readonly Delta[], isReplaced = false): void => {
      if (isReplaced) takeAll?.();
      for (const delta of deltas) {
        if (delta.table === table) take(delta.row as RowOf<T>);
        else if (table === 'kv') for (const row of cutBy(delta)?.keys(prefix) ?? []) take(row as RowOf<T>);
      }
      if (this.changed.size > 0) this.wake();
    };
    this.unfollow.push(view.follow(listener, takeAll ? [] : [table]));
  }
}
