import { declareSize } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import { ChangeLog, type Change } from './change-log';
import { watchedBy, type Projection } from './projections/projection';
import type { OlderChanges } from './older-changes';
import { Recalled } from './recalled';
import type { RecentChanges, RevisionChanges } from './recent-changes';

/** Something that is watched, with its newest changes. A watcher is only a position in it, so slow watchers need no memory. */
export interface Subject<Item, Key> {
  /** Told of each change. */
  readonly followers: Set<Follower>;
  /** False while the first snapshot is made; followers are told when it is there. */
  readonly isReady: boolean;
  /** The next changes after a revision. Undefined: some are no longer known, so that a snapshot is needed. */
  after(revision: number, reach: Reach): Page<Item, Key> | undefined;
  snapshot(): Snapshot<Item>;
  /** Looks in the journal for changes after this revision that are no longer in memory. */
  recall(revision: number): Promise<void>;
  close(): void;
}

/**
 * How far back a watcher may read: who resumes gets every change that this server knows. Who is connected and reads too slowly
 * gets the newest state instead.
 */
export type Reach = 'resumed' | 'live';

export interface Follower {
  /** Later it asks what has changed: the caller tells others, too. */
  changed(): void;
}

export interface Page<Item, Key> {
  readonly changes: readonly Change<Item, Key>[];
  /** Nothing is missing up to here. */
  readonly through: number;
  /** There are more changes already. */
  readonly isCut?: boolean;
}

export interface Snapshot<Item> {
  readonly revision: number;
  readonly items: readonly Item[];
}

export interface SubjectSources {
  readonly view: View;
  readonly recent: RecentChanges;
  /** @default none */
  readonly older?: OlderChanges;
}

export interface SubjectLimits {
  /** Changes that are kept for watchers. */
  readonly deltasMax: number;
  /** Estimated bytes of these changes. */
  readonly deltaBytesMax: number;
}

/** Changes that one search in the journal can find for a subject. */
const RECALLED_LIMITS = { countMax: 4_096, bytesMax: 4 << 20 };

/** Changes that a watcher gets at once. */
const PAGE_MAX = declareSize({ name: 'catalog-api.watchPage', default: 256, min: 2 });

export function pageOf<Item, Key>(changes: readonly Change<Item, Key>[], through: number): Page<Item, Key> {
  if (!PAGE_MAX.isExceededBy(changes.length)) return { changes, through };
  const page = changes.slice(0, PAGE_MAX.value);
  return { changes: page, through: page.at(-1)!.revision, isCut: true };
}

/** A projection of the rows: it knows every revision by itself. */
export class RowSubject<Item, Key> implements Subject<Item, Key> {
  readonly followers = new Set<Follower>();
  readonly isReady = true;
  private readonly log: ChangeLog<Item, Key>;
  /** The first revision whose changes are not in the log yet. */
  private changedFrom: number | undefined;
  /** The view had this revision when the log was last brought up to date. */
  private settledAt: number;
  private cancel: () => void = () => undefined;
  private readonly recalled: Recalled<Item, Key>;
  /** Shared by all who need a snapshot before the next change. */
  private items: readonly Item[] | undefined;

  constructor(
    private readonly sources: SubjectSources,
    private readonly projection: Projection<Item, Key>,
    limits: SubjectLimits,
  ) {
    this.log = new ChangeLog(limits, (item) => projection.bytesOf(item), sources.view.revision);
    this.settledAt = sources.view.revision;
    this.recalled = new Recalled(this.log);
    this.listen();
  }

  after(revision: number, reach: Reach): Page<Item, Key> | undefined {
    this.settle();
    const { view } = this.sources;
    if (revision > view.revision) return undefined;
    const changes = this.log.since(revision) ?? (reach === 'resumed' ? this.earlier(revision) : undefined);
    return changes && pageOf(changes, view.revision);
  }

  snapshot(): Snapshot<Item> {
    this.settle();
    const { revision, tables } = this.sources.view;
    this.items ??= this.projection.items(tables);
    return { revision, items: this.items };
  }

  async recall(revision: number): Promise<void> {
    const { view, recent, older } = this.sources;
    if (!older || view.isPartial || this.after(revision, 'resumed')) return;
    await older.reachTo(revision);
    const { past } = this.projection;
    if (recent.reaches(revision) || !past || revision >= view.revision) return;
    const span = { after: revision, through: view.revision };
    const found = await older.search(past, span, RECALLED_LIMITS).catch(() => undefined);
    if (found) this.recalled.keep(span, [...this.projection.changes(view.tables, found)]);
  }

  close(): void {
    this.cancel();
  }

  /** Waits for the next change of the rows, which also keeps them in a partial view. */
  private listen(): void {
    const { view } = this.sources;
    this.cancel = view.park(watchedBy(this.projection, view.tables), () => {
      this.changedFrom = view.revision;
      // Later: the caller is the state machine, which is applying a batch.
      setImmediate(() => {
        this.settle();
        for (const follower of this.followers) follower.changed();
      });
    });
  }

  private settle(): void {
    const { changedFrom } = this;
    const { view, recent } = this.sources;
    // A partial view goes back when its servers were rebuilt, even if these rows stay. The log would then follow no snapshot.
    const hasGoneBack = view.revision < this.settledAt;
    this.settledAt = view.revision;
    if (hasGoneBack) this.log.restart(view.revision);
    if (changedFrom === undefined) return;
    this.changedFrom = undefined;
    this.items = undefined;
    this.listen();
    if (hasGoneBack) return;
    const changes = recent.reaches(changedFrom - 1) ? this.changes(recent.after(changedFrom - 1)) : undefined;
    if (!changes) return this.log.restart(view.revision);
    for (const change of changes) this.log.append(change);
  }

  /** From before this subject was watched here. */
  private earlier(revision: number): readonly Change<Item, Key>[] | undefined {
    const { view, recent } = this.sources;
    // A partial view did not have these rows.
    if (view.isPartial) return undefined;
    if (!recent.reaches(revision)) return this.recalled.since(revision);
    const changes = this.changes(recent.after(revision));
    if (changes) this.log.restart(revision, changes);
    return changes;
  }

  private changes(revisions: readonly RevisionChanges[]): readonly Change<Item, Key>[] | undefined {
    if (this.projection.needsSnapshot?.(this.sources.view.tables, revisions)) return undefined;
    const changes = [...this.projection.changes(this.sources.view.tables, revisions)];
    if (revisions.every(({ after }) => after === undefined)) return changes;
    const afterOf = new Map(revisions.map(({ revision, after }) => [revision, after]));
    return changes.map((change) => ({ ...change, after: afterOf.get(change.revision) }));
  }
}
