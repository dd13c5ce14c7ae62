import { silentLogger } from '@tribune/platform';
import { SERF_HEALTH_CHECK_ID, type Member, type Session } from '@tribune/model';
import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { aCheck } from '@tribune/state-store/testing';
import { decodedNames } from '@tribune/tenancy';
import { SimClock } from '@tribune/testkit';
import type { DutyCollaborators, DutyProposal } from '../leader-duties/duty';
import { LanMembers } from '../server/lan-members';
import { fakeMembership, FakePool } from './fake-membership';

/**
 * The environment of a leader duty: a state machine that applies commands at once, a clock that the test advances, and
 * a member pool.
 */
export class DutyWorld {
  readonly clock = new SimClock();
  readonly machine = new StateMachine();
  readonly pool = new FakePool();
  readonly proposed: Command[] = [];
  /** The reason of the last proposal, for the history. */
  lastReason: string | undefined;
  /** While set, proposals fail with this reason. */
  failing = '';
  /** Proposals wait for this promise. */
  gate: Promise<void> = Promise.resolve();
  readonly members = new LanMembers('dc1', {
    membership: fakeMembership(this.pool, 'leader'),
    clock: this.clock,
    logger: silentLogger,
  });
  readonly collaborators: DutyCollaborators = {
    view: this.machine.view,
    clock: this.clock,
    logger: silentLogger,
    propose: (command, reason) => this.propose(command, reason),
  };

  apply(command: Command): void {
    this.machine.apply(this.machine.revision + 1, encodeCommand(command));
  }

  /** Commands of one type, in the order of their proposals. */
  proposals<T extends Command['type']>(type: T): Extract<Command, { type: T }>[] {
    return this.proposed.filter((command): command is Extract<Command, { type: T }> => command.type === type);
  }

  async join(...members: Member[]): Promise<void> {
    for (const each of members) this.pool.set(each);
    await this.members.start();
    await this.settle();
  }

  settle(ms = 0): Promise<void> {
    return this.clock.elapse(ms);
  }

  private async propose(command: Command, reason?: string): Promise<DutyProposal> {
    this.proposed.push(command);
    this.lastReason = reason;
    await this.gate;
    if (this.failing !== '') return { kind: 'failed', reason: this.failing };
    this.apply(command);
    return { kind: 'applied' };
  }
}

export function nodeCommand(node: string): Command {
  const row = { id: '', node, address: '10.0.0.1', datacenter: 'dc1', taggedAddresses: null, meta: null };
  return { type: 'register', node: decodedNames(row), skipNodeUpdate: false, checks: [] };
}

export function sessionCommand(id: string, given: Partial<Session> = {}): Command {
  const session = { id, name: '', node: 'n', lockDelayNs: 0, behavior: 'release' as const, ttl: '' };
  return {
    type: 'session-create',
    session: decodedNames({ ...session, nodeChecks: [], serviceChecks: null, ...given }),
  };
}

/** Registers this many nodes that have an agent. */
export function addAgents(world: DutyWorld, count: number): void {
  for (let place = 0; place < count; place++) {
    const node = `agent-${place}`;
    const checks = [aCheck({ node, checkId: SERF_HEALTH_CHECK_ID })];
    world.apply({ ...nodeCommand(node), checks } as Command);
  }
}
