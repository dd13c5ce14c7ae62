import { PARTITION } from '@tribune/model';
import { messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import type { MembershipApi } from '@tribune/protocol';
import { gossipPartitions, type View } from '@tribune/state-store';

export interface ServedPartitionsCollaborators {
  readonly view: View;
  readonly membership: Pick<MembershipApi, 'servePartitions'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Gossip forgets its pools when it is restarted, so it is told again after this time. */
const REPEAT_MS = 5_000;

/** Tells gossip which admin partitions have a pool. It does nothing while there are none. */
export class ServedPartitions {
  private unpark: (() => void) | undefined;
  private timer: Timer | undefined;
  private hasPools = false;
  private failure = '';

  constructor(private readonly collaborators: ServedPartitionsCollaborators) {}

  start(): void {
    const { view, clock } = this.collaborators;
    const again = (ms: number): void => {
      this.timer?.cancel();
      this.timer = clock.setTimer(ms, () => this.start());
    };
    this.stop();
    this.unpark = view.park([`entries/${PARTITION}`], () => again(0));
    const partitions = gossipPartitions(view.tables);
    if (partitions.length === 0 && !this.hasPools) return;
    this.hasPools = true;
    again(REPEAT_MS);
    void this.tell(partitions);
  }

  stop(): void {
    this.unpark?.();
    this.timer?.cancel();
  }

  private async tell(partitions: readonly string[]): Promise<void> {
    const { membership, logger } = this.collaborators;
    try {
      await membership.servePartitions(partitions);
      this.hasPools = partitions.length > 0;
      this.failure = '';
    } catch (error) {
      const reason = messageOf(error);
      if (reason !== this.failure)
        logger.warn('the gossip pools of partitions cannot be changed, retrying', { reason });
      this.failure = reason;
    }
  }
}
