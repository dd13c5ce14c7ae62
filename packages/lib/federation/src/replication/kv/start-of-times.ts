import { CHANGE_TIMES, CHANGE_TIMES_LEVEL, LEVEL_SETTING } from '@tribune/model';
import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import type { Datacenters } from '../../datacenters/datacenters';
import type { ServerWrites } from '../server-writes';
import type { SingleTask } from '../single-tasks';
import { timedSinceMs } from './change-times';

const INTERVAL_MS = 1_000;

/** Has the state machine store the times of changes once there is another datacenter, whose rules this one cannot know. */
export class StartOfTimes implements SingleTask {
  constructor(
    private readonly collaborators: {
      readonly view: View;
      readonly writes: ServerWrites;
      readonly datacenters: Pick<Datacenters, 'hasOthers'>;
      readonly clock: Clock;
      readonly logger: Logger;
    },
  ) {}

  /** It goes on afterwards, because a restore can remove the entry. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.collaborators;
    while (!signal.aborted) {
      await this.start().catch((error: unknown) => logger.debug('times not started', { reason: messageOf(error) }));
      await sleep(clock, INTERVAL_MS, signal);
    }
  }

  private async start(): Promise<void> {
    const { view, writes, datacenters, clock } = this.collaborators;
    const { settings, entries } = view.tables;
    if (!datacenters.hasOthers || timedSinceMs(view.tables) < Infinity) return;
    if (Number(settings.get(LEVEL_SETTING)?.value ?? 0) < CHANGE_TIMES_LEVEL) return;
    // Data from 0.6.0 or earlier has estimates of this kind.
    for (const { kind, name, modifyIndex: cas } of entries.ofKind(CHANGE_TIMES.kind))
      await writes.ask({ type: 'entry-delete', kind, name, cas });
    await writes.ask({ type: 'entry-set', ...CHANGE_TIMES, value: String(Math.ceil(clock.wallMs())), cas: 0 });
  }
}
