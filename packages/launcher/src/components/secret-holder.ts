import type { Clock, Logger, Readiness, Timer } from '@tribune/platform';
import type { Component } from './component';

const POLL_MS = 250;

/** Runs a process that gets the servers' secret at its start, and restarts it when that secret or its settings have changed. */
export class SecretHolder implements Component {
  readonly name: string;
  private timer: Timer | undefined;
  /** Stands for the current start, until the process is stopped or fails. */
  private run: object | undefined;
  private ending: Promise<void> | undefined;

  constructor(
    private readonly process: Component,
    private readonly secret: () => string,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger; readonly settings?: () => string },
    /** Removes what the former process could no longer remove with its secret. */
    private readonly cleanUp?: () => Promise<void>,
  ) {
    this.name = process.name;
  }

  async start(failed: (reason: Error) => void): Promise<void> {
    const run = (this.run = {});
    const [given, settings] = [this.secret(), this.ports.settings?.()];
    const check = (): void => {
      if (this.run !== run) return;
      // After a backup without a secret, there is none until the leader has created one.
      if ([given, ''].includes(this.secret()) && settings === this.ports.settings?.())
        this.timer = this.ports.clock.setTimer(POLL_MS, check);
      else this.restart(failed).catch((reason: Error) => this.run && failed(reason));
    };
    await this.process.start((reason) => {
      this.run = undefined;
      failed(reason);
    });
    check();
  }

  async stop(): Promise<void> {
    this.run = undefined;
    this.timer?.cancel();
    await Promise.all([this.ending, this.process.stop()]);
  }

  readiness(): Readiness {
    return this.process.readiness();
  }

  private async restart(failed: (reason: Error) => void): Promise<void> {
    const { run } = this;
    this.ports.logger.info("component restarts, because the servers' secret or its settings have changed", {
      component: this.name,
    });
    await (this.ending = this.process.stop());
    if (this.run === run) await this.cleanUp?.();
    if (this.run === run) await this.start(failed);
  }
}
