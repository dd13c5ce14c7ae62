import { changesAccess, type AccessControl, type Grant } from '@tribune/acl';
import { STAGED_KEY } from '@tribune/model';
import { declareSize, type Clock, type Timer } from '@tribune/platform';
import { coversKey, type Delta, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

interface Wait {
  readonly grant: Grant;
  /** The prefixes of the keys that are waited for. */
  readonly keys?: readonly StoredName[] | undefined;
  outdated(hasOtherValues: boolean): void;
}

const NOTHING = (): void => undefined;
const POLL_MS = 1_000;
/** With more waits, each is polled less often. */
const WAITS_PER_POLL = declareSize({ name: 'pipeline.waitsPerPoll', default: 2_000, min: 2 });

/** Tells waits and streams at once when their token or its policies change, or the canary values of their keys. */
export class GrantedWaits {
  private readonly waits = new Set<Wait>();
  private readonly changedKeys = new Set<StoredName>();
  /** The wait that was polled last comes last. */
  private readonly polled = new Set<Wait>();
  private timer: Timer | undefined;
  private isScheduled = false;

  constructor(
    view: View,
    private readonly access: AccessControl,
    private readonly clock: Clock,
  ) {
    view.follow((_revision, deltas) => this.observe(deltas), ['entries']);
  }

  /** The returned function forgets the wait. */
  add(wait: Wait): () => void {
    if (!this.access.isEnabled && !wait.keys?.length) return NOTHING;
    this.waits.add(wait);
    return () => this.delete(wait);
  }

  /** Also notices what the view does not show: an expiry, a replaced recovery token, and any change on a client agent. */
  addPolled(wait: Wait): () => void {
    if (this.access.isEnabled) {
      this.polled.add(wait);
      this.timer ??= this.nextPoll();
    }
    return this.add(wait);
  }

  /** Tells the waits that applied changes concern. A guard calls it before an output, because that may precede the next turn. */
  notifyOutdated(): void {
    if (!this.isScheduled) return;
    this.isScheduled = false;
    const changed = [...this.changedKeys];
    this.changedKeys.clear();
    const sees = ({ keys }: Wait): boolean =>
      keys?.some((start) => changed.some((key) => coversKey(start, key))) ?? false;
    for (const wait of this.waits) {
      const hasOtherValues = sees(wait);
      if (hasOtherValues || !wait.grant.isCurrent) wait.outdated(hasOtherValues);
    }
  }

  private delete(wait: Wait): void {
    this.waits.delete(wait);
    if (!this.polled.delete(wait) || this.polled.size > 0) return;
    this.timer?.cancel();
    this.timer = undefined;
  }

  private nextPoll(): Timer {
    return this.clock.setTimer(POLL_MS, () => {
      this.timer = this.nextPoll();
      let left = WAITS_PER_POLL.limit(this.polled.size);
      for (const wait of this.polled) {
        if (left-- === 0) return;
        this.polled.delete(wait);
        this.polled.add(wait);
        if (!wait.grant.isCurrent) wait.outdated(false);
      }
    });
  }

  private observe(deltas: readonly Delta[]): void {
    if (this.waits.size === 0) return;
    let isChanged = false;
    for (const delta of deltas) {
      if (delta.table === 'entries' && delta.row.kind === STAGED_KEY) this.changedKeys.add(delta.row.name);
      else if (!changesAccess(delta)) continue;
      isChanged = true;
    }
    if (isChanged) this.schedule();
  }

  /** Later: the caller is the state machine, which is applying a batch. */
  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => this.notifyOutdated());
  }
}
