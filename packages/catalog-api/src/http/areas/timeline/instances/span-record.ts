import { may, serverSecret, toRead, type Authorizer } from '@tribune/acl';
import { isOverrideCheck } from '@tribune/model';
import { declareSize } from '@tribune/platform';
import type { JournalEntry } from '@tribune/protocol';
import { decodeChange, type Change, type Tables } from '@tribune/state-store';
import { isInTenant, type StoredName, type Tenant } from '@tribune/tenancy';
import type { JournalReads } from '../../../../core/history/journal-reads';
import type { QueryRun } from '../../../../core/queries/query-run';
import { Bars, type Bar } from './bars';
import { Counter } from './counter';

/** A check of the node itself has become critical: it does not answer, or is ill. */
export interface NodeFailure {
  readonly timeMs: number;
  readonly node: string;
}

export interface Trouble {
  /** Of the first bar. */
  readonly startMs: number;
  /** The journal has nothing older. */
  readonly completeSinceMs: number;
  readonly stepMs: number;
  readonly bars: readonly Bar[];
  /** The newest first. */
  readonly failures: readonly NodeFailure[];
}

export interface TroubleSpan {
  readonly spanMs: number;
  /** Where it ends; undefined: it goes on with time. */
  readonly untilMs?: number;
  readonly tenant: Tenant;
  /** The revision at which the tenant was created tells it from a deleted one of the same name. */
  readonly tenantStart: number;
}

/** The state up to which a record goes. */
export interface Present {
  /** A copy for the record. */
  readonly tables: Tables;
  readonly revision: number;
  readonly timeMs: number;
}

export const BARS = 90;
const FAILURES_MAX = 20;
/** More changes are not read at once: the record then begins later. */
const CHANGES_MAX = 200_000;
/** In one request to the journal. */
const PAGE = declareSize({ name: 'catalog-api.spanPage', default: 1_000, min: 8 });

/**
 * How many instances were not passing in the last hours or days, as far as some rules allow to know it. Each look reads only the
 * changes since the last one.
 */
export class SpanRecord {
  private readonly stepMs: number;
  private readonly bars: Bars;
  private failures: readonly NodeFailure[] = [];
  private seen = { revision: 0, timeMs: 0 };
  private beginsMs = 0;
  private readonly spanMs: number;
  private readonly untilMs: number;
  private readonly tenant: Tenant;

  constructor(
    { spanMs, untilMs = Infinity, tenant }: TroubleSpan,
    private readonly rules: Authorizer,
    private readonly journal: JournalReads,
  ) {
    this.spanMs = spanMs;
    this.untilMs = untilMs;
    this.tenant = tenant;
    this.stepMs = spanMs / BARS;
    this.bars = new Bars(this.stepMs);
  }

  async look(present: Present, run: QueryRun): Promise<Trouble> {
    const endMs = Math.min(present.timeMs, this.untilMs - 1);
    if (present.revision >= this.seen.revision) await this.read(present, run);
    const startMs = this.bars.startMs(BARS, endMs);
    const isWithin = ({ timeMs }: NodeFailure): boolean => timeMs >= startMs && timeMs <= endMs;
    this.failures = this.failures.filter(isWithin).slice(0, FAILURES_MAX);
    return {
      ...{ startMs, stepMs: this.stepMs, completeSinceMs: Math.max(this.beginsMs, startMs) },
      ...{ bars: this.bars.last(BARS, endMs), failures: this.failures },
    };
  }

  private async read({ tables, revision, timeMs }: Present, run: QueryRun): Promise<void> {
    const counter = new Counter(
      tables,
      ({ node, service }) => isInTenant(this.tenant, service) && this.maySee(node, service),
    );
    await counter.begin(run);
    const fromMs = Math.max(this.seen.timeMs, Math.min(timeMs, this.untilMs) - this.spanMs);
    let untilMs = timeMs + 1;
    let undone = revision + 1;
    const failures: NodeFailure[] = [];
    /** Those counted now were there from this time on. */
    const mark = (sinceMs: number): void => {
      const from = Math.max(fromMs, Math.min(sinceMs, untilMs));
      if (from < this.untilMs) this.bars.mark(from, Math.min(untilMs, this.untilMs), counter.count());
      untilMs = from;
    };
    const undo = (entry: JournalEntry): void => {
      // What one revision has changed was never visible in part.
      if (entry.revision !== undone) mark(entry.timeMs);
      undone = entry.revision;
      const change = decodeChange(entry.change);
      if (isNodeFailure(change) && may(this.rules, toRead.node(change.row.node)))
        failures.push({ timeMs: entry.timeMs, node: change.row.node });
      counter.undo(change);
    };
    try {
      for await (const entries of this.changes(revision, fromMs, serverSecret(tables) ?? ''))
        await run.each(entries, undo);
    } catch {
      // Without a journal, the record has what each look finds.
      this.beginsMs = timeMs;
    }
    mark(Math.max(fromMs, this.beginsMs));
    this.failures = [...failures, ...this.failures];
    this.seen = { revision, timeMs };
  }

  private async *changes(
    throughRevision: number,
    sinceMs: number,
    token: string,
  ): AsyncGenerator<readonly JournalEntry[]> {
    const { revision: afterRevision } = this.seen;
    const since = afterRevision > 0 ? { afterRevision } : { sinceMs };
    const query = { kinds: ['node', 'service', 'check'], tenant: this.tenant, throughRevision, ...since } as const;
    let count = 0;
    for await (const page of this.journal.pages({ ...query, order: 'newestFirst', limit: PAGE.value }, token)) {
      PAGE.observe(page.entries.length);
      yield page.entries;
      this.beginsMs = Math.max(this.beginsMs, page.completeAfterMs);
      count += page.entries.length;
      if (count < CHANGES_MAX) continue;
      this.beginsMs = page.entries.at(-1)!.timeMs;
      return;
    }
  }

  private maySee(node: StoredName, service: StoredName): boolean {
    return this.rules.isUnlimited || (may(this.rules, toRead.service(service)) && may(this.rules, toRead.node(node)));
  }
}

const isNodeFailure = (change: Change): change is Extract<Change, { readonly table: 'checks' }> =>
  change.table === 'checks' &&
  change.op === 'put' &&
  change.row.serviceId === '' &&
  change.row.status === 'critical' &&
  !isOverrideCheck(change.row) &&
  change.before?.status !== 'critical';
