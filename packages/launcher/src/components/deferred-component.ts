import { sleep, type Clock, type Logger, type Readiness } from '@tribune/platform';
import type { Component } from './component';

const POLL_MS = 20;

export interface Precondition {
  /** Names the condition in the log. */
  readonly description: string;
  readonly isMet: () => boolean;
}

/** A component whose start waits until a precondition is met, because it would fail before. */
export class DeferredComponent implements Component {
  readonly name: string;
  private waiting: AbortController | undefined;

  constructor(
    private readonly component: Component,
    private readonly precondition: Precondition,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {
    this.name = component.name;
  }

  async start(failed: (reason: Error) => void): Promise<void> {
    const { description, isMet } = this.precondition;
    const { signal } = (this.waiting = new AbortController());
    if (!isMet()) this.ports.logger.info('component waits to start', { component: this.name, until: description });
    while (!signal.aborted && !isMet()) await sleep(this.ports.clock, POLL_MS, signal);
    if (!signal.aborted) await this.component.start(failed);
  }

  stop(): Promise<void> {
    this.waiting?.abort();
    return this.component.stop();
  }

  readiness(): Readiness {
    return this.component.readiness();
  }
}
