import type { FenceResult, LeaderStatus, RenewalRequest, SessionRenewal } from '../api/state';
import { Coalesced } from '../client/coalesced';
import type { Connection } from './connection';
import type { ServerLink } from './server-link';
import type { Link } from './batcher';
import type { LeaderRoute } from './leader-route';
import { Quorum, type Confirmed } from './quorum';

/** A follower joins the fences of all its agents, which the leader of a larger datacenter needs. */
const AGENTS_MAX = 200;
/** Five reads count as one write when the leader's route decides whether the agent is busy. */
const READ_WEIGHT = 0.2;
/** After this time, a request goes through the agent's own server instead. */
const RESPONSE_MS = 250;
/** A quorum is formed at most this often. */
const FORM_MS = 10_000;
/** Under a steady flow of writes the agent's server is mostly behind, and its own fence is faster. */
const BEHIND = { shareMax: 0.3, weight: 0.1, pauseMs: 1_000 };

/** Lets a busy agent confirm its reads and session renewals in one round trip. Without a result, they take the usual way. */
export class QuorumRoute {
  private formed: { readonly quorum: Quorum; readonly own: Connection; isReady: boolean } | undefined;
  private readonly fences = new Coalesced(() => this.askForFence());
  private formedMs = -Infinity;
  private behindShare = 0;
  private pausedUntilMs = -Infinity;

  constructor(
    private readonly link: Link,
    private readonly route: LeaderRoute,
    private readonly status: () => Promise<LeaderStatus | undefined>,
  ) {
    route.follow(() => this.dissolve());
  }

  readFence(): Promise<FenceResult | undefined> | undefined {
    return this.isUsable(READ_WEIGHT) && this.link.clock.monotonicMs() >= this.pausedUntilMs
      ? this.fences.get()
      : undefined;
  }

  async renew(request: RenewalRequest): Promise<SessionRenewal | undefined> {
    // Otherwise the usual way counts it.
    if (!this.isUsable(this.formed?.isReady ? 1 : 0)) return undefined;
    return (await this.ask(request))?.renewal;
  }

  private isUsable(weight: number): boolean {
    const { own, clock, agentCount } = this.link;
    if ((agentCount?.() ?? 0) > AGENTS_MAX) return false;
    this.route.count(weight);
    const { leader } = this.route;
    if (this.formed && this.formed.own !== own.get()) this.dissolve();
    if (leader && !this.formed && clock.monotonicMs() - this.formedMs >= FORM_MS) void this.form(leader);
    return this.formed?.isReady === true;
  }

  private async form(leader: ServerLink): Promise<void> {
    const own = this.link.own.get();
    if (!own) return;
    const formed = (this.formed = { quorum: new Quorum(this.link, leader), own, isReady: false as boolean });
    this.formedMs = this.link.clock.monotonicMs();
    const { peers = [] } = (await this.status().catch(() => undefined)) ?? {};
    const others = peers.filter((address) => address !== own.address && address !== leader.get()?.address);
    formed.isReady = await formed.quorum.complete(() => (formed === this.formed ? this.route.connectTo(others) : []));
    if (!formed.isReady && formed === this.formed) this.dissolve();
  }

  private async askForFence(): Promise<FenceResult | undefined> {
    const confirmed = await this.ask();
    if (!confirmed) return undefined;
    this.behindShare += BEHIND.weight * (Number(confirmed.isOwnBehind) - this.behindShare);
    if (confirmed.isOwnBehind && this.behindShare > BEHIND.shareMax)
      this.pausedUntilMs = this.link.clock.monotonicMs() + BEHIND.pauseMs;
    return { kind: 'confirmed', revision: confirmed.revision };
  }

  private ask(renewal?: RenewalRequest): Promise<Confirmed | undefined> {
    const { formed } = this;
    return new Promise((resolve) => {
      if (!formed?.isReady) return resolve(undefined);
      const end = (confirmed?: Confirmed): void => {
        timer.cancel();
        if (!confirmed && formed === this.formed) this.dissolve();
        if (confirmed && this.link.ways) this.link.ways.quorum.count++;
        resolve(confirmed);
      };
      const timer = this.link.clock.setTimer(RESPONSE_MS, end);
      void formed.quorum.ask(renewal).then(end);
    });
  }

  private dissolve(): void {
    this.formed?.quorum.close();
    this.formed = undefined;
  }
}
