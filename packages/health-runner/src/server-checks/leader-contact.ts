import type { Timer } from '@tribune/platform';
import type { ServerChecksCollaborators } from './running-checks';

const POLL_MS = 1_000;
/** An ordinary election takes less, and a server is declared failed only later. */
const SILENT_MS = 2_000;

/**
 * Says whether this server is cut off from its leader. It then probably cannot reach the targets of its checks either, and would
 * report them as failed when it returns, although another server has found them healthy.
 */
export class LeaderContact {
  isLost = false;
  private timer: Timer | undefined;

  /** @param changed is called when {@link isLost} has changed */
  constructor(
    private readonly collaborators: Pick<ServerChecksCollaborators, 'state' | 'view' | 'clock'>,
    private readonly changed: () => void,
  ) {}

  start(): void {
    this.timer ??= this.collaborators.clock.setTimer(POLL_MS, () => void this.poll());
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.isLost = false;
  }

  private async poll(): Promise<void> {
    const { timer } = this;
    const isLost = await this.isSilent().catch(() => true);
    if (this.timer !== timer) return;
    this.timer = undefined;
    this.start();
    if (isLost === this.isLost) return;
    this.isLost = isLost;
    this.changed();
  }

  private async isSilent(): Promise<boolean> {
    const { state, view } = this.collaborators;
    return view.isUnconfirmed ?? (await state.status()).lastContactMs > SILENT_MS;
  }
}
