import { Controller, Inject } from '@nestjs/common';
import { HISTORY_PURGE } from '@tribune/model';
import type { Clock } from '@tribune/platform';
import { Fence, Writes } from '@tribune/replica';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { CLOCK } from '../../../wiring/tokens';

/** The servers remember this many purged prefixes, for those of them that were down. */
const PURGES_MAX = 256;
const TOPICS = [{ kind: 'entries', of: HISTORY_PURGE }] as const;

/** Erases the history of keys on every server of the datacenter. */
@Controller()
export class HistoryPurgeController {
  constructor(
    private readonly fence: Fence,
    private readonly writes: Writes,
    @Inject(CLOCK) private readonly clock: Pick<Clock, 'wallMs'>,
  ) {}

  @Serves('DELETE /v1/operator/history/{prefix}')
  async purge(call: Call): Promise<Reply> {
    const name = call.qualify(call.requiredTail('Missing key prefix'));
    const value = JSON.stringify({ AtMs: this.clock.wallMs() });
    await this.writes.ask({ type: 'entry-set', kind: HISTORY_PURGE, name, value }, call.caller);
    const { value: all } = await this.fence.read(TOPICS, false, ({ entries }) => entries.ofKind(HISTORY_PURGE));
    for (const old of all.toSorted((a, b) => b.modifyIndex - a.modifyIndex).slice(PURGES_MAX))
      await this.writes.ask(
        { type: 'entry-delete', kind: old.kind, name: old.name, cas: old.modifyIndex },
        call.caller,
      );
    return json(true);
  }
}
