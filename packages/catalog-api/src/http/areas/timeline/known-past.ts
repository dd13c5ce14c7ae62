import { Injectable } from '@nestjs/common';
import { Fence } from '@tribune/replica';

/**
 * After its start a server applies its log. Until it has reached the present, old changes look like new ones, and what follows from
 * them would blame the restart.
 */
@Injectable()
export class KnownPast {
  private isReached = false;

  constructor(private readonly fence: Fence) {}

  /** Waits until the state has been current once, also for reads that may be stale. */
  async ready(): Promise<void> {
    if (this.isReached) return;
    await this.fence.pass();
    this.isReached = true;
  }
}
