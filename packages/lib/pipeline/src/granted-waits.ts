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

/** So many waits are told in one turn of the event loop. Each resolves its token again, and may repeat its query. */
const WAITS_PER_TURN = declareSize({ name: 'pipeline.waitsPerTurn', default: 32, min: 1 });

/** Tells waits and streams when their token or its policies change, or the canary values of their keys. It does so in steps. */
export class GrantedWaits {
  private readonly waits = new Set<Wait>();
  private readonly changedKeys = new Set<StoredName>();
  /** The wait that was polled last comes last. */
  private readonly polled = new Set<Wait>();
  /** These have yet to be told, each with whether its keys have other values. */
  private readonly due = new Map<Wait, boolean>();
  private timer: Timer | undefined;
  private hasChanges = false;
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

  /** Tells one wait now if applied changes concern it. A guard calls this before an output, because that may precede its step. */
  notifyIfOutdated(wait: Wait): void {
    this.findOutdated();
    if (this.due.size > 0) this.notify(wait);
  }

  private notify(wait: Wait): void {
    const hasOtherValues = this.due.get(wait);
    if (this.due.delete(wait)) wait.outdated(hasOtherValues!);
  }

  private findOutdated(): void {
    if (!this.hasChanges) return;
    this.hasChanges = false;
    const changed = [...this.changedKeys];
    this.changedKeys.clear();
    const sees = ({ keys }: Wait): boolean =>
      keys?.some((start) => changed.some((key) => coversKey(start, key))) ?? false;
    for (const wait of this.waits) {
      const hasOtherValues = sees(wait);
      if (hasOtherValues || !wait.grant.isCurrent) this.makeDue(wait, hasOtherValues);
    }
  }

  private makeDue(wait: Wait, hasOtherValues: boolean): void {
    if (!this.due.get(wait)) this.due.set(wait, hasOtherValues);
    this.schedule();
  }

  private delete(wait: Wait): void {
    this.waits.delete(wait);
    this.due.delete(wait);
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
        if (!wait.grant.isCurrent) this.makeDue(wait, false);
      }
    });
  }

  private observe(deltas: readonly Delta[]): void {
    if (this.waits.size === 0) return;
    for (const delta of deltas) {
      if (delta.table === 'entries' && delta.row.kind === STAGED_KEY) this.changedKeys.add(delta.row.name);
      else if (!changesAccess(delta)) continue;
      this.hasChanges = true;
    }
    if (this.hasChanges) this.schedule();
  }

  /** Later: the caller is the state machine, which is applying a batch. */
  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => this.step());
  }

  private step(): void {
    this.findOutdated();
    this.isScheduled = false;
    let left = WAITS_PER_TURN.limit(this.due.size);
    for (const wait of this.due.keys()) {
      if (left-- === 0) return this.schedule();
      this.notify(wait);
    }
  }
}
