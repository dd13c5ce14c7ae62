import type { Grant } from '@tribune/acl';
import type { GrantedRead, TokenGuard } from '@tribune/pipeline';
import type { Clock, Timer } from '@tribune/platform';
import { ApiError, senderOf, tokenOf, type Sender } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import { followersOf, type Followers } from './followers';
import type { WatchGroup } from './shared-watches';
import { withGrant, type GrantCollaborators } from './with-grant';

export interface StateCollaborators extends GrantCollaborators {
  readonly clock: Clock;
  /** Called before each result is made. What it throws ends `follow`. @default nothing */
  readonly admit?: () => void;
  /** Is told the time that each result has taken. @default nothing */
  readonly charge?: (client: StreamClient, accessor: string, ms: number) => void;
}

/** Who has opened a stream. */
export interface StreamClient {
  readonly token: string;
  readonly origin: Pick<Sender, 'node' | 'address'>;
}

/** Agents pass these calls on, and say for whom. */
export function clientOfCall(call: Parameters<typeof senderOf>[0] & Parameters<typeof tokenOf>[0]): StreamClient {
  const { address, relayed } = senderOf(call);
  return { token: tokenOf(call), origin: relayed ?? { node: address, address } };
}

/**
 * Makes a result and uses it. Returns what it has read. `revision` changes whenever the tables do, and `changed` are those groups of
 * the last result in which something has changed.
 */
export type Make = (
  tables: ReadTables,
  grant: Grant,
  revision: number,
  changed: readonly WatchGroup[],
) => readonly WatchGroup[];

/** A client gets a change at once. Those that follow within this time are used together. */
const PAUSE_MS = 200;
/** New clients that may wait for their first result. */
export const WAITING_MAX = 20_000;

/** The state as one token may read it, for as long as its client is connected. */
export class FollowedState {
  private readonly followers: Followers;
  private following: { readonly make: Make; readonly end: (error?: unknown) => void } | undefined;
  private guard: TokenGuard | undefined;
  private groups: readonly WatchGroup[] = [];
  private woken: WatchGroup[] = [];
  private pause: Timer | undefined;
  private madeMs = -Infinity;

  constructor(
    private readonly client: StreamClient,
    private readonly collaborators: StateCollaborators,
    private readonly signal: AbortSignal,
    /** The only partition whose rows the client reads with its token. @default any */
    private readonly partition?: string,
  ) {
    this.followers = followersOf(collaborators.view, collaborators.clock);
  }

  /** Something has changed that the result is made from. */
  readonly changed = (): void => {
    if (!this.following || !this.guard || this.pause) return;
    const { clock } = this.collaborators;
    const leftMs = this.madeMs + PAUSE_MS - clock.monotonicMs();
    if (leftMs > 0) this.pause = clock.setTimer(leftMs, this.resume);
    else this.resume();
  };

  /** Makes the result again without a pause. */
  readonly resume = (): void => {
    this.pause?.cancel();
    this.pause = undefined;
    if (this.following) this.followers.queue.add(this.run, false);
  };

  /** Ends `follow`, which rejects if there is an error. */
  readonly end = (error?: unknown): void => {
    const { following, followers } = this;
    this.following = undefined;
    this.pause?.cancel();
    this.guard?.release();
    followers.queue.remove(this.run);
    followers.watches.replace(this.wake, this.groups, []);
    followers.delete(this);
    following?.end(error);
  };

  /** Makes the result again after each change of what it was made from. Rejects when the token does not exist, or when `make` throws. */
  follow(make: Make): Promise<void> {
    const { followers, signal } = this;
    if (signal.aborted) return Promise.resolve();
    if (followers.queue.arrivalCount >= WAITING_MAX)
      return Promise.reject(
        new ApiError({ code: 'RESOURCE_EXHAUSTED' }, `${WAITING_MAX} xDS streams are waiting for their configuration`),
      );
    return new Promise((resolve, reject) => {
      this.following = { make, end: (error) => (error === undefined ? resolve() : reject(error as Error)) };
      signal.addEventListener('abort', () => this.end(), { once: true });
      followers.add(this);
      followers.queue.add(this.run, true);
    });
  }

  private readonly wake = (group: WatchGroup): void => {
    this.woken.push(group);
    this.changed();
  };

  private readonly run = (): void => {
    try {
      this.collaborators.admit?.();
      const made = withGrant(this.collaborators, this.client.token, (_grant, read) => this.make(read));
      if (made instanceof Promise) made.catch(this.end);
    } catch (error) {
      this.end(error);
    }
  };

  /** The end of the guard makes the next result due, which the pipeline then refuses or filters anew. */
  private watchToken(read: GrantedRead): void {
    if (!this.following || (this.guard?.grant === read.grant && !this.guard.hasEnded)) return;
    this.guard?.release();
    this.guard = this.collaborators.pipeline.guards.of(read);
    this.guard.watch(this.resume);
  }

  private make(read: GrantedRead): void {
    const { grant } = read;
    const { followers, woken } = this;
    this.woken = [];
    this.watchToken(read);
    const { clock, charge } = this.collaborators;
    this.madeMs = clock.monotonicMs();
    const tables = followers.catalogFor(grant.authorizer, this.partition);
    const groups = this.following?.make(tables, grant, followers.revision, woken);
    charge?.(this.client, grant.accessor, clock.monotonicMs() - this.madeMs);
    if (!groups || !this.following) return;
    if (groups === this.groups) followers.watches.add(this.wake, woken);
    else followers.watches.replace(this.wake, this.groups, groups);
    this.groups = groups;
  }
}
