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
  private running = new AbortController();
  private readonly listeners = new Set<() => void>();

  constructor(
    private readonly api: () => Pick<PublicClient, 'catalogFor'>,
    private readonly clock: Clock,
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

  /** Asks until tenants are on. If they are turned off again, the catalog refuses the names that say one. */
  private async probe(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        await this.api()
          .catalogFor(() => '', undefined, ANY_TENANT)
          .listDatacenters();
        this.hasTenants = true;
        return this.listeners.forEach((listener) => listener());
      } catch (error) {
        const isOff = error instanceof ApiError && error.code === 'FAILED_PRECONDITION';
        await sleep(this.clock, isOff ? INTERVAL_MS : RETRY_MS, signal);
      }
    }
  }
}
