import { Controller, Inject } from '@nestjs/common';
import type { Clock, Random } from '@tribune/platform';
import type { JournalPage, JournalQuery } from '@tribune/protocol';
import { Fence } from '@tribune/replica';
import { decodeChange, type ReadTables, type View } from '@tribune/state-store';
import type { Local } from '@tribune/tenancy';
import { encodeContent, type Encoded } from '../../answers/content';
import { readOptions } from '../../read-options';
import { FRESH, indexHeaders } from '../../answers/reads';
import { waitLimitMs } from '../../answers/wait-limit';
import type { Call } from '../../call';
import type { Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { QueryRun, type QueryResources } from '../../../core/queries/query-run';
import { CLOCK, OPTIONS, QUERY_RESOURCES, RANDOM, VIEW } from '../../../wiring/tokens';
import { eventJson, timeJson } from './entry.json';
import { eventQuery } from './event-query';
import { EventWait } from './event-wait';
import { JournalReads } from '../../../core/history/journal-reads';
import { subjectIn } from './subject';

/** Few matches among many changes: after this time the client gets what was found, and where to go on. Milliseconds. */
const SEARCH_MS = 1_000;

/** What has changed in the datacenter, and who did it. */
@Controller()
export class EventsController {
  constructor(
    private readonly journal: JournalReads,
    private readonly wait: EventWait,
    private readonly fence: Fence,
    @Inject(VIEW) private readonly view: View,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {}

  @Serves('GET /v1/events')
  async list(call: Call): Promise<Reply> {
    const { consistency, index, waitMs } = readOptions(call, 0);
    const given = queryIn(call, eventQuery(call.query, this.clock.wallMs()));
    if (consistency !== 'stale') await this.fence.pass();
    const query = asStored(given, this.view.tables);
    // Later pages are about the past.
    if (index > 0 && query.cursor === undefined)
      await this.wait.above(
        index,
        query,
        waitLimitMs(waitMs, this.options, this.random),
        call,
        consistency === 'stale',
      );
    const { revision } = this.view;
    const page = await this.search(query, call.caller.token);
    const newest = Math.max(1, revision, page.entries[0]?.revision ?? 0);
    const { status, headers, body } = await this.encode(page, query, call);
    return { status, headers: [...headers, ...indexHeaders(newest, FRESH)], body: { kind: 'bytes', bytes: body } };
  }

  /** In time slices: a thousand changes take a while. */
  private async encode(
    { entries, next, completeAfterMs }: JournalPage,
    { sinceMs = 0 }: JournalQuery,
    call: Call,
  ): Promise<Encoded> {
    const run = QueryRun.of(this.resources, call);
    const events: object[] = [];
    await run.each(entries, (entry) => void events.push(eventJson(entry, decodeChange(entry.change), call.hasTenants)));
    const members = {
      Events: events,
      ...(next !== undefined && { Next: next }),
      ...(completeAfterMs > Math.max(0, sinceMs) && { CompleteSince: timeJson(completeAfterMs) }),
    };
    return encodeContent({ kind: 'members', members }, call.layout, run);
  }

  private async search(query: JournalQuery, token: string): Promise<JournalPage> {
    const endMs = this.clock.monotonicMs() + SEARCH_MS;
    let page = await this.journal.page(query, token);
    const entries = [...page.entries];
    while (page.next !== undefined && entries.length < query.limit && this.clock.monotonicMs() < endMs) {
      page = await this.journal.page({ ...query, limit: query.limit - entries.length, cursor: page.next }, token);
      entries.push(...page.entries);
    }
    return { ...page, entries };
  }
}

const queryIn = (call: Call, query: Local<JournalQuery>): JournalQuery => ({
  ...query,
  tenant: call.tenant,
  subject: query.subject && subjectIn(call, query.subject),
});

/** The journal knows an entry by the spelling of its name, which questions about it need not have. */
function asStored(query: JournalQuery, { entries }: ReadTables): JournalQuery {
  const { subject } = query;
  const row = subject?.of === 'entry' ? entries.named(subject.kind, subject.name) : undefined;
  return row ? { ...query, subject: { of: 'entry', kind: row.kind, name: row.name } } : query;
}
