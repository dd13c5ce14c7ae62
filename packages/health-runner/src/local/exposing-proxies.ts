import { entryOf, nameKey, proxyDefaults, serviceDefaults, type ServiceDefaults } from '@tribune/config-entry';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import type { ReadTables, View } from '@tribune/state-store';
import { proxyDestination } from '@tribune/model';
import { inPartition, tenantOf, type StoredName } from '@tribune/tenancy';
import type { LocalServiceRecord } from './local-records';
import type { LocalState } from './local-state';

export interface ExposingProxiesCollaborators {
  readonly local: LocalState;
  readonly view: View;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called for each service whose checks may go another way than before. */
  readonly reroute: (serviceId: StoredName) => void;
}

const RETRY_MS = 5_000;
const KINDS = [proxyDefaults.kind, serviceDefaults.kind];
const TOPICS = KINDS.map((of) => ({ kind: 'entries', of }) as const);
const WATCHES = KINDS.map((kind) => `entries/${kind}`);
/** Returns what stands for all services in the partition of a stored name. */
const allBeside = (name: StoredName): StoredName => inPartition(tenantOf(name).partition, '*');

/** Proxies that pass on the checks of their service (`Expose.Checks`): as registered, or as configuration entries say. */
export class ExposingProxies {
  /** Names of services for which entries say so: their `nameKey`. */
  private exposed: ReadonlySet<string> = new Set();
  private isStopped = true;
  private isReading = false;
  private release: (() => void) | undefined;
  private unfollow: (() => void) | undefined;

  constructor(private readonly collaborators: ExposingProxiesCollaborators) {}

  start(): void {
    if (!this.isStopped) return;
    this.isStopped = false;
    this.unfollow = this.collaborators.local.follow(({ kind }) => kind === 'service' && this.readOnce());
    this.readOnce();
  }

  stop(): void {
    this.isStopped = true;
    this.isReading = false;
    this.unfollow?.();
    this.release?.();
  }

  /** The proxy through which the checks of a service go. */
  of = (serviceId: StoredName): LocalServiceRecord | undefined =>
    this.collaborators.local.proxiesOf(serviceId).find(({ service }) => {
      const expose = service.proxy?.Expose as { readonly Checks?: boolean } | undefined;
      return (
        expose?.Checks || this.exposed.has(allBeside(serviceId)) || this.exposed.has(nameKey(proxyDestination(service)))
      );
    });

  /** From the first proxy on: most agents have none. */
  private readOnce(): void {
    if (this.isReading || this.collaborators.local.proxiedServices().length === 0) return;
    this.isReading = true;
    void this.read();
  }

  private async read(): Promise<void> {
    const { view, clock, logger } = this.collaborators;
    try {
      await view.withTopics(TOPICS, () => {
        if (this.isStopped) return;
        this.release = view.park(WATCHES, () => void this.read());
        this.use(exposedIn(view.tables));
      });
    } catch (thrown) {
      if (this.isStopped) return;
      logger.debug('the configuration of proxies cannot be read', { error: messageOf(thrown) });
      const timer = clock.setTimer(RETRY_MS, () => void this.read());
      this.release = () => timer.cancel();
    }
  }

  private use(exposed: ReadonlySet<string>): void {
    const { local, reroute } = this.collaborators;
    this.exposed = exposed;
    for (const id of local.proxiedServices()) reroute(id);
  }
}

function exposedIn({ entries }: ReadTables): ReadonlySet<string> {
  // There can be thousands, and decoding each takes longer than this.
  const candidates = entries.ofKind(serviceDefaults.kind).filter(({ value }) => value.includes('"Checks":true'));
  const names = [...entries.ofKind(proxyDefaults.kind), ...candidates]
    .filter((row) => (entryOf(row) as ServiceDefaults).Expose.Checks)
    .map((row) => (row.kind === proxyDefaults.kind ? allBeside(row.name) : nameKey(row.name)));
  return new Set(names);
}
