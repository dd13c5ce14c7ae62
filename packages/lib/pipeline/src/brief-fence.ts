import { systemClock } from '@tribune/platform';
import type { Fence } from '@tribune/replica';
import type { View } from '@tribune/state-store';

const WAIT_MS = 500;

/** Makes a read linearizable while the servers respond promptly. Otherwise the read continues with the rows that the agent has. */
export class BriefFence {
  /** While a fence is overdue, further reads would wait in vain. */
  private overdue = 0;

  constructor(
    private readonly fence: Pick<Fence, 'tryPass'>,
    private readonly view: Pick<View, 'disconnectedMs'>,
  ) {}

  /** Returns undefined if there is nothing to wait for. Never rejects. */
  pass(): Promise<void> | undefined {
    // A feed is also closed for a moment when the agent changes its server or its token, which is no outage.
    if (this.overdue > 0 || this.view.disconnectedMs > WAIT_MS) return undefined;
    const attempt = this.fence.tryPass();
    return attempt instanceof Promise ? this.limit(attempt) : undefined;
  }

  private limit(attempt: Promise<unknown>): Promise<void> {
    return new Promise((resolve) => {
      let isOverdue = false;
      const timer = systemClock.setTimer(WAIT_MS, () => {
        isOverdue = true;
        this.overdue++;
        resolve();
      });
      const end = (): void => {
        timer.cancel();
        if (isOverdue) this.overdue--;
        resolve();
      };
      attempt.then(end, end);
    });
  }
}
