import type { Clock } from '@tribune/platform';
import type { LeaseKey, LeaseRenewal } from '@tribune/model';
import type {
  FeedStream,
  FenceResult,
  LeaderStatus,
  OperatorResult,
  ProposeResult,
  RaftConfigurationInfo,
  StateApi,
  TermInfo,
} from '@tribune/protocol';
import {
  differences,
  encodeCommand,
  encodeOutcome,
  StateMachine,
  type Applied,
  type Command,
  type Outcome,
  type View,
} from '@tribune/state-store';
import { ExpiryDuties } from './expiry-duties';
import { LocalFeed } from './local-feed';

const ADDRESS = '127.0.0.1:8300';
const NODE_ID = '00000000-0000-0000-0000-000000000001';
const SINGLE_SERVER: OperatorResult = { ok: false, reason: 'there is only one server' };

/**
 * The state service without consensus: one state machine in this process that applies every proposal at once. It
 * behaves like a single server that always leads, including the timers of the leader.
 */
export class LocalState implements StateApi {
  readonly machine = new StateMachine();
  private readonly duties: ExpiryDuties;
  private leads = true;
  /** Gets what each command has changed. */
  onApplied: (revision: number, applied: Applied) => void = () => undefined;

  constructor(clock: Clock) {
    // In a real log, index 1 is the leader's own entry, and clients may treat it as "no data yet".
    this.machine.skipTo(1);
    this.duties = new ExpiryDuties(this.machine.view, clock, (command) => void this.apply(command));
  }

  get view(): View {
    return this.machine.view;
  }

  /** Applies a command immediately, to set up a test. */
  apply(command: Command): Outcome {
    return this.applyEncoded(encodeCommand(command)).outcome;
  }

  /** Without a leader every write and fence answers `noLeader`, as in an election. */
  setLeading(leads: boolean): void {
    this.leads = leads;
  }

  async propose(command: Uint8Array): Promise<ProposeResult> {
    if (!this.leads) return { kind: 'noLeader' };
    const { outcome } = this.applyEncoded(command);
    return { kind: 'applied', revision: this.machine.revision, outcome: encodeOutcome(outcome) };
  }

  private applyEncoded(command: Uint8Array): Applied {
    const { tables } = this.view;
    const applied = this.machine.apply(this.machine.revision + 1, command);
    const deltas = applied.replaced
      ? [...differences(tables, this.view.tables)].filter((delta) => delta !== undefined)
      : applied.deltas;
    this.onApplied(this.machine.revision, { ...applied, deltas });
    return applied;
  }

  readFence(): FenceResult {
    return this.leads ? { kind: 'confirmed', revision: this.machine.revision } : { kind: 'noLeader' };
  }

  feed(signal: AbortSignal): FeedStream {
    return new LocalFeed(this.machine.view, signal);
  }

  status(): LeaderStatus {
    const revision = this.machine.revision;
    return {
      leaderAddress: this.leads ? ADDRESS : '',
      leaderId: this.leads ? NODE_ID : '',
      isLeader: this.leads,
      term: 1,
      commitIndex: revision,
      appliedIndex: revision,
      lastContactMs: 0,
      peers: [ADDRESS],
    };
  }

  async raftConfiguration(): Promise<RaftConfigurationInfo> {
    const server = {
      id: NODE_ID,
      node: 'local',
      address: ADDRESS,
      leader: this.leads,
      voter: true,
      protocolVersion: '3',
      health: this.leads
        ? { healthy: true, lastContactMs: 0, lastIndex: this.view.revision, lastTerm: 1, stableSinceMs: 0 }
        : undefined,
    };
    return { servers: [server], index: 1 };
  }

  async terms(): Promise<readonly TermInfo[]> {
    return [{ term: 1, leaderId: NODE_ID, leader: 'local', cause: 'elected', sinceMs: 1_000 }];
  }

  async removePeer(): Promise<OperatorResult> {
    return SINGLE_SERVER;
  }

  async transferLeadership(): Promise<OperatorResult> {
    return SINGLE_SERVER;
  }

  async renewSession(id: string): Promise<'renewed' | 'unknown' | 'noLeader'> {
    if (!this.leads) return 'noLeader';
    return this.duties.renew(id) ? 'renewed' : 'unknown';
  }

  async renewLeases(leases: readonly LeaseKey[]): Promise<readonly LeaseRenewal[] | 'noLeader'> {
    return this.leads ? leases.map((lease) => this.duties.renewLease(lease)) : 'noLeader';
  }

  async stats(): Promise<Readonly<Record<string, Readonly<Record<string, string>>>>> {
    return {
      consul: { leader: String(this.leads), leader_addr: ADDRESS, server: 'true' },
      raft: { state: this.leads ? 'Leader' : 'Follower', applied_index: String(this.machine.revision), num_peers: '0' },
      disk: { free_bytes: '5000000000', required_bytes: '300000000' },
      latency: { commit_p99_ms: '3.10', persist_p99_ms: '1.40' },
    };
  }

  /** Cancels the timers of the duties. */
  stop(): void {
    this.duties.stop();
  }
}
