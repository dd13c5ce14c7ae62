import { OWNERSHIP, PRIMARY_STATUS, type Ownership } from '@tribune/model';
import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { Fence } from '@tribune/replica';
import type { ReadTables, View } from '@tribune/state-store';
import type { ServerWrites } from '../server-writes';
import type { SingleTask } from '../single-tasks';

const OF_PRIMARY = JSON.stringify({ wasPrimary: true } satisfies Ownership);
const RETRY_MS = 5_000;

export function ownershipIn({ entries }: ReadTables): Ownership {
  const row = entries.get(OWNERSHIP.kind, OWNERSHIP.name);
  return row ? (JSON.parse(row.value) as Ownership) : {};
}

/** Notes in a former secondary that its shared objects are now its own, in case it becomes a secondary again. */
export class Promotion implements SingleTask {
  constructor(
    private readonly ports: {
      readonly view: View;
      readonly fence: Pick<Fence, 'pass'>;
      readonly writes: ServerWrites;
      readonly clock: Clock;
      readonly logger: Logger;
    },
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.ports;
    while (!signal.aborted) {
      try {
        return await this.note();
      } catch (error) {
        logger.debug('promotion not noted', { reason: messageOf(error) });
        await sleep(clock, RETRY_MS, signal);
      }
    }
  }

  private async note(): Promise<void> {
    const { view, fence, writes } = this.ports;
    await fence.pass();
    const [record, status] = [OWNERSHIP, PRIMARY_STATUS].map(({ kind, name }) => view.tables.entries.get(kind, name));
    if ((record ?? status) && record?.value !== OF_PRIMARY)
      await writes.ask({ type: 'entry-set', ...OWNERSHIP, value: OF_PRIMARY });
  }
}
