import type { Topic } from '@tribune/protocol';
import { type ReadTables, TABLE_NAMES, type Tables } from '../tables/tables';
import type { Delta, TableName } from './delta';
import type { ChangeListener, View, WatchKey } from './view';
import { WaitIndex } from './wait-index';

interface RevisionWaiter {
  readonly revision: number;
  readonly resolve: () => void;
}

/**
 * A view of tables in this thread that are kept current by the state machine or a replica. All topics are available.
 */
export class LiveView implements View {
  /** Whoever keeps the tables knows better. */
  readonly disconnectedMs = 0;
  isOutdatedFor: View['isOutdatedFor'];
  private readonly waiting = new WaitIndex();
  private readonly listeners = new Map<ChangeListener, readonly TableName[]>();
  private behind: RevisionWaiter[] = [];
  private current: Tables;
  private reached = 0;

  constructor(tables: Tables) {
    this.current = tables;
  }

  get tables(): ReadTables {
    return this.current;
  }

  get revision(): number {
    return this.reached;
  }

  withTopics<T>(_topics: readonly Topic[], read: () => T | Promise<T>): T | Promise<T> {
    return read();
  }

  atLeast(revision: number): Promise<void> | undefined {
    if (revision <= this.reached) return undefined;
    return new Promise((resolve) => this.behind.push({ revision, resolve }));
  }

  park(keys: readonly WatchKey[], wake: () => void): () => void {
    return this.waiting.park(keys, wake);
  }

  follow(listener: ChangeListener, tables: readonly TableName[] = TABLE_NAMES): () => void {
    this.listeners.set(listener, tables);
    return () => void this.listeners.delete(listener);
  }

  /**
   * Must be called when the tables contain these deltas, of which there may be none. Caches get them before waiters are
   * woken, so a waiter never reads an outdated cache.
   */
  advance(revision: number, deltas: readonly Delta[]): void {
    this.reached = revision;
    for (const listener of this.listeners.keys()) listener(revision, deltas);
    if (deltas.length > 0) this.waiting.wake(this.current, deltas);
    this.release();
  }

  /** Replaces all tables: listeners get the differences, and all blocking queries are woken. */
  replace(tables: Tables, revision: number): void {
    const before = this.current;
    this.current = tables;
    this.reached = revision;
    if (this.listeners.size > 0) {
      const deltas = [...difference(before, tables, new Set([...this.listeners.values()].flat()))];
      for (const listener of this.listeners.keys()) listener(revision, deltas, true);
    }
    this.waiting.wakeAll();
    this.release();
  }

  private release(): void {
    if (this.behind.length === 0) return;
    const ready = this.behind.filter((waiter) => waiter.revision <= this.reached);
    this.behind = this.behind.filter((waiter) => waiter.revision > this.reached);
    for (const waiter of ready) waiter.resolve();
  }
}

/** The deltas from one state to another in these tables: deletions first, then every row, changed or not. */
export function* difference(before: Tables, after: Tables, tables: ReadonlySet<TableName>): Generator<Delta> {
  const names = TABLE_NAMES.filter((name) => tables.has(name));
  for (const table of names) {
    for (const row of before.table(table).rows()) {
      if (!after.table(table).find(row)) yield { table, op: 'delete', row } as Delta;
    }
  }
  for (const table of names) {
    for (const row of after.table(table).rows()) {
      yield { table, op: 'put', row, before: before.table(table).find(row) } as Delta;
    }
  }
}
