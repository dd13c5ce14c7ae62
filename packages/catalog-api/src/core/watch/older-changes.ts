import { serverSecret } from '@tribune/acl';
import { declareSize } from '@tribune/platform';
import type { JournalApi, JournalQuery } from '@tribune/protocol';
import { decodeChange, type Delta, type View } from '@tribune/state-store';
import type { RecentChanges, RevisionChanges } from './recent-changes';
import { unrecordedRows } from './unrecorded-rows';

/** Changes per page. */
const PAGE = declareSize({ name: 'catalog-api.olderChangesPage', default: 1_000, min: 2 });

type Search = Pick<JournalQuery, 'kinds' | 'subject'>;

/** What can be watched, other than events. */
const WATCHED: Search = { kinds: ['kv', 'node', 'service', 'check'] };

/** Changes from the journal of this server, for clients that come back after a longer time, or after it was started again. */
export class OlderChanges {
  private filling: Promise<void> | undefined;
  /** From here or before, there are too many changes, or some are missing. */
  private unreachable = 0;

  constructor(
    private readonly view: View,
    private readonly recent: RecentChanges,
    private readonly journal: JournalApi,
  ) {}

  /** Afterwards the recent changes reach back to this revision, if that is possible. Many clients share the search. */
  async reachTo(revision: number): Promise<void> {
    // The search that runs may be for a client that needs less.
    for (let search = 0; search < 2 && !this.recent.reaches(revision) && revision > this.unreachable; search++) {
      this.filling ??= this.fill(revision).finally(() => (this.filling = undefined));
      await this.filling;
    }
  }

  /** The changes after a revision, up to another one. Undefined if there are more than the limits allow, or if some are missing. */
  async search(
    search: Search,
    { after, through }: { readonly after: number; readonly through: number },
    { countMax, bytesMax }: { readonly countMax: number; readonly bytesMax: number },
  ): Promise<readonly RevisionChanges[] | undefined> {
    if (after < this.view.tables.indexes.floor) return undefined;
    const found = new Map<number, Delta[]>();
    const query: JournalQuery = {
      ...{ ...search, afterRevision: after, throughRevision: through, order: 'oldestFirst', limit: PAGE.value },
    };
    for (let cursor: string | undefined, count = 0, bytes = 0; ;) {
      const page = await this.journal.read({ ...query, cursor }, serverSecret(this.view.tables));
      PAGE.observe(page.entries.length);
      count += page.entries.length;
      for (const { change } of page.entries) bytes += change.length;
      if (page.completeAfter > after || count > countMax || bytes > bytesMax) return undefined;
      for (const { revision, change } of page.entries) {
        const deltas = found.get(revision);
        if (deltas) deltas.push(decodeChange(change));
        else found.set(revision, [decodeChange(change)]);
      }
      if (page.next === undefined) return [...found].map(([revision, deltas]) => ({ revision, deltas }));
      cursor = page.next;
    }
  }

  private async fill(revision: number): Promise<void> {
    // The journal may be off, or not open yet.
    const older = await this.until(revision).catch(() => 'unavailable' as const);
    if (older === 'unavailable') return;
    if (older) this.recent.prepend(revision, [...older, ...this.unrecorded(revision, older)].sort(byRevision));
    else this.unreachable = Math.max(this.unreachable, revision);
  }

  /** The oldest recent changes may be dropped meanwhile. */
  private async until(revision: number): Promise<readonly RevisionChanges[] | undefined> {
    const { recent } = this;
    const older: RevisionChanges[] = [];
    for (let after = revision; !recent.reaches(after);) {
      const through = recent.reachesTo;
      const limits = { countMax: recent.room - older.length, bytesMax: recent.bytesMax };
      const found = await this.search(WATCHED, { after, through }, limits);
      if (!found) return undefined;
      older.push(...found);
      after = through;
    }
    return older;
  }

  private unrecorded(after: number, older: readonly RevisionChanges[]): readonly RevisionChanges[] {
    const through = this.recent.reachesTo;
    return unrecordedRows(this.view.tables, { after, through }, older, this.recent.after(through));
  }
}

const byRevision = (a: RevisionChanges, b: RevisionChanges): number => a.revision - b.revision;
