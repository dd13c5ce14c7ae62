import { Injectable } from '@nestjs/common';
import { serverSecret } from '@tribune/acl';
import { declareSize } from '@tribune/platform';
import { HttpError } from '@tribune/platform/http-error';
import type { JournalQuery } from '@tribune/protocol';
import { decodeChange, type Change, type ReadTables } from '@tribune/state-store';
import { NO_NAME, withSuffix, type StoredName, type Tenant } from '@tribune/tenancy';
import type { Content } from '../../answers/content';
import { eventJson, timeJson } from '../journal/entry.json';
import { JournalReads } from '../../../core/history/journal-reads';
import type { QueryRun } from '../../../core/queries/query-run';
import { Lanes } from './lanes';
import { isProxy } from './sidecars';

/** Where a timeline ends, and how far it goes back. */
export interface Span {
  readonly tables: ReadTables;
  /** Of `tables`. */
  readonly revision: number;
  readonly startMs: number;
  /** The secret of who asks. */
  readonly token: string;
  readonly tenant: Tenant;
  readonly hasTenants: boolean;
}

/** In one answer. */
const CHANGES_MAX = 20_000;
/** In one request to the journal. */
const PAGE = declareSize({ name: 'catalog-api.timelinePage', default: 1_000, min: 4 });

/** How the health of a service or a node has changed. */
@Injectable()
export class TimelineService {
  constructor(private readonly journal: JournalReads) {}

  async ofService(name: StoredName, span: Span, run: QueryRun): Promise<Content> {
    const { services, checks, nodes } = span.tables;
    const reading = await Reading.begin(this.journal, span, run);
    const { lanes } = reading;
    const addService = async (one: StoredName): Promise<void> => {
      await run.each(services.named(one), (row) => lanes.addInstance(row, checks.ofInstance(row.node, row.id)));
      await reading.add({ of: 'service', name: one }, () => true);
    };
    await addService(name);
    const { nodeNames } = lanes;
    for (const proxy of proxyNames(span.tables, name)) await addService(proxy);
    lanes.mergeSidecars(name);
    for (const node of nodeNames) {
      if (nodes.get(node)) lanes.addNode(node, checks.ofInstance(node, NO_NAME));
      await reading.add({ of: 'node', name: node }, isOfNodeItself);
    }
    return reading.content;
  }

  async ofNode(name: StoredName, span: Span, run: QueryRun): Promise<Content> {
    const { services, checks, nodes } = span.tables;
    const reading = await Reading.begin(this.journal, span, run);
    const { lanes } = reading;
    if (nodes.get(name)) lanes.addNode(name, checks.ofInstance(name, NO_NAME));
    await run.each(services.onNode(name), (row) => lanes.addInstance(row, checks.ofInstance(name, row.id)));
    await reading.add({ of: 'node', name }, () => true);
    return reading.content;
  }
}

/** The journal is searched by name, so a proxy that is gone is found only under the name that an agent gives a sidecar. */
function proxyNames({ services }: ReadTables, name: StoredName): ReadonlySet<StoredName> {
  const present = services
    .connectFor(name)
    .filter(isProxy)
    .map(({ service }) => service);
  return new Set([withSuffix(name, '-sidecar-proxy'), ...present.filter((proxy) => proxy !== name)]);
}

/** Its registration, removal and checks. Other changes of its record say nothing about a service. */
function isOfNodeItself(change: Change): boolean {
  if (change.table === 'nodes') return change.op === 'delete' || change.before === undefined;
  return change.table === 'checks' && change.row.serviceId === '';
}

/** Collects the changes of one timeline. */
class Reading {
  readonly lanes = new Lanes();
  private count = 0;
  private startMs: number;

  private constructor(
    private readonly journal: JournalReads,
    private readonly span: Span,
    private readonly run: QueryRun,
    /** The last one before the timeline. */
    private readonly afterRevision: number,
  ) {
    this.startMs = span.startMs;
  }

  /** Looks for the time in the journal once: that takes longer than to find the changes of a node. */
  static async begin(journal: JournalReads, span: Span, run: QueryRun): Promise<Reading> {
    const earlier = { untilMs: span.startMs, order: 'newestFirst', limit: 1 } as const;
    const { entries } = await journal.page(earlier, serverSecret(span.tables) ?? '');
    return new Reading(journal, span, run, entries[0]?.revision ?? 0);
  }

  async add(subject: JournalQuery['subject'], isWanted: (change: Change) => boolean): Promise<void> {
    const { revision: throughRevision, token, tenant } = this.span;
    const { afterRevision } = this;
    const query = { subject, tenant, kinds: ['node', 'service', 'check'], afterRevision, throughRevision } as const;
    const pages = this.journal.pages({ ...query, order: 'newestFirst', limit: PAGE.value }, token);
    for await (const { entries, completeAfterMs } of pages) {
      PAGE.observe(entries.length);
      this.startMs = Math.max(this.startMs, completeAfterMs);
      await this.run.each(entries, (entry) => {
        const change = decodeChange(entry.change);
        if (!isWanted(change)) return;
        if (++this.count > CHANGES_MAX)
          throw new HttpError(413, `More than ${CHANGES_MAX} changes in this time: ask for a shorter span`);
        this.lanes.addChange(change, eventJson(entry, change, this.span.hasTenants));
      });
    }
  }

  get content(): Content {
    return { kind: 'members', members: { Start: timeJson(this.startMs), ...this.lanes.finish() } };
  }
}
