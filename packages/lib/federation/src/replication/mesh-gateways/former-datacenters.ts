import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import { FEDERATION_STATE } from '@tribune/model';
import type { View } from '@tribune/state-store';
import type { Datacenters } from '../../datacenters/datacenters';
import type { ServerWrites } from '../server-writes';
import type { SingleTask } from '../single-tasks';

export interface FormerDatacentersCollaborators {
  readonly view: Pick<View, 'tables'>;
  readonly writes: Pick<ServerWrites, 'ask'>;
  readonly datacenters: Pick<Datacenters, 'names'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** As in Consul. Servers that have just started do not know all datacenters. */
const INTERVAL_MS = 3_600_000;

/** Deletes from the primary what is known of the mesh gateways of datacenters that have no servers any more. */
export class FormerDatacenters implements SingleTask {
  constructor(private readonly collaborators: FormerDatacentersCollaborators) {}

  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.collaborators;
    for (;;) {
      await sleep(clock, INTERVAL_MS, signal);
      if (signal.aborted) return;
      await this.forget().catch((error: unknown) =>
        logger.warn('mesh gateways of a former datacenter are still known', { reason: messageOf(error) }),
      );
    }
  }

  private async forget(): Promise<void> {
    const { view, writes, datacenters } = this.collaborators;
    const names = await datacenters.names();
    const former = view.tables.entries.ofKind(FEDERATION_STATE).filter(({ name }) => !names.includes(name));
    for (const { kind, name } of former)
      await writes.ask({ type: 'entry-delete', kind, name }, `the datacenter ${name} has no servers any more`);
  }
}
