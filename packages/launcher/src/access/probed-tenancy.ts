import { sleep, type Clock, type Startable } from '@tribune/platform';
import { ApiError, type PublicClient } from '@tribune/protocol';
import type { Tenancy } from '@tribune/tenancy';

const INTERVAL_MS = 30_000;
const RETRY_MS = 1_000;
/** The namespace need not exist: the list of datacenters is refused in any namespace while tenants are off. */
const ANY_TENANT = { partition: 'default', namespace: 'probe' };

/** The switch for tenants in a process that knows only the public API, such as the program `dns-gateway`. */
export class ProbedTenancy implements Tenancy, Startable {
  hasTenants = false;
  /** The catalog has not responded yet. */
  isUndecided = true;
  private askedMs = -Infinity;
  private asking: Promise<void> | undefined;
  private running = new AbortController();
  private readonly listeners = new Set<() => void>();

  constructor(
    private readonly api: () => Pick<PublicClient, 'catalogFor'>,
    private readonly clock: Clock,
    private readonly token: () => string = () => '',
  ) {}

  async start(): Promise<void> {
    this.running = new AbortController();
    void this.probe(this.running.signal);
  }

  async stop(): Promise<void> {
    this.running.abort();
  }

  follow(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  /** Asks again unless the last response is recent, so that a name resolves as soon as its namespace exists. */
  refresh(): Promise<void> | undefined {
    return this.hasTenants || this.clock.monotonicMs() - this.askedMs < RETRY_MS ? undefined : this.ask();
  }

  /** Asks until tenants are on. If they are turned off again, the catalog refuses the names that say one. */
  private async probe(signal: AbortSignal): Promise<void> {
    while (!signal.aborted && !this.hasTenants) {
      await this.ask();
      if (!this.hasTenants) await sleep(this.clock, this.isUndecided ? RETRY_MS : INTERVAL_MS, signal);
    }
  }

  private ask(): Promise<void> {
    return (this.asking ??= this.read().finally(() => {
      this.asking = undefined;
      this.askedMs = this.clock.monotonicMs();
    }));
  }

  private async read(): Promise<void> {
    try {
      await this.api().catalogFor(this.token, undefined, ANY_TENANT).listDatacenters();
      this.hasTenants = true;
      this.isUndecided = false;
      this.listeners.forEach((listener) => listener());
    } catch (error) {
      if (error instanceof ApiError && error.code === 'FAILED_PRECONDITION') this.isUndecided = false;
    }
  }
}
