import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { cloud, isDiscoveryQuery, shownEntry } from './discovery-query';

export interface Discovered {
  readonly addresses: readonly string[];
  /** A query has ended with an error. */
  readonly hasFailed: boolean;
}

/** Replaces the queries in a list of addresses by what they find now. One that fails is logged, and the others go on. */
export async function discoverAddresses(entries: readonly string[], logger: Logger): Promise<Discovered> {
  const found = await Promise.all(
    entries.map(async (entry) => (isDiscoveryQuery(entry) ? run(entry, logger) : [entry])),
  );
  return { addresses: [...new Set(found.flatMap((some) => some ?? []))], hasFailed: found.includes(undefined) };
}

async function run(entry: string, logger: Logger): Promise<readonly string[] | undefined> {
  const query = shownEntry(entry);
  try {
    const addresses = await cloud().discover(entry, process.env);
    if (addresses.length > 0) logger.debug('Discovered servers', { query, servers: addresses.join(' ') });
    else logger.warn('Discovered no address', { query });
    return addresses;
  } catch (error) {
    logger.error('Cannot discover address', { query, error: messageOf(error) });
    return undefined;
  }
}

/** A list of addresses for callers that cannot wait. Its queries run in the background, at most once in each interval. */
export class DiscoveredList {
  private known: readonly string[];
  private dueMs = 0;

  constructor(
    private readonly entries: readonly string[],
    private readonly intervalMs: number,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {
    this.known = entries.filter((entry) => !isDiscoveryQuery(entry));
    if (this.known.length < entries.length) void this.refresh();
    else this.dueMs = Infinity;
  }

  get addresses(): readonly string[] {
    if (this.ports.clock.monotonicMs() >= this.dueMs) void this.refresh();
    return this.known;
  }

  private async refresh(): Promise<void> {
    this.dueMs = Infinity;
    const { addresses, hasFailed } = await discoverAddresses(this.entries, this.ports.logger);
    // An outage of the cloud's API says nothing about the addresses that it has named before.
    this.known = hasFailed ? [...new Set([...addresses, ...this.known])] : addresses;
    this.dueMs = this.ports.clock.monotonicMs() + this.intervalMs;
  }
}
