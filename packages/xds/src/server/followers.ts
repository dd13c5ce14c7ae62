import { VisibleTables, type Authorizer } from '@tribune/acl';
import type { Clock, Timer } from '@tribune/platform';
import type { ReadTables, View } from '@tribune/state-store';
import { SharedWatches } from './shared-watches';
import { UpdateQueue } from './update-queue';

/** A token that was deleted, or has lost its access, is noticed after this time at the latest. */
const RECHECK_MS = 10_000;

export interface Follower {
  recheckToken(): void;
}

/** What all clients that follow one view share. It does nothing while there is none. */
export class Followers {
  readonly queue: UpdateQueue;
  readonly watches: SharedWatches;
  /** This number increases with every change of the tables. */
  revision = 0;
  private readonly all = new Set<Follower>();
  private readonly visible = new WeakMap<Authorizer, { readonly of: ReadTables; readonly tables: ReadTables }>();
  private timer: Timer | undefined;
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly view: View,
    private readonly clock: Clock,
  ) {
    this.queue = new UpdateQueue(clock);
    this.watches = new SharedWatches(view);
  }

  add(follower: Follower): void {
    if (this.all.add(follower).size > 1) return;
    this.revision++;
    this.unfollow = this.view.follow(() => void this.revision++, []);
    this.recheckLater();
  }

  delete(follower: Follower): void {
    if (!this.all.delete(follower) || this.all.size > 0) return;
    this.unfollow?.();
    this.timer?.cancel();
  }

  /**
   * The catalog as a token may read it. Results are kept with the returned object, so tokens with the same view of nodes and
   * services get the same one. Keys and sessions must not be read from it.
   */
  catalogFor(authorizer: Authorizer): ReadTables {
    const { tables: of } = this.view;
    if (authorizer.isUnlimited) return of;
    if (this.visible.get(authorizer)?.of !== of) {
      const readsAll = authorizer.allowsAll('service', 'read') && authorizer.allowsAll('node', 'read');
      this.visible.set(authorizer, { of, tables: readsAll ? of : new VisibleTables(of, authorizer) });
    }
    return this.visible.get(authorizer)!.tables;
  }

  private recheckLater(): void {
    this.timer = this.clock.setTimer(RECHECK_MS, () => {
      this.recheckLater();
      for (const follower of this.all) follower.recheckToken();
    });
  }
}

const known = new WeakMap<View, Followers>();

export function followersOf(view: View, clock: Clock): Followers {
  if (!known.has(view)) known.set(view, new Followers(view, clock));
  return known.get(view)!;
}
