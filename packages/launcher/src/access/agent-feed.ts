import { anySignal, type Clock, type Logger, type Timer } from '@tribune/platform';
import { ownTokenOf, type FeedStream, type StateApi } from '@tribune/protocol';
import type { AgentTokenStore } from '../composition/agent-token-store';
import { tokenFeed } from './token-feed';

/** An unknown token is tried again with backoff. In a new cluster it is often created seconds later. */
const RETRY_MS = { min: 1_000, max: 30_000 };

/**
 * The feed of a client agent for its own work: the rows that its own token may read. It begins anew when that token changes.
 * With an unknown token the agent continues as anonymous, so that services with tokens of their own are registered.
 */
export class AgentFeed implements Pick<StateApi, 'feed'> {
  private changed = new AbortController();
  private unknown: string | undefined;
  private retry: Timer | undefined;
  private refusedMs = -Infinity;
  private pauseMs = 0;

  constructor(
    private readonly state: Pick<StateApi, 'feed'>,
    private readonly tokens: AgentTokenStore,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {
    tokens.follow((name) => {
      if (name === 'agent' || name === 'default') this.beginAnew();
    });
  }

  feed(signal: AbortSignal): FeedStream {
    const token = ownTokenOf(this.tokens);
    const used = token === this.unknown ? '' : token;
    return tokenFeed(this.state, anySignal([signal, this.changed.signal]), used, (reason) => {
      if (used !== '') this.refuse(used, reason);
    });
  }

  /** Tries an unknown token again now, because a restore may have brought it back. */
  retryToken(): void {
    if (this.unknown !== undefined) this.beginAnew();
  }

  private refuse(token: string, reason: string): void {
    const { clock, logger } = this.ports;
    const isRepeated = clock.monotonicMs() - this.refusedMs < 2 * RETRY_MS.max;
    this.refusedMs = clock.monotonicMs();
    this.pauseMs = isRepeated ? Math.min(2 * this.pauseMs, RETRY_MS.max) : RETRY_MS.min;
    logger[isRepeated && this.pauseMs < RETRY_MS.max ? 'debug' : 'warn']("the agent's own token is refused", {
      reason,
    });
    this.unknown = token;
    this.retry = clock.setTimer(this.pauseMs, () => this.beginAnew());
  }

  private beginAnew(): void {
    this.retry?.cancel();
    this.unknown = undefined;
    this.changed.abort();
    this.changed = new AbortController();
  }
}
