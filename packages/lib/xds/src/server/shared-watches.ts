import type { View, WatchKey } from '@tribune/state-store';

export type WatchGroup = readonly WatchKey[];

/** This is called with the group in which a key has changed. It no longer waits for that group. */
type Wake = (group: WatchGroup) => void;

interface Parked {
  readonly wakes: Set<Wake>;
  readonly unpark: () => void;
}

/** Waits for groups of watch keys. A group is parked once, however many clients wait for the same array. */
export class SharedWatches {
  private readonly parked = new Map<WatchGroup, Parked>();

  constructor(private readonly view: Pick<View, 'park'>) {}

  /** Calls `wake` when a key of `groups` changes. */
  add(wake: Wake, groups: readonly WatchGroup[]): void {
    for (const group of groups) (this.parked.get(group) ?? this.park(group)).wakes.add(wake);
  }

  /** Calls `wake` when a key of `groups` changes, and no longer for the groups that it waited for `before`. */
  replace(wake: Wake, before: readonly WatchGroup[], groups: readonly WatchGroup[]): void {
    this.add(wake, groups);
    const kept = new Set(groups);
    for (const group of before) if (!kept.has(group)) this.leave(group, wake);
  }

  private park(group: WatchGroup): Parked {
    const wakes = new Set<Wake>();
    const unpark = this.view.park(group, () => {
      this.parked.delete(group);
      for (const wake of wakes) wake(group);
    });
    const parked = { wakes, unpark };
    this.parked.set(group, parked);
    return parked;
  }

  private leave(group: WatchGroup, wake: Wake): void {
    const parked = this.parked.get(group);
    if (!parked?.wakes.delete(wake) || parked.wakes.size > 0) return;
    this.parked.delete(group);
    parked.unpark();
  }
}
