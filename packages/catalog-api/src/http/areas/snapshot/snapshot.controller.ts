import { Controller, Inject } from '@nestjs/common';
import { toWrite } from '@tribune/acl';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import type { StateApi } from '@tribune/protocol';
import { readOptions } from '../../read-options';
import { indexHeaders } from '../../answers/reads';
import type { Call } from '../../call';
import { empty, json, stream, type Reply } from '../../reply';
import { Serves } from '../../route';
import { STATE } from '../../../wiring/tokens';
import { RestoreService, type RestoreReport } from './restore.service';
import { SnapshotService } from './snapshot.service';

/** Saves and restores snapshots of the whole state. */
@Controller()
export class SnapshotController {
  constructor(
    private readonly snapshots: SnapshotService,
    private readonly restores: RestoreService,
    @Inject(STATE) private readonly state: StateApi,
  ) {}

  @Serves('GET /v1/snapshot')
  async save(call: Call): Promise<Reply> {
    const isStale = readOptions(call, 0).consistency === 'stale';
    const guard = await call.guard({ requires: toWrite.acl(), isFiltered: false });
    const { index, file } = await this.snapshots.save(isStale, call.signal, call.caller.token);
    const { leaderAddress, lastContactMs } = await this.state.status();
    const contactMs = isStale && Number.isFinite(lastContactMs) ? Math.round(lastContactMs) : 0;
    // Without a leader nothing can be remembered.
    const sent = isStale || call.query.has('pending') ? file : this.snapshots.remembered(file, call.caller);
    return stream('application/x-gzip', guard.download(call.signal, sent), [
      ...indexHeaders(index, { knownLeader: leaderAddress !== '', lastContactMs: contactMs }),
    ]);
  }

  @Serves('PUT /v1/snapshot/stored')
  async stored(call: Call): Promise<Reply> {
    await call.caller.require(toWrite.acl());
    const size = call.query.get('size') || '0';
    if (!/^\d{1,15}$/.test(size)) throw badRequest('size must be a number of bytes');
    await this.snapshots.remember(Number(size), call.caller);
    return empty(200);
  }

  @Serves('PUT /v1/snapshot')
  async restore(call: Call): Promise<Reply> {
    const report = await this.upload(call, false);
    return isOn(call, 'report') ? json(reportJson(report)) : empty(200);
  }

  /** It is no parameter of the restore, because a server that ignored it would restore the snapshot. */
  @Serves('POST /v1/snapshot/plan')
  async plan(call: Call): Promise<Reply> {
    return json(reportJson(await this.upload(call, true)));
  }

  private async upload(call: Call, isDryRun: boolean): Promise<RestoreReport> {
    readOptions(call, 0);
    await call.caller.require(toWrite.acl());
    const request = { isDryRun, isPartial: call.query.has('partial'), restoresAcls: isOn(call, 'acls') };
    return this.restores.restore(call.upload(), request, call.caller);
  }
}

const isOn = ({ query }: Call, name: string): boolean => query.withoutIfOff(name).has(name);

const reportJson = ({ isOwnBackup, effects }: RestoreReport): AnswerOf<HttpApi['POST /v1/snapshot/plan']> => ({
  SameCluster: isOwnBackup,
  Records: effects.map(({ subject, added, changed, removed, kept, leftOut }) => ({
    ...{ Kind: subject, Added: added, Changed: changed, Removed: removed },
    ...{ Kept: kept, LeftOut: leftOut },
  })),
});
