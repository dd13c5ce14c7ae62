import { canReadCatalog, VisibleTables, type Authorizer } from '@tribune/acl';
import type { Clock } from '@tribune/platform';
import type { ReadTables, View } from '@tribune/state-store';
import { ANY_NAMESPACE } from '@tribune/tenancy';
import { SharedWatches } from './shared-watches';
import { UpdateQueue } from './update-queue';

interface VisibleCatalog {
  readonly of: ReadTables;
  readonly filtered: ReadTables;
  /** Whether the token reads all services and nodes, by partition. */
  readonly readsAll: Map<string | undefined, boolean>;
}

/** What all clients that follow one view share. It does nothing while there is none. */
export class Followers {
  readonly queue: UpdateQueue;
  readonly watches: SharedWatches;
  /** This number increases with every change of the tables. */
  revision = 0;
  private readonly all = new Set<object>();
  private readonly visible = new WeakMap<Authorizer, VisibleCatalog>();
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly view: View,
    clock: Clock,
  ) {
    this.queue = new UpdateQueue(clock);
    this.watches = new SharedWatches(view);
  }

  add(follower: object): void {
    if (this.all.add(follower).size > 1) return;
    this.revision++;
    this.unfollow = this.view.follow(() => void this.revision++, []);
  }

  delete(follower: object): void {
    if (!this.all.delete(follower) || this.all.size > 0) return;
    this.unfollow?.();
  }

  /**
   * The catalog as a token may read it. Results are kept with the returned object, so tokens with the same view of nodes and
   * services get the same one. Keys and sessions must not be read from it. A client that names its `partition`
   * reads only that one from it, so its token need not read the others to share the results.
   */
  catalogFor(authorizer: Authorizer, partition?: string): ReadTables {
    const { tables: of } = this.view;
    if (authorizer.isUnlimited) return of;
    if (this.visible.get(authorizer)?.of !== of)
      this.visible.set(authorizer, { of, filtered: new VisibleTables(of, authorizer), readsAll: new Map() });
    const { filtered, readsAll } = this.visible.get(authorizer)!;
    if (!readsAll.has(partition)) {
      const scope = partition === undefined ? undefined : { partition, namespace: ANY_NAMESPACE };
      readsAll.set(partition, canReadCatalog(authorizer, scope));
    }
    return readsAll.get(partition) ? of : filtered;
  }
}

const known = new WeakMap<View, Followers>();

export function followersOf(view: View, clock: Clock): Followers {
  if (!known.has(view)) known.set(view, new Followers(view, clock));
  return known.get(view)!;
}
