import { Inject, Injectable } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { PAST_PARAMETERS } from '@tribune/http-api';
import { hasHiddenRows, lacksIn, LOCAL, rowsFor } from '@tribune/pipeline';
import type { Clock } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import { PastKeys } from '@tribune/state-store';
import { encodeContent } from '../../../answers/content';
import { HIDDEN_ROWS, type Evaluate, type ReadAccess } from '../../../answers/read-access';
import { isToldOfHidden } from '../../../../core/calls/read-access';
import { FRESH, indexHeaders } from '../../../answers/reads';
import { historyJson } from '../../history/history.json';
import type { Moment, RowSubject } from '../../../../core/history/past-table';
import { pastMoment, readerOf, versionQuery } from '../../history/past-query';
import type { Call } from '../../../call';
import { json, type Reply } from '../../../reply';
import { QueryRun, type QueryResources } from '../../../../core/queries/query-run';
import { CLOCK, QUERY_RESOURCES } from '../../../../wiring/tokens';
import { checkConflicts } from '../conflicts';
import { kvEntryJson } from '../kv.json';
import { KeyHistory } from '../../../../core/kv/key-history';

/** A read of keys, whatever the state. */
export interface KeyRead {
  readonly access: ReadAccess;
  readonly evaluate: Evaluate;
  /** It is about all keys that begin with the given one. */
  readonly isPrefix: boolean;
}

/** How many keys are missing in an answer because the journal no longer has their versions of that time. */
const KEYS_NOT_KEPT = 'X-Tribune-Keys-Not-Kept';

/** Answers about the past of keys: `?history`, `?revision=` and `?at=`. They do not wait for changes. */
@Injectable()
export class PastReads {
  constructor(
    private readonly history: KeyHistory,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    @Inject(CLOCK) private readonly clock: Pick<Clock, 'wallMs'>,
  ) {}

  answer(call: Call, subject: RowSubject, read: KeyRead): Promise<Reply> {
    const { query } = call;
    checkConflicts(query, [...PAST_PARAMETERS, 'index']);
    if (query.has('history')) return this.versions(call, subject);
    return this.state(call, subject, pastMoment(query, this.clock.wallMs()), read);
  }

  /** The same answer as now, from the keys as they were. */
  private async state(call: Call, subject: RowSubject, moment: Moment, { access, evaluate }: KeyRead): Promise<Reply> {
    const read = await call.admitRead(access, LOCAL);
    const { grant } = read;
    const { tables, revision, changed } = await this.history.since(subject, moment, readerOf(call));
    const run = QueryRun.of(this.resources, call);
    const past = new PastKeys(tables);
    let unknown = 0;
    await run.each([...changed], ([key, { entry, isKnown }]) => {
      past.put(key, entry);
      if (!isKnown) unknown++;
    });
    const rows = rowsFor(read)(past.tables);
    const { content } = evaluate(rows, grant);
    const { status, headers, body } = await encodeContent(content, call.layout, run);
    grant.noteLacks?.(lacksIn(rows));
    const told = [
      ...indexHeaders(revision, FRESH),
      ...(unknown > 0 ? [KEYS_NOT_KEPT, String(unknown)] : []),
      ...(hasHiddenRows(rows) && isToldOfHidden(grant) ? HIDDEN_ROWS : []),
    ];
    return {
      status,
      headers: [...headers, ...told],
      body: body.length === 0 ? { kind: 'none' } : { kind: 'bytes', bytes: body },
    };
  }

  private async versions(call: Call, { name, isPrefix }: RowSubject): Promise<Reply> {
    if (isPrefix) throw badRequest('history is about one key. For several, see /v1/events');
    await call.caller.require(toRead.key(name));
    const versions = await this.history.versions(name, versionQuery(call.query), readerOf(call));
    const isTold = versions.isFiltered && isToldOfHidden(await call.caller.grant());
    return json(historyJson(versions, kvEntryJson, call.hasTenants), isTold ? HIDDEN_ROWS : []);
  }
}
