import { serverSecret, visibleChange, visiblePerson, type Authorizer } from '@tribune/acl';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import type { JournalApi, JournalEntry, JournalQuery } from '@tribune/protocol';
import { decodeChange, type Change as RecordedChange } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { watchKeysOf } from './watch-keys';
import { BackgroundSubject, type Evaluation } from './background-subject';
import type { Change } from './change-log';
import { Recalled, type Span } from './recalled';
import type { Snapshot, SubjectLimits, SubjectSources } from './subject';

/** A change with its author and reason. */
export interface RecordedEvent {
  readonly entry: JournalEntry;
  readonly change: RecordedChange;
}

export interface JournalSubjectCollaborators {
  readonly journal: JournalApi;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly tenant: Tenant;
}

/** The snapshot has the newest ones. */
const EVENTS_MAX = 100;
/** After more changes, followers get a snapshot. */
const FOUND_MAX = 1_000;

const EVERYTHING: JournalQuery = { order: 'oldestFirst', limit: FOUND_MAX };

/** The newest changes of a tenant, as the journal of this server has them. They are only added. */
export class JournalSubject extends BackgroundSubject<RecordedEvent, never> {
  private readonly recalled = new Recalled(this.log);
  private newest: readonly RecordedEvent[] = [];

  constructor(
    sources: SubjectSources,
    private readonly rules: Authorizer,
    private readonly collaborators: JournalSubjectCollaborators,
    limits: SubjectLimits,
  ) {
    const bytesOf = ({ entry }: RecordedEvent): number => 2 * entry.change.length;
    super(sources, watchKeysOf(EVERYTHING), collaborators.clock, limits, bytesOf);
  }

  snapshot(): Snapshot<RecordedEvent> {
    return { revision: this.through, items: this.newest };
  }

  async recall(revision: number): Promise<void> {
    await this.start;
    // From there on, everything is in the log.
    const span = { after: revision, through: this.log.floor };
    if (!this.isReady || revision >= span.through) return;
    const found = await this.between(span).catch(() => undefined);
    if (found) this.recalled.keep(span, byRevision(found));
  }

  protected async evaluate(): Promise<Evaluation<RecordedEvent, never> | undefined> {
    const { revision } = this.sources.view;
    try {
      const found = this.isReady ? await this.between({ after: this.through, through: revision }) : undefined;
      const events = found ?? (await this.last(revision));
      return { revision, changes: byRevision(events), isContinued: found !== undefined };
    } catch (error) {
      // The next evaluation looks for these changes again.
      this.collaborators.logger.warn('event streams cannot read the journal', { error: messageOf(error) });
      return undefined;
    }
  }

  protected apply({ changes, isContinued }: Evaluation<RecordedEvent, never>): void {
    const added = changes.flatMap(({ upserts }) => upserts);
    this.newest = [...(isContinued ? this.newest : []), ...added].slice(-EVENTS_MAX);
  }

  protected earlier(revision: number): ReturnType<Recalled<RecordedEvent, never>['since']> {
    return this.recalled.since(revision);
  }

  /** Undefined if there are too many. */
  private async between({ after, through }: Span): Promise<readonly RecordedEvent[] | undefined> {
    const found: RecordedEvent[] = [];
    const query = { ...EVERYTHING, afterRevision: after, throughRevision: through };
    for (let cursor: string | undefined; ;) {
      const page = await this.read({ ...query, cursor });
      found.push(...this.visible(page.entries));
      if (page.completeAfter > after || found.length > FOUND_MAX) return undefined;
      if (page.next === undefined) return found;
      cursor = page.next;
    }
  }

  private async last(through: number): Promise<readonly RecordedEvent[]> {
    const { entries } = await this.read({ throughRevision: through, order: 'newestFirst', limit: EVENTS_MAX });
    return [...this.visible(entries)].reverse();
  }

  private read(query: JournalQuery): ReturnType<JournalApi['read']> {
    const { journal, tenant } = this.collaborators;
    return journal.read({ ...query, tenant }, serverSecret(this.sources.view.tables));
  }

  private visible(entries: readonly JournalEntry[]): readonly RecordedEvent[] {
    return entries.flatMap((entry) => {
      const change = visibleChange(this.rules, decodeChange(entry.change));
      return change ? [{ entry: { ...entry, author: visiblePerson(this.rules, entry.author) }, change }] : [];
    });
  }
}

function byRevision(events: readonly RecordedEvent[]): readonly Change<RecordedEvent, never>[] {
  const groups = new Map<number, RecordedEvent[]>();
  for (const event of events) {
    const group = groups.get(event.entry.revision);
    if (group) group.push(event);
    else groups.set(event.entry.revision, [event]);
  }
  return [...groups].map(([revision, upserts]) => ({ revision, upserts, removals: [] }));
}
