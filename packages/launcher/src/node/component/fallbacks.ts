import { COMPONENT_GRACE_MS } from '@tribune/model';
import type { Followed } from '@tribune/platform';
import type { NodeState } from '@tribune/protocol';

type OtherServers = Pick<NodeState, 'fallbackApis' | 'fallbackServers'>;

const NONE: OtherServers = { fallbackApis: [], fallbackServers: [] };

const hasAny = (others: OtherServers): boolean => others.fallbackApis.length + others.fallbackServers.length > 0;

/**
 * Remembers the other servers for the time when the owner is away. An owner that has just started does not know them yet, and can crash
 * again before it does. They are therefore forgotten only when it has had a leader but no other server for the whole grace period.
 */
export class Fallbacks {
  private remembered = NONE;
  private aloneMs = 0;

  constructor(private readonly state: Followed<NodeState>) {
    this.remember();
    state.follow(() => this.remember());
  }

  get others(): OtherServers {
    return this.state.current ?? this.remembered;
  }

  tick(elapsedMs: number): void {
    const { current } = this.state;
    this.aloneMs = current?.hasLeader && !hasAny(current) ? this.aloneMs + elapsedMs : 0;
    if (this.aloneMs > COMPONENT_GRACE_MS) this.remembered = NONE;
  }

  private remember(): void {
    const { last } = this.state;
    if (last && hasAny(last)) this.remembered = last;
  }
}
