import { Inject, Injectable } from '@nestjs/common';
import { enforceEntryRead } from '@tribune/acl';
import { entryJson } from '@tribune/config-entry/stored-entries';
import { PAST_PARAMETERS } from '@tribune/http-api';
import type { Clock } from '@tribune/platform';
import { notFound } from '@tribune/platform/http-error';
import { tenantOf } from '@tribune/tenancy';
import { historyJson } from '../history/history.json';
import { pastMoment, readerOf, versionQuery } from '../history/past-query';
import { restoreAim, writtenSince } from '../history/restore-aim';
import { RestoreTarget } from '../history/restore-target';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { decodeObject } from '../../decode-body';
import { checkConflicts } from '../kv/conflicts';
import { CLOCK } from '../../../wiring/tokens';
import { ConfigEntryService, entryNotFound, requireKind, type ConfigEntryCondition } from './config-entry.service';
import { EntryHistory, type EntryName } from './entry-history';

/** Configuration entries as they were, and a way back. */
@Injectable()
export class PastEntries {
  constructor(
    private readonly history: EntryHistory,
    private readonly entries: ConfigEntryService,
    @Inject(CLOCK) private readonly clock: Pick<Clock, 'wallMs'>,
  ) {}

  /** `?history`, `?revision=` and `?at=` */
  async read(call: Call, entry: EntryName): Promise<Reply> {
    const { query } = call;
    checkConflicts(query, [...PAST_PARAMETERS, 'index']);
    enforceEntryRead(await call.caller.grant(), entry);
    const path = await this.history.storedPath(entry);
    if (query.has('history')) {
      const versions = await this.history.versions(path, versionQuery(query), readerOf(call));
      return json(historyJson(versions, (row) => ({ Entry: entryJson(row, call.hasTenants) }), call.hasTenants));
    }
    const row = await this.history.entryAt(path, pastMoment(query, this.clock.wallMs()), readerOf(call));
    if (!row) throw notFound(entryNotFound(entry, call.hasTenants));
    return json(entryJson(row, call.hasTenants));
  }

  /** `?restore=` and `?undo=`: false if the condition does not hold. It is written as any other version, and must fit the others. */
  async restore(call: Call, entry: EntryName, condition: ConfigEntryCondition): Promise<boolean> {
    checkConflicts(call.query, ['restore', 'undo']);
    await call.body(0, () => 'A request that restores an entry has no body');
    const kind = requireKind(entry.kind);
    enforceEntryRead(await call.caller.grant(), entry);
    const path = await this.history.storedPath(entry);
    const aim = restoreAim(call.query, this.clock.wallMs());
    const target = await RestoreTarget.find(this.history, { name: path, isPrefix: false }, aim, readerOf(call));
    const past = target.rows.get(path);
    if (!past) return true;
    if (past.isChangedSince) throw writtenSince(path);
    const by = target.by(call.caller);
    if (!past.entry) return this.entries.delete(kind, entry.name, condition, by);
    const tenant = call.hasTenants ? tenantOf(entry.name) : undefined;
    return this.entries.set(decodeObject(Buffer.from(past.entry.value), ''), condition, by, tenant);
  }
}
