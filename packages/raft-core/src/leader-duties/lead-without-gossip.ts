import { every, type Timer } from '@tribune/platform';
import type { LanMembers } from '../server/lan-members';
import type { Duty, DutyCollaborators } from './duty';
import type { VoteControl } from './maintain-peers';
import { liveHealthRecord } from './member-records';
import type { ServerHealthRecord } from './server-health';

const CHECK_MS = 1_000;
const PAUSE_MS = { min: 5_000, max: 600_000 };

/**
 * What a leader does while its members are outdated. It changes no node but its own.
 *
 * It learns of no failed node, so another server must lead once its `gossip` is missing. That one may lack its `gossip`, too.
 * Each attempt therefore chooses the next server, and doubles the pause before the following one.
 */
export class LeadWithoutGossip implements Duty {
  readonly name = 'lead-without-gossip';
  private timer: Timer | undefined;
  private attempts = 0;
  private nextMs = 0;

  constructor(
    private readonly control: VoteControl,
    private readonly members: LanMembers,
    private readonly health: ServerHealthRecord,
    private readonly collaborators: DutyCollaborators,
  ) {}

  begin(): void {
    this.timer = every(this.collaborators.clock, CHECK_MS, () => this.check());
    this.health.observe(this.control.status(), this.members.servers());
  }

  end(): void {
    this.timer?.cancel();
    this.health.clear();
  }

  private check(): void {
    this.health.observe(this.control.status(), this.members.servers());
    if (!this.members.lacksGossip) return void (this.attempts = this.nextMs = 0);
    this.reportOwnHealth();
    this.handOver();
  }

  /** The owner of this node knows without `gossip` that its checks have stopped. Only `gossip` can show that it is alive. */
  private reportOwnHealth(): void {
    const { view, propose } = this.collaborators;
    const own = this.members.serverById(this.control.status().id);
    const node = own && view.tables.nodes.get(own.name);
    if (!node) return;
    const check = liveHealthRecord(this.members.get(own.name)!);
    if (check.status === 'critical' && view.tables.checks.get(own.name, check.checkId)?.status !== check.status)
      void propose({ type: 'register', node, skipNodeUpdate: true, checks: [check] }, 'a component is missing');
  }

  private handOver(): void {
    const { clock, logger } = this.collaborators;
    const servers = this.successors();
    if (servers.length === 0 || clock.monotonicMs() < this.nextMs) return;
    const to = servers[this.attempts % servers.length]!;
    this.nextMs = clock.monotonicMs() + Math.min(PAUSE_MS.max, PAUSE_MS.min * 2 ** this.attempts++);
    logger.warn('transferring the leadership, because the gossip of this server is missing', { to });
    void this.control.transferLeadership(to);
  }

  /** Returns the other voters that respond. */
  private successors(): readonly string[] {
    const { id: own, peers } = this.control.status();
    const responds = (id: string): boolean => (this.health.of(id)?.lastContactMs ?? Infinity) < CHECK_MS;
    return peers.flatMap(({ id, suffrage }) => (id !== own && suffrage === 'voter' && responds(id) ? id : []));
  }
}
