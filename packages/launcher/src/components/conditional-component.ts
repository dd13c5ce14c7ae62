import type { Readiness } from '@tribune/platform';
import type { Component } from './component';

/** Runs a component only while a condition holds, such as a job that one of several programs does for all. */
export class ConditionalComponent implements Component {
  private running: Component | undefined;
  private changing = Promise.resolve();
  private unfollow: (() => void) | undefined;

  constructor(
    readonly name: string,
    private readonly create: () => Component,
    private readonly isWanted: () => boolean,
    private readonly follow: (changed: () => void) => () => void,
  ) {}

  async start(failed: (reason: Error) => void): Promise<void> {
    this.unfollow = this.follow(() => void this.adjust(failed).catch(failed));
    await this.adjust(failed);
  }

  async stop(): Promise<void> {
    this.unfollow?.();
    this.unfollow = undefined;
    await this.adjust(() => undefined);
  }

  /** The agent does its other work without it. */
  readiness(): Readiness {
    return { ready: true };
  }

  private adjust(failed: (reason: Error) => void): Promise<void> {
    const changed = this.changing.then(() => {
      const { running } = this;
      if (this.unfollow && this.isWanted()) return running ? undefined : (this.running = this.create()).start(failed);
      this.running = undefined;
      return running?.stop();
    });
    this.changing = changed.catch(() => undefined);
    return changed;
  }
}
