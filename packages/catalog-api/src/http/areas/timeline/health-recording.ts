import { serverSecret } from '@tribune/acl';
import { NAMESPACE, PARTITION } from '@tribune/model';
import { declareSize, messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import type { JournalPage, JournalQuery } from '@tribune/protocol';
import { frozenTables, type Delta, type Tables, type View } from '@tribune/state-store';
import { ANY_NAMESPACE, localName, tenantOf, type StoredName, type Tenant } from '@tribune/tenancy';
import type { JournalReads } from '../../../core/history/journal-reads';
import { QueryRun, type QueryResources } from '../../../core/queries/query-run';
import { EARLIER_MINUTES, HealthRecord, MINUTES, type Changed, type LastChange } from './health-record';
import { minuteOf, recall, type HealthRecords } from './recall';
import { severityOfNode, severityOfService } from './severity';
import { touchedBy, type Touch } from './touched';

export interface RecordingCollaborators {
  readonly view: View;
  readonly journal: JournalReads;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly resources: QueryResources;
}

/** The services or nodes whose health has changed in the last hour. */
export interface Pulses {
  /** The first minute, since the Unix epoch. */
  readonly start: number;
  readonly changed: readonly Changed[];
  /** Those whose health has changed in the week before, and not since. */
  readonly earlier: readonly LastChange[];
}

/** Changes are collected for this time before the health of their services and nodes is looked at. */
const LOOK_MS = 1_000;
/** With more changes in the last hour, the recording begins later. As many are read of the time before. */
const CHANGES_MAX = 50_000;
/** In one request to the journal. */
const PAGE = declareSize({ name: 'catalog-api.healthHistoryPage', default: 1_000, min: 8 });

/** Keeps the last hour of health in memory: once from the journal, then from the changes of the state. */
export class HealthRecording {
  private readonly records: HealthRecords = {
    services: new HealthRecord(severityOfService),
    nodes: new HealthRecord(severityOfNode),
  };
  private readonly run: QueryRun;
  private readonly unfollow: () => void;
  /** One step after the other. */
  private work: Promise<void>;
  private timer: Timer | undefined;
  private begins = 0;
  /** Whether the last changes of the week before are known, or cannot be. */
  hasWeek = false;
  /** Never goes back. */
  private minute = 0;

  constructor(private readonly collaborators: RecordingCollaborators) {
    const { view, resources } = collaborators;
    this.run = new QueryRun({ ...resources, limits: { queryTimeMs: Infinity, replyBytesMax: 0 } }, () => true);
    const past = frozenTables(view.tables) as Tables;
    this.work = this.begin(past, view.revision);
    const touch: Touch = {
      service: (name) => this.touch(this.records.services, name),
      node: (name) => this.touch(this.records.nodes, name),
    };
    const follow: Parameters<View['follow']>[0] = (_, deltas) => {
      for (const delta of deltas) {
        touchedBy(view.tables, delta, touch);
        const deleted = deletedTenant(delta);
        if (deleted) for (const record of [this.records.services, this.records.nodes]) record.forget(deleted);
      }
    };
    this.unfollow = view.follow(follow, ['nodes', 'services', 'checks']);
  }

  async pulses(of: keyof HealthRecords): Promise<Pulses> {
    await this.look();
    const start = Math.max(this.begins, this.minute - MINUTES);
    const record = this.records[of];
    // In this order: those that have calmed down move from one to the other.
    return { start, changed: record.since(start), earlier: record.before(start) };
  }

  stop(): void {
    this.unfollow();
    this.timer?.cancel();
  }

  private async begin(past: Tables, revision: number): Promise<void> {
    await this.run.each([...past.services.byName()], ({ service }) => this.records.services.begin(past, service));
    await this.run.each([...past.nodes.rows()], ({ node }) => this.records.nodes.begin(past, node));
    const hourAgoMs = this.collaborators.clock.wallMs() - MINUTES * 60_000;
    try {
      await recall(this.lastHour(revision, hourAgoMs), past, this.records, this.run);
      // Nobody waits for it.
      if (this.begins <= minuteOf(hourAgoMs)) void this.recallWeek(past, revision, hourAgoMs);
    } catch (error) {
      this.begins = minuteOf(this.collaborators.clock.wallMs());
      this.collaborators.logger.warn('the last hour of health is not known', { error: messageOf(error) });
    }
  }

  private async *lastHour(revision: number, sinceMs: number): AsyncGenerator<JournalPage> {
    let count = 0;
    for await (const page of this.changes({ throughRevision: revision, sinceMs })) {
      yield page;
      count += page.entries.length;
      this.begins = minuteOf(page.completeAfterMs);
      if (count < CHANGES_MAX) continue;
      this.begins = minuteOf(page.entries.at(-1)!.timeMs) + 1;
      return;
    }
  }

  /** @param past the state of an hour ago */
  private async recallWeek(past: Tables, revision: number, untilMs: number): Promise<void> {
    const sinceMs = untilMs - EARLIER_MINUTES * 60_000;
    const pages = this.changes({ throughRevision: revision, sinceMs, untilMs: untilMs - 1 });
    try {
      await recall(upTo(CHANGES_MAX, pages), past, this.records, this.run, 'earlier');
    } catch (error) {
      this.collaborators.logger.debug('older changes of health are not known', { error: messageOf(error) });
    }
    this.hasWeek = true;
  }

  private changes(span: Partial<JournalQuery>): AsyncGenerator<JournalPage> {
    const { journal, view } = this.collaborators;
    const query = { kinds: ['node', 'service', 'check'], order: 'newestFirst', limit: PAGE.value, ...span } as const;
    return journal.pages(query, serverSecret(view.tables) ?? '');
  }

  private touch(record: HealthRecord, name: StoredName): void {
    record.touch(name);
    this.timer ??= this.collaborators.clock.setTimer(LOOK_MS, () => {
      this.timer = undefined;
      void this.look();
    });
  }

  /** Looks at everything that was touched until now. */
  private look(): Promise<void> {
    this.work = this.work.then(async () => {
      const { view, clock } = this.collaborators;
      this.minute = Math.max(this.minute, minuteOf(clock.wallMs()));
      for (const record of [this.records.services, this.records.nodes])
        await this.run.each(record.takeTouched(), (name) => record.look(view.tables, name, this.minute));
    });
    return this.work;
  }
}

function deletedTenant({ table, op, row }: Delta): Tenant | undefined {
  if (table !== 'entries' || op !== 'delete') return undefined;
  if (row.kind === PARTITION) return { partition: row.name, namespace: ANY_NAMESPACE };
  return row.kind === NAMESPACE
    ? { partition: tenantOf(row.name).partition, namespace: localName(row.name) }
    : undefined;
}

/** The pages until they have so many changes. */
async function* upTo(changesMax: number, pages: AsyncIterable<JournalPage>): AsyncGenerator<JournalPage> {
  let count = 0;
  for await (const page of pages) {
    yield page;
    PAGE.observe(page.entries.length);
    if ((count += page.entries.length) >= changesMax) return;
  }
}
