import { Inject, Injectable } from '@nestjs/common';
import { LEFT_TO_SERVERS, type Caller } from '@tribune/pipeline';
import type { Revisioned, Topic } from '@tribune/protocol';
import { Fence, jointPermit, type Permits } from '@tribune/replica';
import type { ReadTables, View } from '@tribune/state-store';
import { PERMITS, VIEW } from '../tokens';

const ANYBODY = { token: '', origin: { node: '', address: '' } };

/**
 * Reads rows for a handler that checks the token itself. A client agent without ACLs takes them from its bounded cache. In every other
 * case, a client agent throws {@link LEFT_TO_SERVERS}.
 */
@Injectable()
export class TopicReads {
  constructor(
    private readonly fence: Fence,
    @Inject(VIEW) private readonly view: View,
    @Inject(PERMITS) private readonly permits: Permits | null,
  ) {}

  read<T>(topics: readonly Topic[], isStale: boolean, query: (tables: ReadTables) => T): Promise<Revisioned<T>> {
    const { fence, permits } = this;
    if (!permits) return fence.read(topics, isStale, query);
    const asked = permits.areUnrestricted ? topics.map((topic) => permits.get(ANYBODY, topic, 'once')) : [];
    return Promise.resolve(jointPermit(asked)).then((permit) => {
      if (!permit) throw LEFT_TO_SERVERS;
      return fence.read([], isStale, (tables) => {
        if (!permit.isCurrent) throw LEFT_TO_SERVERS;
        return query(tables);
      });
    });
  }

  /** Returns false while this server has only its last snapshot, which is too old for the clients of other agents. */
  allowsStale({ origin }: Pick<Caller, 'origin'>): boolean {
    return this.view.isOutdatedFor?.(origin.node) !== true;
  }

  get isAtClient(): boolean {
    return Boolean(this.permits);
  }

  /** Throws on a client agent, which reaches neither peers nor other datacenters. */
  requireServer(): void {
    if (this.isAtClient) throw LEFT_TO_SERVERS;
  }
}
