import { Inject, Injectable } from '@nestjs/common';
import type { Authorizer } from '@tribune/acl';
import { BoundedMap, declareSize } from '@tribune/platform';
import { qualify } from '@tribune/tenancy';
import { JournalReads } from '../../../../core/history/journal-reads';
import { QueryRun, type QueryResources } from '../../../../core/queries/query-run';
import { QUERY_RESOURCES } from '../../../../wiring/tokens';
import { SpanRecord, type Present, type Trouble, type TroubleSpan } from './span-record';

/** Spans and rules for which the past is kept; the one that was used longest ago is dropped. */
const RECORDS_MAX = declareSize({ name: 'catalog-api.cachedSpans', default: 64, min: 1 });

interface Kept {
  readonly record: SpanRecord;
  /** One look after the other. */
  looking: Promise<unknown>;
}

/** How many instances were not passing, over some time. */
@Injectable()
export class TroubleHistory {
  private readonly kept = new BoundedMap<string, Kept>({ sizeMax: RECORDS_MAX });

  constructor(
    private readonly journal: JournalReads,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {}

  /** Goes on if the client leaves: the next one needs the same. */
  of(span: TroubleSpan, rules: Authorizer, present: Present): Promise<Trouble> {
    const kept = this.recordOf(span, rules);
    const limits = { queryTimeMs: Infinity, replyBytesMax: 0 };
    const run = new QueryRun({ ...this.resources, limits }, () => true);
    const looked = kept.looking.then(() => kept.record.look(present, run));
    kept.looking = looked.catch(() => undefined);
    return looked;
  }

  private recordOf(span: TroubleSpan, rules: Authorizer): Kept {
    const times = `${span.spanMs} ${span.untilMs ?? ''} ${qualify(span.tenant, String(span.tenantStart))}`;
    const key = rules.isUnlimited ? times : `${times}@${rules.id}`;
    const kept = this.kept.get(key) ?? {
      record: new SpanRecord(span, rules, this.journal),
      looking: Promise.resolve(),
    };
    this.kept.set(key, kept);
    return kept;
  }
}
