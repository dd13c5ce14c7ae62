/**
 * Whom a leader with many reads asks (R27).
 *
 * A round needs the answers of a quorum only. After each regular heartbeat one round goes to all followers, and the later ones to
 * those that answered it first. When one of them is late, all are asked.
 */
import type { ServerId } from './message';

/** Between two regular heartbeats. With fewer, the messages cost less than the timer that watches them. */
const BUSY_ROUNDS = 4;
/** A round that is open for so many ticks goes to all followers. */
export const LATE_TICKS = 2;

export class QuickestFollowers {
  /** Undefined: all are to be asked. */
  ids: ReadonlySet<ServerId> | undefined;
  /** There were many rounds before the last regular heartbeat. Such a leader does not quiesce, so its ticks go on (R25). */
  isBusy = false;
  private rounds = 0;
  /** Of the open round, if it was not sent to all. */
  private ticks: number | undefined;

  askedSome(): void {
    this.ticks = 0;
  }

  confirmed(by: ReadonlySet<ServerId>): void {
    this.rounds++;
    this.ticks = undefined;
    if (this.isBusy) this.ids ??= by;
  }

  /** True when the open round has to go to all followers. */
  tick(): boolean {
    if (this.ticks === undefined || ++this.ticks < LATE_TICKS) return false;
    this.forget();
    return true;
  }

  /** It goes to all followers, with the token of the open round. */
  regularHeartbeat(): void {
    this.isBusy = this.rounds >= BUSY_ROUNDS;
    this.rounds = 0;
    this.forget();
  }

  private forget(): void {
    this.ids = undefined;
    this.ticks = undefined;
  }
}
