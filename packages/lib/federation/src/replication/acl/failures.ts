import { messageOf, type Clock } from '@tribune/platform';

/** The loss of one of the primary's servers can fail one review. The next one asks another server. */
const FAILURES_MIN = 2;
/** With its default timing, Consul elects a leader within this time. */
const ELECTION_MS = 15_000;
/** A server was reached, but not its leader. A follower of Consul that cannot reach its leader names both ends of the connection. */
const LEADERLESS = /leader|dial tcp \S+->/;

/** Counts the reviews that have failed in a row, to tell an outage of the primary from the loss of one of its servers. */
export class Failures {
  private count = 0;
  private wasLeaderless = false;
  private readonly sinceMs: number;

  constructor(private readonly clock: Clock) {
    this.sinceMs = clock.monotonicMs();
  }

  /** Adds a failure, and returns whether the primary is away. */
  proveOutage(error: unknown): boolean {
    // Later requests wait for the new leader, and can time out.
    this.wasLeaderless ||= LEADERLESS.test(messageOf(error));
    const isElecting = this.wasLeaderless && this.clock.monotonicMs() - this.sinceMs < ELECTION_MS;
    return ++this.count >= FAILURES_MIN && !isElecting;
  }
}
