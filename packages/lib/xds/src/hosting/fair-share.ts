import { CONSUL_SERVICE_NAME, isAnswered } from '@tribune/model';
import type { Clock } from '@tribune/platform';
import { maxIndex, serviceHealth, type View } from '@tribune/state-store';

/** Counting looks at every instance of the catalog, so it is repeated no more often than this. */
const RECOUNT_MS = 10_000;

/** How many proxies a server has when all registered ones are spread evenly over the healthy servers. */
export class FairShare {
  private counted = { proxies: 0, index: -1, atMs: -Infinity };
  private servers = { count: 1, revision: -1 };

  constructor(
    private readonly view: Pick<View, 'tables' | 'revision'>,
    private readonly clock: Clock,
  ) {}

  get streams(): number {
    return Math.ceil(this.proxies() / this.healthyServers);
  }

  get healthyServers(): number {
    const { tables, revision } = this.view;
    if (revision !== this.servers.revision) {
      const healthy = serviceHealth(tables, CONSUL_SERVICE_NAME).value.filter((server) => isAnswered(server, true));
      this.servers = { count: Math.max(healthy.length, 1), revision };
    }
    return this.servers.count;
  }

  private proxies(): number {
    const { tables } = this.view;
    const [index, atMs] = [maxIndex(tables, 'services'), this.clock.monotonicMs()];
    if (index !== this.counted.index && atMs - this.counted.atMs >= RECOUNT_MS) {
      let proxies = 0;
      for (const { kind } of tables.services.rows()) if (kind !== '') proxies++;
      this.counted = { proxies, index, atMs };
    }
    return this.counted.proxies;
  }
}
