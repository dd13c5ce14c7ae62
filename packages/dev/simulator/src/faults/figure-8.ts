import { shuffle, type Clock, type Random } from '@tribune/platform';
import type { Message } from '@tribune/raft-core';
import type { SimNetwork } from '../world/sim-network';
import type { SimServer } from '../world/sim-server';

/** Maximum time until an idle leader is isolated. Enough for its first entry, mostly too short for more. */
const LEADER_MS_MAX = 150;
/** Duration of the isolation. */
const ISOLATED_MS_MAX = 3;
const RECEIVERS_MAX = 2;

/**
 * Figure 8 of the Raft paper, repeatedly: leaders reach few servers, are isolated soon, and return when the next one
 * is, so that entries of several terms are on minorities. A leader that brings an entry of an earlier term to a
 * majority is isolated at that moment, before one of its own term follows. Whether such an entry counts as committed
 * decides the result.
 */
export class Figure8 {
  private isolated: SimServer | undefined;
  private leader: SimServer | undefined;

  constructor(
    private readonly servers: readonly SimServer[],
    private readonly network: SimNetwork,
    private readonly clock: Clock,
    private readonly random: Random,
  ) {
    for (const server of servers) server.onElected = () => this.elected(server);
    network.beforeDelivery = (message) => this.delivered(message);
  }

  private elected(leader: SimServer): void {
    if (this.network.isFaultFree) return;
    this.network.healAll();
    this.leader = leader;
    const others = this.servers.filter((server) => server !== leader && server.isOn);
    for (const unreachable of shuffle(others, this.random).slice(this.random.integer(RECEIVERS_MAX + 1)))
      this.network.cut(leader.id, unreachable.id);
    this.clock.setTimer(this.random.next() * LEADER_MS_MAX, () => this.isolate(leader));
  }

  /** Returns a callback for the time after the message was handled. */
  private delivered(message: Message): (() => void) | undefined {
    const { leader } = this;
    if (message.type !== 'appendAccepted' || !leader?.core || message.to !== leader.id) return undefined;
    const { commitIndex } = leader.core;
    return () => this.isOnMajority(leader, commitIndex) && this.isolate(leader);
  }

  /** An entry of an earlier term that was not committed before. */
  private isOnMajority({ core }: SimServer, committed: number): boolean {
    const { followers, stableIndex, term } = core!.status();
    const held = [stableIndex, ...[...followers.values()].map(({ matchIndex }) => matchIndex)].sort((a, b) => b - a);
    const index = held[Math.floor(this.servers.length / 2)]!;
    return index > committed && core!.termAt(index)! < term;
  }

  private isolate(leader: SimServer): void {
    if (this.leader !== leader || this.network.isFaultFree) return;
    this.leader = undefined;
    for (const { id } of this.servers) this.network.cut(leader.id, id);
    this.clock.setTimer(this.random.next() * ISOLATED_MS_MAX, () => this.replaceIsolated(leader));
  }

  /** The server that was isolated before returns. */
  private replaceIsolated(leader: SimServer): void {
    if (this.network.isFaultFree) return;
    if (leader.isOn) leader.crash();
    if (this.isolated && !this.isolated.isOn) void this.isolated.start();
    this.isolated = leader;
  }
}
