/**
 * Raft without clock, disk and network.
 *
 * Inputs (`tick`, `step`, `propose` …) change the state. `ready` returns the resulting work; `advance`, `persisted`, `loaded`,
 * `restored` and `snapshotSent` report that it is done. This file handles terms and dispatches messages; the roles are in
 * `follower`, `candidate` and `leader`.
 *
 * Ongaro, "Consensus: Bridging Theory and Practice" (2014); the rules beyond it are numbered in docs/consensus.md.
 */
import { assert, type Random } from '@tribune/platform';
import { onAppendAccepted, onAppendRejected, onHeartbeatResponse } from './acknowledgement';
import { Application } from './application';
import { onVoteResponse, startElection, startPreVote } from './candidate';
import type { PersistentState, RaftConfig } from './config';
import { encodeConfiguration } from './configuration-codec';
import { sizeOf } from './entry-cache';
import { onAppend, onHeartbeat, onInstallSnapshot } from './follower';
import { askLeader, mayAskLeader, onReadAnswer, tickReadRequests } from './follower-reads';
import { appendOwn, tickLeader } from './leader';
import { hasCommittedInTerm, type Role } from './role';
import { beginReads, holdsLease, onReadRequest } from './linearizable-reads';
import type { MembershipChange } from './membership';
import type { Configuration, Entry, LogIndex, Message, ServerId, Term } from './message';
import { Persistence } from './persistence';
import { LATE_TICKS } from './quickest-followers';
import type { ReadContext } from './read-index';
import type { LogLoad, Persist, Ready } from './ready';
import { type ChangeStart, startChange } from './reconfiguration';
import { isQuorumNear, onLoaded, replicate } from './replication';
import { isCommitting, isLeaderStalled } from './stall';
import { RaftState } from './state';
import { claimTerm, type TermClaim } from './term-claim';
import { type RaftStatus, statusOf } from './status';
import { startTransfer, type TransferStart } from './transfer';
import { answerVoteRequest, rejectVote } from './vote';

export interface NotLeader {
  readonly kind: 'notLeader';
  readonly leaderId: ServerId | undefined;
}

export type ProposeResult =
  | { readonly kind: 'accepted'; readonly firstIndex: LogIndex; readonly term: Term }
  | { readonly kind: 'refused'; readonly reason: string; readonly retryable: boolean }
  | NotLeader;

export type ReadIndexResult =
  | { readonly kind: 'confirmed'; readonly index: LogIndex }
  /** A fact `readsConfirmed` or `readsLost` will contain the context. */
  | { readonly kind: 'pending' }
  | NotLeader;

/** Fast elections after the leader's connection closed, before the normal timeout applies again. */
const FAST_ELECTIONS = 5;

export class Raft {
  private readonly state: RaftState;
  private readonly persistence: Persistence;
  private readonly application: Application;
  private currentReady: Ready | undefined;
  private compactTo: LogIndex | undefined;

  constructor(
    private readonly config: RaftConfig,
    restored: PersistentState,
    random: Random,
  ) {
    this.state = new RaftState(config, restored, random);
    this.persistence = new Persistence(this.state, config.persistBytesMax);
    this.application = new Application(this.state, config);
  }

  get role(): Role {
    return this.state.role;
  }

  /** Whether this server leads and has applied an entry of its own term. */
  get isEstablished(): boolean {
    return this.state.leadership?.isEstablished ?? false;
  }

  /** Whether this server knows a leader that commits what it is given (R32). */
  get isCommitting(): boolean {
    return isCommitting(this.state);
  }

  get isLeaderStalled(): boolean {
    return isLeaderStalled(this.state);
  }

  get term(): Term {
    return this.state.term;
  }

  get leaderId(): ServerId | undefined {
    return this.state.leaderId;
  }

  get configuration(): Configuration {
    return this.state.configuration;
  }

  /** Ticks until something is due. Those before it may come together, before the next input. */
  get ticksToSpare(): number {
    const { leadership, leaderId, electionElapsed, electionTicks, electionTimeout, graceTicks } = this.state;
    if (leadership) {
      const untilHeartbeat = this.config.heartbeatTicks - leadership.heartbeatElapsed;
      if (leadership.quickest.isBusy) return Math.min(untilHeartbeat, LATE_TICKS);
      return leadership.progress.size === 0 ? Infinity : untilHeartbeat;
    }
    if (leaderId === undefined) return 1;
    return (electionElapsed < electionTicks ? electionTicks : electionTimeout + graceTicks) - electionElapsed;
  }

  /** Ticks that are to be left out from now on (R25). Each quiescence is reported once. */
  takeQuiescence(): number {
    const { quiesceTicks } = this.state;
    this.state.quiesceTicks = 0;
    return quiesceTicks;
  }

  get appliedIndex(): LogIndex {
    return this.state.log.appliedIndex;
  }

  get commitIndex(): LogIndex {
    return this.state.log.commitIndex;
  }

  /** The state machine is loading a snapshot; until it is done, no other one is accepted. */
  get isRestoring(): boolean {
    return this.state.restoring !== undefined;
  }

  status(): RaftStatus {
    return statusOf(this.state);
  }

  /** The configuration in force at an applied index, for a snapshot at that index. */
  configurationAt(index: LogIndex): Configuration {
    return this.state.history.at(index);
  }

  termAt(index: LogIndex): Term | undefined {
    return this.state.log.termAt(index);
  }

  /** One unit of time. */
  tick(): void {
    const { state, persistence } = this;
    if (persistence.isBusy) persistence.ticks++;
    state.tickElection();
    if (state.leadership)
      return tickLeader(state, persistence.isBusy ? Math.floor(persistence.ticks / persistence.weight) : 0);
    tickReadRequests(state);
    if (state.electionElapsed < state.electionTimeout + state.graceTicks) return;
    // The only voter waits for its own disk: another election would only raise the term.
    if (state.isSoleVoter && state.role === 'candidate') return;
    if (state.mayCampaign) return startPreVote(state);
    state.setLeader(undefined);
  }

  /** Begins an election without waiting for the timeout, unless there is a leader or a real election is running. */
  campaign(): void {
    const { state } = this;
    if (state.leaderId === undefined && state.role !== 'candidate' && state.mayCampaign) startPreVote(state);
  }

  /** Monotonic time; must be set before each input. */
  timeIs(nowMs: number): void {
    this.state.nowMs = nowMs;
  }

  /** A silent leader, or a leader with silent followers, keeps its role for this many election timeouts (R29). */
  patienceIs(factor: number): void {
    this.state.patience = factor;
  }

  /** This server leads, and near followers are enough to commit (R18). */
  get isQuorumNear(): boolean {
    return isQuorumNear(this.state);
  }

  get holdsLease(): boolean {
    return holdsLease(this.state);
  }

  /** A message from a peer. */
  step(message: Message): void {
    if (message.to !== this.state.id) return;
    if (message.term > this.state.term) {
      if (this.enterTermOf(message)) this.dispatch(message);
    } else if (message.term < this.state.term) {
      this.answerLowerTerm(message);
    } else {
      this.dispatch(message);
    }
  }

  /** All or none. They are sent and persisted together with all other inputs before the next `ready`. */
  propose(commands: readonly Uint8Array[]): ProposeResult {
    const { state } = this;
    const { leadership } = state;
    if (!leadership) return { kind: 'notLeader', leaderId: state.leaderId };
    // The caller retries with the next leader, or with this one if the transfer fails.
    if (leadership.transfer) return { kind: 'notLeader', leaderId: undefined };
    if (leadership.uncommittedBytes > this.config.uncommittedBytesMax) {
      return { kind: 'refused', reason: 'too many uncommitted writes', retryable: true };
    }
    const firstIndex = state.log.lastIndex + 1;
    for (const command of commands) leadership.uncommittedBytes += sizeOf(appendOwn(state, 'command', command));
    return { kind: 'accepted', firstIndex, term: state.term };
  }

  /** A linearizable read (R7). `context` is returned in a fact unless the answer is immediate. */
  readIndex(context: ReadContext): ReadIndexResult {
    const { state } = this;
    if (!state.leadership) return { kind: 'notLeader', leaderId: state.leaderId };
    if (state.isSoleVoter && hasCommittedInTerm(state)) return { kind: 'confirmed', index: state.log.commitIndex };
    if (holdsLease(state)) return { kind: 'confirmed', index: state.log.commitIndex };
    state.leadership.reads.add(context);
    return { kind: 'pending' };
  }

  /** The same on any server: a follower asks its leader, if that one answers (R26). */
  readIndexOfLeader(context: ReadContext): ReadIndexResult {
    if (!mayAskLeader(this.state)) return this.readIndex(context);
    this.state.readRequests.add(context);
    return { kind: 'pending' };
  }

  claimTerm(): TermClaim | undefined {
    return claimTerm(this.state);
  }

  proposeConfChange(changes: readonly MembershipChange[]): ChangeStart | NotLeader {
    if (!this.state.leadership) return { kind: 'notLeader', leaderId: this.state.leaderId };
    return startChange(this.state, changes);
  }

  transferLeadership(target?: ServerId): TransferStart | NotLeader {
    if (!this.state.leadership) return { kind: 'notLeader', leaderId: this.state.leaderId };
    return startTransfer(this.state, target);
  }

  /** The first entry of a new cluster. All servers that bootstrap it must name the same members. */
  bootstrap(configuration: Configuration): 'bootstrapped' | 'logNotEmpty' {
    const { state } = this;
    if (state.log.lastIndex > 0 || state.term > 0) return 'logNotEmpty';
    state.term = 1;
    state.recovery = undefined;
    state.append({ index: 1, term: 1, kind: 'configuration', data: encodeConfiguration(configuration) });
    state.resetElectionTimer();
    return 'bootstrapped';
  }

  /** The connection with a peer closed. If it was the leader, a pre-vote soon shows whether it has failed (R24). */
  peerClosed(id: ServerId): void {
    const { state } = this;
    const follower = state.leadership?.progress.get(id);
    if (follower?.state === 'replicate') follower.becomeProbe();
    if (state.leadership || state.leaderId !== id) return;
    state.setLeader(undefined);
    state.beginFastElections(FAST_ELECTIONS, id);
  }

  /** The work to do now, or undefined. Each Ready is advanced before the next is taken. */
  ready(): Ready | undefined {
    assert(!this.currentReady, 'advance comes before the next ready');
    const { state } = this;
    if (state.leadership) beginReads(state);
    else askLeader(state);
    if (state.leadership) replicate(state);
    const persist = this.persistence.next();
    const apply = this.application.next();
    const ready: Ready = {
      facts: state.facts.splice(0),
      messages: state.messages.splice(0),
      persist,
      committed: this.persistence.nextCommitted(),
      restore: persist?.reset ? state.restoring : undefined,
      apply,
      loads: state.loads.splice(0),
      sendSnapshots: state.sendSnapshots.splice(0),
      compact: this.compactTo,
    };
    this.compactTo = undefined;
    if (isEmpty(ready)) return undefined;
    this.currentReady = ready;
    return ready;
  }

  /** Everything in `ready` was done, except that `persist` and `loads` may still be in progress. */
  advance(ready: Ready): void {
    assert(this.currentReady === ready, 'the current Ready');
    this.currentReady = undefined;
    if (ready.apply.length > 0) this.application.done(ready.apply);
  }

  /** The batch is durable on this server. */
  persisted(batch: Persist): void {
    this.persistence.done(batch);
  }

  /** The entries that `load` asked for; none when they no longer exist. */
  loaded(load: LogLoad, entries: readonly Entry[]): void {
    const { log } = this.state;
    // Some of the entries may have been replaced in memory since they were read.
    const replaced = entries.findIndex((entry) => !log.has(entry));
    const current = replaced < 0 ? entries : entries.slice(0, replaced);
    if (load.follower !== undefined) return onLoaded(this.state, load.follower, current);
    this.application.onLoaded(current);
  }

  /** The state machine has loaded the snapshot of `Ready.restore`, or the one from before the start. */
  restored(): void {
    const { state } = this;
    assert(state.restoring, 'a snapshot was being restored');
    state.log.applied(state.restoring.index);
    state.restoring = undefined;
    this.application.restored();
  }

  /** `index` undefined: the snapshot did not arrive. */
  snapshotSent(to: ServerId, index: LogIndex | undefined): void {
    this.state.leadership?.progress.get(to)?.snapshotEnded(index);
  }

  /** A durable snapshot includes the log up to `index`: compacts it. */
  compact(index: LogIndex): void {
    const { log, history } = this.state;
    const upTo = Math.min(index, log.appliedIndex, log.stableIndex);
    if (upTo <= log.base.index || this.state.restoring) return;
    log.compact(upTo);
    history.compact(upTo);
    this.compactTo = upTo;
  }

  /** False when the message is refused and the term stays. */
  private enterTermOf(message: Message): boolean {
    const { state } = this;
    if (message.type === 'voteRequest') {
      if (!message.transfer && state.hasWorkingLeader) {
        rejectVote(state, message);
        return false;
      }
      if (message.preVote) return true;
      state.electionBegan(message.term, message.transfer);
    }
    if (message.type === 'voteResponse' && message.preVote && message.granted) return true;
    const isFromLeader =
      message.type === 'append' || message.type === 'heartbeat' || message.type === 'installSnapshot';
    state.becomeFollower(message.term, isFromLeader ? message.from : undefined, 'another server is in a later term');
    return true;
  }

  /**
   * A server in an earlier term learns the current one from the answer; otherwise it could stay there forever (R4, R5).
   */
  private answerLowerTerm(message: Message): void {
    const { state } = this;
    if (message.type === 'voteRequest') {
      rejectVote(state, message);
    } else if (message.type === 'append' || message.type === 'heartbeat' || message.type === 'installSnapshot') {
      state.send({ type: 'heartbeatResponse', to: message.from, readToken: 0, recoveryId: 0 });
    } else if (message.type === 'voteResponse' && message.preVote && !message.granted) {
      // A pre-vote is refused in the voter's own term, which may be lower than this server's.
      onVoteResponse(state, message);
    }
  }

  private dispatch(message: Message): void {
    const { state } = this;
    switch (message.type) {
      case 'voteRequest':
        return answerVoteRequest(state, message);
      case 'voteResponse':
        return onVoteResponse(state, message);
      case 'append':
        return onAppend(state, message);
      case 'heartbeat':
        return onHeartbeat(state, message);
      case 'installSnapshot':
        return onInstallSnapshot(state, message);
      case 'appendAccepted':
        return onAppendAccepted(state, message);
      case 'appendRejected':
        return onAppendRejected(state, message);
      case 'heartbeatResponse':
        return onHeartbeatResponse(state, message);
      case 'readRequest':
        return onReadRequest(state, message);
      case 'readAnswer':
        return onReadAnswer(state, message);
      case 'timeoutNow':
        if (!state.leadership && state.mayCampaign) startElection(state, true);
    }
  }
}

function isEmpty(ready: Ready): boolean {
  return (
    ready.persist === undefined &&
    ready.committed === undefined &&
    ready.compact === undefined &&
    ready.facts.length +
      ready.messages.length +
      ready.apply.length +
      ready.loads.length +
      ready.sendSnapshots.length ===
      0
  );
}
