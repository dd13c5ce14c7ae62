import { every, type Timer } from '@tribune/platform';
import type { LanMembers } from '../server/lan-members';
import type { Duty, DutyCollaborators } from './duty';
import type { VoteControl } from './maintain-peers';
import type { ServerHealthRecord } from './server-health';

const CHECK_MS = 1_000;
const PAUSE_MS = { min: 5_000, max: 600_000 };

/**
 * A leader whose `gossip` is missing learns of no failed node, so another server must lead. That one may lack its `gossip`, too.
 * Each attempt therefore chooses the next server, and doubles the pause before the following one.
 */
export class HandOverWithoutGossip implements Duty {
  readonly name = 'hand-over-without-gossip';
  private timer: Timer | undefined;
  private attempts = 0;
  private nextMs = 0;

  constructor(
    private readonly control: VoteControl,
    private readonly members: Pick<LanMembers, 'lacksGossip'>,
    private readonly health: Pick<ServerHealthRecord, 'of'>,
    private readonly collaborators: Pick<DutyCollaborators, 'clock' | 'logger'>,
  ) {}

  begin(): void {
    this.timer = every(this.collaborators.clock, CHECK_MS, () => this.check());
  }

  end(): void {
    this.timer?.cancel();
  }

  private check(): void {
    const { clock, logger } = this.collaborators;
    if (!this.members.lacksGossip) return void (this.attempts = this.nextMs = 0);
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
