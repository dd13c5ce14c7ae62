import type { Followed } from '@tribune/platform';
import type { NodeState } from '@tribune/protocol';

type OtherServers = Pick<NodeState, 'fallbackApis' | 'fallbackServers'>;

/** An owner that has just started learns of the other servers from gossip within this time. */
export const DISCOVERY_MS = 5_000;

const NONE: OtherServers = { fallbackApis: [], fallbackServers: [] };

const hasAny = (others: OtherServers): boolean => others.fallbackApis.length + others.fallbackServers.length > 0;

/**
 * Knows the other servers, which stand in while the owner is away. An owner that has just started names none. If it crashes again
 * before it does, those that were named before still count, provided that it belongs to the same cluster.
 */
export class Fallbacks {
  private named: NodeState | undefined;
  private aloneMs = 0;

  constructor(private readonly state: Followed<NodeState>) {
    this.remember();
    state.follow(() => this.remember());
  }

  get others(): OtherServers {
    const { current, last } = this.state;
    const isSameCluster = !!last?.serverClusterId && last.serverClusterId === this.named?.serverClusterId;
    return current ?? (isSameCluster ? this.named : last) ?? NONE;
  }

  tick(elapsedMs: number): void {
    const { current } = this.state;
    this.aloneMs = current && !hasAny(current) ? this.aloneMs + elapsedMs : 0;
    if (this.aloneMs > DISCOVERY_MS) this.named = undefined;
  }

  private remember(): void {
    const { last } = this.state;
    if (last && hasAny(last)) this.named = last;
  }
}
