import { unscoped } from '@tribune/tenancy';
import { CatalogFetch } from '../cache/catalog-fetch';
import type { CatalogReader } from '../catalog/catalog-reader';
import { directReader, type DirectCollaborators } from '../catalog/direct-reader';
import type { ResolverContext } from './context';
import type { QueryClient } from './query/client';
import type { Question } from './question';
import type { Resolution } from './resolution';
import { resolve } from './resolve';

/** After an outage, the watches of the mirror need this long to connect again. */
const CATCH_UP_MS = 5_000;
/** Any cheap read shows that there is a leader, whether or not it finds something. */
const PROBE = { node: unscoped('consul'), consistency: 'linearizable' } as const;

/**
 * `allow_stale = false` and `max_stale`. The mirror answers only while a leader has been heard within the limit. Otherwise the query
 * needs the leader, and fails without one. No answer is cached.
 */
export class StalenessLimit {
  private readonly leader: CatalogFetch<void>;
  private readonly readers = new WeakMap<QueryClient, Map<string, CatalogReader>>();
  private confirmedMs = -Infinity;
  private failedMs = -Infinity;

  constructor(private readonly collaborators: DirectCollaborators) {
    this.leader = new CatalogFetch(() => this.probe(), collaborators);
  }

  resolve(
    question: Question,
    context: ResolverContext & { readonly client: QueryClient },
    limitMs: number,
  ): Resolution {
    const ageMs = this.collaborators.clock.monotonicMs() - this.confirmedMs;
    const isCurrent = ageMs < limitMs;
    const resolution = resolve(question, this.limited(context, isCurrent));
    if (resolution.kind === 'foreign' || resolution.kind === 'failed') return resolution;
    // The next confirmation is asked for in time, so that queries need not wait for it.
    const leader = ageMs < limitMs / 2 ? undefined : this.leader.lookup('');
    if (resolution.kind === 'awaited') return resolution;
    if (isCurrent || leader?.kind === 'known') return { ...resolution, sources: undefined };
    return leader?.kind === 'awaited'
      ? leader
      : { kind: 'failed', reason: 'no leader confirms that the data is current' };
  }

  /** Nothing tells the age of another datacenter's data, so its leader is always asked. */
  private limited(context: ResolverContext & { readonly client: QueryClient }, isCurrent: boolean): ResolverContext {
    const readers = this.readers.get(context.client) ?? new Map<string, CatalogReader>();
    this.readers.set(context.client, readers);
    const direct = (mirror: CatalogReader, datacenter = ''): CatalogReader => {
      if (!readers.has(datacenter)) readers.set(datacenter, directReader(mirror, datacenter, this.collaborators));
      return readers.get(datacenter)!;
    };
    return {
      ...context,
      catalog: isCurrent ? context.catalog : direct(context.catalog),
      elsewhere(name) {
        const found = context.elsewhere(name);
        if (found.kind !== 'known' || !found.value) return found;
        const { catalog, preparedQuery, gatewayInstances } = found.value;
        return { kind: 'known', value: { catalog: direct(catalog, name), preparedQuery, gatewayInstances } };
      },
    };
  }

  private async probe(): Promise<{ readonly value: void }> {
    const { catalog, clock } = this.collaborators;
    const askedMs = clock.monotonicMs();
    try {
      await catalog.listNodes(PROBE);
    } catch (error) {
      this.failedMs = clock.monotonicMs();
      throw error;
    }
    if (askedMs > this.failedMs + CATCH_UP_MS) this.confirmedMs = askedMs;
    return { value: undefined };
  }
}
