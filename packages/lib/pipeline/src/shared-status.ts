import { systemClock, type Clock } from '@tribune/platform';
import type { LeaderStatus, StateApi } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { Freshness } from './read';

/** The feed does not name the leader. */
type Contact = Pick<LeaderStatus, 'lastContactMs'> & { readonly leaderAddress?: string };

/** A status from another process serves this long, so that stale reads do not wait for a round trip each. */
const REUSE_MS = 100;
/** If the feed reports a more recent contact than this, its server has a leader, and need not be asked. */
const IN_CONTACT_MS = 500;
/** At a client agent, the feed's report then serves for this long, with its age added, because that is the age of its rows. */
const REPORT_MS = 1_000;
/** A stale read waits this long for the status. It has its rows already, and a silent server is given up only after many seconds. */
const WAIT_MS = 1_000;
/** The age without any contact, as in Consul. It is the longest duration that Go's clients and Consul's RPC can hold. */
const NEVER_MS = 9_223_372_036_854;

/** How current the view is, as every stale read reports it. In a separate process that needs a round trip, which reads share. */
export class SharedStatus {
  private pending: Promise<Contact> | undefined;
  private limited: Promise<Contact> | undefined;
  /** When the pending request began, once it is overdue. */
  private overdueSinceMs: number | undefined;
  private received: { readonly contact: Contact; readonly untilMs: number } | undefined;

  constructor(
    private readonly state: Pick<StateApi, 'status'>,
    private readonly view: Pick<View, 'disconnectedMs' | 'lastProgress' | 'isPartial'>,
    private readonly clock: Pick<Clock, 'monotonicMs'>,
  ) {}

  /** Returns a recent status. Without one, it soon reports that no leader is known. */
  recent(): Contact | Promise<Contact> {
    const { received } = this;
    const { lastProgress: last } = this.view;
    const ageMs = last && last.lastContactMs < IN_CONTACT_MS ? this.clock.monotonicMs() - last.atMs : Infinity;
    if (ageMs < REUSE_MS) return last!;
    const isUsable = received && this.view.disconnectedMs === 0 && this.clock.monotonicMs() < received.untilMs;
    if (isUsable) return received.contact;
    if (this.view.isPartial && ageMs < REPORT_MS)
      return { lastContactMs: last!.lastContactMs + Math.ceil(ageMs / REUSE_MS) * REUSE_MS };
    const status = this.get();
    if (!(status instanceof Promise)) return status;
    return this.overdueSinceMs === undefined
      ? (this.limited ??= this.limit(status))
      : this.silence(this.overdueSinceMs);
  }

  /** Returns a status that is at most one round trip old. */
  get(): Contact | Promise<Contact> {
    const { disconnectedMs } = this.view;
    if (disconnectedMs > 0) return { leaderAddress: '', lastContactMs: disconnectedMs };
    if (this.pending) return this.pending;
    const status = this.state.status();
    if (!(status instanceof Promise)) return status;
    this.pending = status.then((contact) => this.keep(contact)).finally(() => (this.pending = undefined));
    return this.pending;
  }

  private limit(status: Promise<Contact>): Promise<Contact> {
    const sinceMs = this.clock.monotonicMs();
    return new Promise((resolve, reject) => {
      const timer = systemClock.setTimer(WAIT_MS, () => resolve(this.silence((this.overdueSinceMs = sinceMs))));
      const end = (): void => {
        timer.cancel();
        this.limited = this.overdueSinceMs = undefined;
      };
      status.then(end, end);
      status.then(resolve, reject);
    });
  }

  private silence(sinceMs: number): Contact {
    return { leaderAddress: '', lastContactMs: this.clock.monotonicMs() - sinceMs };
  }

  private keep(contact: Contact): Contact {
    this.received = { contact, untilMs: this.clock.monotonicMs() + REUSE_MS };
    return contact;
  }
}

export const freshnessOf = ({ leaderAddress, lastContactMs }: Contact): Freshness => ({
  knownLeader: leaderAddress !== '',
  lastContactMs: Math.min(Math.round(lastContactMs), NEVER_MS),
});
