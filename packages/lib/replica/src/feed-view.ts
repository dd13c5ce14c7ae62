import type { Clock, Logger, Metrics, Random, Readiness, Startable } from '@tribune/platform';
import type { ServerLink, StateApi, Topic } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { StoredAnswersOptions } from './stored/options';
import type { StoredAnswers } from './stored/stored-answers';
import type { Permits } from './tokens/permits';
import type { TokenOptions } from './tokens/token-topics';

export interface ReplicaOptions {
  /** `all`: everything (servers and separate processes). `on-demand`: topics that are read (client agents). */
  readonly topics: 'all' | 'on-demand';
  /** An unused topic is dropped after this time. @default 60000 */
  readonly idleMs?: number;
  /** Maximum number of topics; above it the least recently used one is dropped. @default 8192 */
  readonly topicsMax?: number;
  /** Maximum time to wait for the rows of a new topic. @default 10000 */
  readonly requireTimeoutMs?: number;
  /** With `on-demand`: the view also follows the tokens of clients. @default it does not */
  readonly tokens?: TokenOptions | undefined;
  /** With `tokens`: the view stores its discovery topics for outages. @default it does not */
  readonly stored?: StoredAnswersOptions | undefined;
}

export interface ReplicaCollaborators {
  readonly state: Pick<StateApi, 'feed'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** The number of agents in the datacenter. The more there are, the more they spread their reconnections. @default 0 */
  readonly agentCount?: () => number;
  /** The link whose state follows this view's feed. @default the view has a state of its own */
  readonly link?: Pick<ServerLink, 'state' | 'ways'>;
  /** Is told each new history of the feed. */
  readonly met?: (history: string) => void;
}

/** A view that is kept current by a feed. It keeps its rows while no server can be reached. */
export interface FeedView extends View, Startable {
  /** This is false while the rows are those of a restarted server that has not caught up with a leader. */
  readonly hasCaughtUp: boolean;
  /** This is false while they can also be older than those with which that server stopped. */
  readonly isWhole: boolean;
  /** Only with the option `tokens`. */
  readonly permits?: Permits | undefined;
  /** Only with the option `stored`. */
  readonly stored?: StoredAnswers | undefined;
  /** Subscribes to these topics; undefined when their rows are here. Only {@link View.withTopics} keeps them. */
  require(topics: readonly Topic[]): Promise<void> | undefined;
  /** Ends the pause before the next attempt to open the feed. */
  retry(): void;
  readiness(): Readiness;
  /** Resolves when the first rows are available (partial views: when the feed is open). */
  whenReady(): Promise<void>;
}
