import { Inject, Injectable } from '@nestjs/common';
import { indexFrom, quoteGo } from '@tribune/http-api';
import { LINEARIZABLE } from '@tribune/pipeline';
import type { Clock } from '@tribune/platform';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import { localName } from '@tribune/tenancy';
import type { RowSubject } from '../../../../core/history/past-table';
import { restoreAim, writtenSince } from '../../history/restore-aim';
import { PUBLIC } from '../../../../core/calls/read-access';
import type { Call } from '../../../call';
import { json, type Reply } from '../../../reply';
import { parseUint64 } from '../../../exact-number';
import { unmetCondition } from '../../../../core/calls/refusals';
import { CLOCK } from '../../../../wiring/tokens';
import { checkConflicts } from '../conflicts';
import { KeyRestore, type Restored, type RestoreRequest } from './key-restore';
import { restoredJson } from './restore.json';

/** `PUT /v1/kv/<key>?restore=` and `?undo=` */
@Injectable()
export class RestoreRequests {
  constructor(
    private readonly restore: KeyRestore,
    @Inject(CLOCK) private readonly clock: Pick<Clock, 'wallMs'>,
  ) {}

  async answer(call: Call, subject: RowSubject): Promise<Reply> {
    checkConflicts(call.query, ['restore', 'undo', 'acquire', 'release', 'flags']);
    if (!subject.isPrefix && localName(subject.name) === '') throw badRequest('Missing key name');
    await call.body(0, () => 'A request that restores keys has no body');
    const request = this.requestOf(call, subject);
    const { name, isPrefix, isDryRun, cas } = request;
    // A restore reads the journal, also if it then writes nothing.
    await call.admitRead(PUBLIC, LINEARIZABLE);
    const result = await this.restore.run(request, call.caller, call.signal);
    // As other writes of one key.
    if (!isPrefix && !isDryRun) {
      if (result?.kept[0]) throw keptError(result.kept[0]);
      return json(result !== undefined);
    }
    if (result) return json(restoredJson(result));
    throw unmetCondition(`${quoteGo(name)} has changed since ${cas}`);
  }

  private requestOf({ query }: Call, subject: RowSubject): RestoreRequest {
    return {
      ...subject,
      aim: restoreAim(query, this.clock.wallMs()),
      includesLocked: query.has('locked'),
      isDryRun: query.has('dry-run'),
      ...(query.has('cas') && { cas: indexFrom(parseUint64(query.get('cas'))) }),
    };
  }
}

function keptError({ key, reason, session }: Restored['kept'][number]): HttpError {
  if (reason === 'locked')
    return new HttpError(
      409,
      `${quoteGo(key)} is locked by session ${session}. To restore it all the same, add \`locked\``,
    );
  return writtenSince(key);
}
