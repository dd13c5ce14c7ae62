import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from '@nestjs/common';
import type { HttpAdapterHost } from '@nestjs/core';
import type { Registration, Tribune } from '@tribune/client';
import type { ApplicationInstance } from '../options';
import { untilAccepting, untilListening } from './listening';

const DRAIN_MS = 3_000;
const RETRY_MS = 5_000;
/** An application that does not listen this long after its start probably never will. */
const PATIENCE_MS = 10_000;

/** One instance, from the time when the application listens until just before it no longer does. */
export class Instance {
  private readonly ending = new AbortController();
  private started: Promise<void> | undefined;
  private registration: Registration | undefined;
  private problem: string | undefined;

  constructor(
    private readonly tribune: Tribune,
    private readonly options: ApplicationInstance,
    private readonly http: HttpAdapterHost,
    private readonly logger: Logger,
  ) {}

  private get name(): string {
    return this.options.name;
  }

  /** Its name with the reason if one is known, or undefined once it is registered. */
  get unregistered(): string | undefined {
    if (this.registration) return undefined;
    return this.problem === undefined ? this.name : `${this.name} (${this.problem})`;
  }

  start(): void {
    this.started = this.register().catch((error: unknown) => {
      if (!this.ending.signal.aborted) this.logger.error(error);
    });
  }

  /** Resolves when no more requests are to be expected. */
  async end(): Promise<void> {
    this.ending.abort();
    await this.started;
    const { drainMs = DRAIN_MS } = this.options;
    await this.registration?.release({ drainMs }).catch((error: unknown) => this.logger.error(error));
  }

  /** An application does its work also while the catalog cannot be reached. */
  private async register(): Promise<void> {
    const { drainMs: _, ...definition } = this.options;
    const { signal } = this.ending;
    const patience = setTimeout(() => this.report(this.silence), PATIENCE_MS).unref();
    const place = await this.listeningPlace(signal).finally(() => clearTimeout(patience));
    while (!signal.aborted)
      try {
        this.registration = await this.tribune.services.register({ ...definition, ...place, signal });
        this.logger.log(`Registered ${this.name} as ${this.registration.id}, port ${place.port}`);
        return;
      } catch (error) {
        signal.throwIfAborted();
        this.report((error as Error).message);
        await sleep(RETRY_MS, undefined, { signal });
      }
  }

  private async listeningPlace(signal: AbortSignal): Promise<{ readonly port: number; readonly address?: string }> {
    const { port, address } = this.options;
    if (port !== undefined) return { port, address: await untilAccepting(port, address, signal) };
    await untilListening(this.http, signal);
    return { port: (this.http.httpAdapter.getHttpServer().address() as AddressInfo).port };
  }

  private get silence(): string {
    const { port, address = 'this machine' } = this.options;
    return port === undefined
      ? 'the application does not listen for HTTP, so "register" needs the "port" of its microservice'
      : `nothing accepts connections on port ${port} of ${address}`;
  }

  private report(problem: string): void {
    this.problem = problem;
    this.logger.error(`Could not register ${this.name}: ${problem}`);
  }
}
