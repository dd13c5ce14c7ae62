import { PARTITION, TENANCY } from '@tribune/model';
import { messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import type { MembershipApi } from '@tribune/protocol';
import { gossipPartitions, type View } from '@tribune/state-store';

export interface ServedPartitionsCollaborators {
  readonly view: View;
  readonly membership: Pick<MembershipApi, 'servePartitions'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly isTenancyOff: () => boolean;
}

/** Gossip forgets its pools when it is restarted, so it is told again after this time. */
const REPEAT_MS = 5_000;

/** Tells gossip which admin partitions have a pool, or that tenancy is off. */
export class ServedPartitions {
  private unpark: (() => void) | undefined;
  private timer: Timer | undefined;
  private failure = '';

  constructor(private readonly collaborators: ServedPartitionsCollaborators) {}

  start(): void {
    const { view, clock, isTenancyOff } = this.collaborators;
    const again = (ms: number): void => {
      this.timer?.cancel();
      this.timer = clock.setTimer(ms, () => this.start());
    };
    this.stop();
    this.unpark = view.park([`entries/${PARTITION}`, `entries/${TENANCY.kind}`], () => again(0));
    again(REPEAT_MS);
    void this.tell(gossipPartitions(view.tables), isTenancyOff());
  }

  stop(): void {
    this.unpark?.();
    this.timer?.cancel();
  }

  private async tell(partitions: readonly string[], isTenancyOff: boolean): Promise<void> {
    const { membership, logger } = this.collaborators;
    try {
      await membership.servePartitions(partitions, isTenancyOff);
      this.failure = '';
    } catch (error) {
      const reason = messageOf(error);
      if (reason !== this.failure && partitions.length > 0)
        logger.warn('the gossip pools of partitions cannot be changed, retrying', { reason });
      this.failure = reason;
    }
  }
}
