import type { Authorizer } from '@tribune/acl';
import { eventLoopTurns, systemClock, type Clock } from '@tribune/platform';
import { frozenTables, inTenant, type ReadTables } from '@tribune/state-store';
import type { StoredName, Tenant } from '@tribune/tenancy';
import { BackgroundSubject, type Evaluation } from '../../../../core/watch/background-subject';
import type { Change } from '../../../../core/watch/change-log';
import { visibleTo } from '../../../../core/watch/projections/projection';
import type { Snapshot, SubjectLimits, SubjectSources } from '../../../../core/watch/subject';
import type { Summary, SummaryRow } from './summary';

/** Summaries as they are after the newest revision. Those that look as before are not told. */
export class SummarySubject extends BackgroundSubject<SummaryRow, StoredName> {
  private readonly known = new Map<StoredName, SummaryRow>();

  constructor(
    sources: SubjectSources,
    private readonly summary: Summary,
    private readonly rules: Authorizer,
    private readonly tenant: Tenant,
    private readonly hasTenants: boolean,
    clock: Clock,
    limits: SubjectLimits,
  ) {
    super(sources, summary.watch, clock, limits, ({ text }) => text.length);
  }

  snapshot(): Snapshot<SummaryRow> {
    return { revision: this.through, items: [...this.known.values()] };
  }

  async recall(revision: number): Promise<void> {
    await this.sources.older?.reachTo(revision);
  }

  protected async evaluate(signal: AbortSignal): Promise<Evaluation<SummaryRow, StoredName>> {
    const { view, recent } = this.sources;
    const { revision } = view;
    const tables = frozenTables(inTenant(view.tables, this.tenant));
    const isContinued = this.isReady && recent.reaches(this.through);
    const names = isContinued ? this.touchedAfter(this.through, tables) : this.all(tables);
    const { upserts, removals } = await this.differences(names, visibleTo(this.rules, tables), signal);
    const isChanged = upserts.length + removals.length > 0;
    const changes = isChanged ? [{ revision, after: this.through, upserts, removals }] : [];
    return { revision, changes, isContinued };
  }

  protected apply({ changes }: Evaluation<SummaryRow, StoredName>): void {
    for (const { upserts, removals } of changes) {
      for (const row of upserts) this.known.set(row.name, row);
      for (const name of removals) this.known.delete(name);
    }
  }

  /** All rows that can have changed, as they are now: how they were is not known any more. */
  protected earlier(revision: number): readonly Change<SummaryRow, StoredName>[] | undefined {
    const { view, recent } = this.sources;
    if (view.isPartial || !recent.reaches(revision)) return undefined;
    const names = [...this.touchedAfter(revision, view.tables)].filter((name) =>
      this.summary.mayRead(this.rules, name),
    );
    const upserts = names.map((name) => this.known.get(name)).filter((row) => row !== undefined);
    const removals = names.filter((name) => !this.known.has(name));
    return names.length === 0 ? [] : [{ revision: this.through, after: revision, upserts, removals }];
  }

  private async differences(
    names: ReadonlySet<StoredName>,
    visible: ReadTables,
    signal: AbortSignal,
  ): Promise<Omit<Change<SummaryRow, StoredName>, 'revision'>> {
    const upserts: SummaryRow[] = [];
    const removals: StoredName[] = [];
    for (const name of names) {
      if (eventLoopTurns.isSpent) await eventLoopTurns.next();
      if (signal.aborted) break;
      const startMs = systemClock.monotonicMs();
      const text = this.summary.row(visible, name, this.hasTenants);
      eventLoopTurns.charge(systemClock.monotonicMs() - startMs);
      if (text === this.known.get(name)?.text) continue;
      if (text === undefined) removals.push(name);
      else upserts.push({ name, text });
    }
    return { upserts, removals };
  }

  private all(tables: ReadTables): ReadonlySet<StoredName> {
    return new Set([...this.known.keys(), ...this.summary.names(tables)]);
  }

  private touchedAfter(revision: number, tables: ReadTables): ReadonlySet<StoredName> {
    const names = new Set<StoredName>();
    for (const { deltas } of this.sources.recent.after(revision))
      for (const delta of deltas)
        for (const name of this.summary.touched(tables, delta))
          if (this.summary.isIn(this.tenant, name)) names.add(name);
    return names;
  }
}
