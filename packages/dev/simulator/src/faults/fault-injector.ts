import { shuffle, type Random } from '@tribune/platform';
import type { SimNetwork } from '../world/sim-network';
import type { SimServer } from '../world/sim-server';
import type { Profile } from './profiles';

const DAMAGED_ENTRIES_MAX = 12;
const HOUR_MS = 3_600_000;

/** Injects random faults. */
export class FaultInjector {
  /** Completed membership changes. */
  changes = 0;

  constructor(
    private readonly profile: Profile,
    private readonly servers: readonly SimServer[],
    private readonly network: SimNetwork,
    private readonly random: Random,
    /** A server stopped although its disk reported no error: it found a violated invariant. */
    private readonly onUnexpectedStop: (what: string) => void,
  ) {}

  step(): void {
    const { profile } = this;
    this.lookForFailures();
    if (this.chance(profile.partition)) this.partition();
    if (this.chance(profile.heal)) this.network.healAll();
    for (const server of this.servers) {
      if (!server.isOn) this.maybeRestart(server);
      else if (server.failure) server.crash();
      else this.injectFault(server);
    }
    if (this.chance(profile.membership)) this.changeMembers();
  }

  /** Ends all faults. */
  end(): void {
    this.lookForFailures();
    this.network.isFaultFree = true;
    this.network.healAll();
    this.network.faults = { loss: 0, duplicate: 0, delayMsMax: 2 };
    for (const server of this.servers) {
      server.disk.freeBytes = Infinity;
      if (server.disk.failure || server.failure) server.crash();
      server.disk.failure = undefined;
      if (!server.isOn) void server.start();
    }
  }

  /** Ends all faults, except that a minority of the first `members` stays down. */
  endForMajority(members: number): void {
    this.end();
    const down = shuffle(this.servers.slice(0, members), this.random).slice(0, Math.floor((members - 1) / 2));
    for (const server of down) server.crash();
  }

  /** Checked before failed servers restart. */
  private lookForFailures(): void {
    for (const { id, failure, disk } of this.servers)
      if (failure && failure !== disk.failure) this.onUnexpectedStop(`${id} stopped by itself: ${failure.message}`);
  }

  private injectFault(server: SimServer): void {
    const { profile, random } = this;
    if (this.chance(profile.crash)) server.crash();
    else if (this.chance(profile.pause)) server.clock!.pause(random.next() * profile.pauseMsMax);
    else if (this.chance(profile.failingDisk)) server.disk.failure = new Error('input/output error');
    else if (this.chance(profile.fullDisk)) server.disk.freeBytes = server.disk.freeBytes === 0 ? Infinity : 0;
    else if (this.chance(profile.reset)) this.network.resetConnections(server.id);
    else if (this.chance(profile.wallClockJump)) server.clock!.jump(this.chance(0.5) ? HOUR_MS : -HOUR_MS);
    else if (this.chance(profile.transfer)) void server.node?.transferLeadership();
  }

  private maybeRestart(server: SimServer): void {
    if (!this.chance(this.profile.restart)) return;
    server.disk.failure = undefined;
    // One server at a time, as the others must still have what it lost.
    const isOnlyOne = this.servers.every((other) => other === server || other.disk.missingUpTo === 0);
    if (isOnlyOne && this.chance(this.profile.damagedLog)) server.damage(1 + this.random.integer(DAMAGED_ENTRIES_MAX));
    else if (isOnlyOne && this.chance(this.profile.lostLog)) server.loseLog();
    void server.start();
  }

  /**
   * Separates the servers into two groups, partly in one direction only. Half of the time the leader is in the
   * minority.
   */
  private partition(): void {
    this.network.healAll();
    const side = new Set(this.chance(0.5) ? this.leaderSide() : this.servers.filter(() => this.chance(0.5)));
    const share = this.chance(0.6) ? 1 : 0.8;
    for (const from of this.servers) {
      for (const to of this.servers) {
        if (side.has(from) !== side.has(to) && this.chance(share)) this.network.cut(from.id, to.id);
      }
    }
  }

  /** A leader, in larger clusters with one other server: no majority. */
  private leaderSide(): readonly SimServer[] {
    const { servers, random } = this;
    const leader = servers.find(({ core }) => core?.role === 'leader');
    if (!leader) return [];
    return servers.length > 3 ? [leader, servers[random.integer(servers.length)]!] : [leader];
  }

  private changeMembers(): void {
    const { servers, random } = this;
    const one = servers[random.integer(servers.length)]!;
    const other = servers[random.integer(servers.length)]!;
    const third = servers[random.integer(servers.length)]!;
    const server = { id: one.id, address: one.id };
    const changes = [
      [{ kind: 'addLearner', server }],
      [{ kind: 'promote', id: one.id }],
      [{ kind: 'remove', id: one.id }],
      [
        { kind: 'addVoter', server },
        { kind: 'remove', id: other.id },
      ],
      [
        { kind: 'addVoter', server },
        { kind: 'addVoter', server: { id: third.id, address: third.id } },
        { kind: 'remove', id: other.id },
      ],
      [{ kind: 'demote', id: one.id }],
      [{ kind: 'addVoter', server }],
    ] as const;
    const change = changes[random.integer(changes.length)]!;
    for (const { id, node, core } of servers) {
      if (core?.role !== 'leader') continue;
      const removal = this.chance(0.2) ? ([{ kind: 'remove', id }] as const) : change;
      void node!.changeMembership(removal).then(({ kind }) => kind === 'changed' && this.changes++);
      if (this.profile.split > 0 && this.chance(this.profile.split)) this.separate(new Set([id, one.id, third.id]));
    }
  }

  private separate(side: ReadonlySet<string>): void {
    for (const { id: from } of this.servers) {
      for (const { id: to } of this.servers) if (side.has(from) !== side.has(to)) this.network.cut(from, to);
    }
  }

  private chance(probability: number): boolean {
    return this.random.next() < probability;
  }
}
