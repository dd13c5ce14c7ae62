import { sleep, type Clock, type Startable } from '@tribune/platform';
import { ApiError, type PublicClient } from '@tribune/protocol';
import type { TenancySwitch } from '@tribune/replica';
import type { Tenancy } from '@tribune/tenancy';

const INTERVAL_MS = 30_000;
const RETRY_MS = 1_000;
/** The namespace need not exist: the list of datacenters is refused in any namespace while tenants are off. */
const ANY_TENANT = { partition: 'default', namespace: 'probe' };

/** The switch for tenants in a process that knows only the public API, such as the program `dns-gateway`. */
export class ProbedTenancy implements Tenancy, Startable {
  /** It is undefined until the catalog has responded. */
  private isOn: boolean | undefined;
  private askedMs = -Infinity;
  private asking: Promise<void> | undefined;
  private running = new AbortController();
  private readonly listeners = new Set<() => void>();

  constructor(
    private readonly api: () => Pick<PublicClient, 'catalogFor'>,
    private readonly clock: Clock,
    private readonly token: () => string = () => '',
    /** The switch in a copy of the state. It decides once it has a position, and nothing is asked from then on. */
    private readonly copy?: Pick<TenancySwitch, 'hasTenants' | 'isUndecided' | 'follow'>,
  ) {}

  get hasTenants(): boolean {
    return this.hasCopy ? this.copy!.hasTenants : this.isOn === true;
  }

  get isUndecided(): boolean {
    return !this.hasCopy && this.isOn === undefined;
  }

  private get hasCopy(): boolean {
    return this.copy?.isUndecided === false;
  }

  async start(): Promise<void> {
    this.running = new AbortController();
    void this.probe(this.running.signal);
  }

  async stop(): Promise<void> {
    this.running.abort();
  }

  follow(listener: () => void): () => void {
    this.listeners.add(listener);
    const unfollow = this.copy?.follow(listener);
    return () => {
      this.listeners.delete(listener);
      unfollow?.();
    };
  }

  /** Asks again unless the last response is recent, so that a name resolves as soon as its namespace exists. */
  refresh(): Promise<void> | undefined {
    return this.hasCopy || this.hasTenants || this.clock.monotonicMs() - this.askedMs < RETRY_MS
      ? undefined
      : this.ask();
  }

  /** Asks until tenants are on. If they are turned off again, the catalog refuses the names that say one. */
  private async probe(signal: AbortSignal): Promise<void> {
    while (!signal.aborted && !this.hasCopy && !this.hasTenants) {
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
      this.isOn = true;
      this.listeners.forEach((listener) => listener());
    } catch (error) {
      // A catalog that is still loading refuses, too, so a gateway that will get a copy waits for that.
      if (!this.copy && error instanceof ApiError && error.code === 'FAILED_PRECONDITION') this.isOn ??= false;
    }
  }
}
