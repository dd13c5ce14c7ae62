/**
 * State shared by all roles: term, vote, log, membership, timers and outgoing messages. The files `follower`,
 * `candidate` and `leader` contain functions over it. `becomeFollower` is here, since every role can change to it.
 */
import { assert, type Random } from '@tribune/platform';
import type { Candidacy, Leadership, Role } from './role';
import type { PersistentState, RaftConfig } from './config';
import { decodeConfiguration } from './configuration-codec';
import { RaftLog } from './log';
import { beginRecovery, type LogRecovery } from './log-recovery';
import { ConfigurationHistory, isVoter, noConfiguration } from './membership';
import type { Configuration, Entry, HardState, LogIndex, Message, ServerId, SnapshotMeta, Term } from './message';
import { ElectionBackoff } from './election-backoff';
import { isOwn, type ReadContext } from './read-index';
import { ReadRequests } from './read-requests';
import type { Fact, LogLoad } from './ready';

/** A message as the roles create it; sender and term are added when it is sent. */
export type Outgoing = Message extends infer M
  ? M extends Message
    ? Omit<M, 'from' | 'term'> & { term?: Term }
    : never
  : never;

export class RaftState {
  readonly id: ServerId;
  term: Term;
  votedFor: ServerId | undefined;
  role: Role = 'follower';
  leaderId: ServerId | undefined;
  candidacy: Candidacy | undefined;
  leadership: Leadership | undefined;
  readonly log: RaftLog;
  readonly history: ConfigurationHistory;
  /** Ticks since a message of the leader, a granted vote or the start of an election. */
  electionElapsed = 0;
  electionTimeout = 0;
  /** While there is a leader, the election timeout is multiplied by at least this (R29). */
  patience = 1;
  private readonly backoff: ElectionBackoff;
  /** Ticks since a message of a leader or the start of this server, which may have confirmed a lease before (R8). */
  leaderSilentTicks = 0;
  /** A quiescence that has begun, until the clock is told (R25). */
  quiesceTicks = 0;
  /** Reads that wait for an answer of the leader (R26). */
  readonly readRequests = new ReadRequests(() => this.random.integer(2 ** 32 - 1) * 2 ** 20);
  /** The term whose leader has said that it answers them. */
  answeringTerm: Term | undefined;
  /** The term whose leader has said with its last heartbeat that it commits nothing (R32). */
  stalledTerm: Term | undefined;
  /** The last read index that a leader has sent. It is committed, but its entry may still be on its way. */
  answeredIndex: LogIndex = 0;
  /** Last known monotonic time. For leases, and to tell near followers. */
  nowMs = 0;
  /** Fast elections that remain after the leader's connection closed (R24). */
  fastElections = 0;
  /** The leader whose connection closed. During fast elections its vote counts as refused. */
  disconnectedLeader: ServerId | undefined;
  /** Set while this server may lack entries that it acknowledged: it does not vote (S3). */
  recovery: LogRecovery | undefined;
  /** Whether the disk says that the log has to be recovered. */
  private durableRecovery: boolean;
  /** The snapshot that replaces the log in the next batch. */
  pendingReset: SnapshotMeta | undefined;
  /** The snapshot that the state machine must load before anything else is applied. */
  restoring: SnapshotMeta | undefined;
  readonly facts: Fact[] = [];
  /** Can be sent at once. */
  readonly messages: Message[] = [];
  /** Sent when the next batch is durable. */
  readonly durableMessages: Message[] = [];
  /** Entries for followers that are no longer in memory. */
  readonly loads: LogLoad[] = [];
  /** Followers that need the newest snapshot. */
  readonly sendSnapshots: ServerId[] = [];
  private durableHardState: HardState;
  /** The latest term whose election a leader has asked for. */
  private transferTerm: Term | undefined;
  private readToken = 0;

  constructor(
    readonly config: RaftConfig,
    restored: PersistentState,
    private readonly random: Random,
  ) {
    this.id = config.id;
    this.backoff = new ElectionBackoff(config.electionTicks);
    this.term = restored.hardState.term;
    this.votedFor = restored.hardState.votedFor;
    this.durableHardState = restored.hardState;
    this.durableRecovery = restored.missingUpTo !== undefined;
    this.log = new RaftLog(restored, config.cacheBytesMax);
    const { snapshot } = restored;
    this.restoring = restored.isRestoring ? snapshot : undefined;
    const base = { index: snapshot?.index ?? 0, configuration: snapshot?.configuration ?? noConfiguration };
    this.history = new ConfigurationHistory(base, restored.configurations);
    if (this.durableRecovery) beginRecovery(this);
    this.resetElectionTimer();
  }

  get configuration(): Configuration {
    return this.history.latest.configuration;
  }

  get hardState(): HardState {
    return { term: this.term, votedFor: this.votedFor };
  }

  get hardStateIsDurable(): boolean {
    return this.durableHardState.term === this.term && this.durableHardState.votedFor === this.votedFor;
  }

  /**
   * Only a voter with a complete log becomes a candidate. A server whose removal may not be committed is still a voter:
   * if only this server has the entry, no other can be elected (thesis §4.2.2).
   */
  get mayCampaign(): boolean {
    const isCandidate = this.history
      .possible(this.log.commitIndex)
      .some((configuration) => isVoter(configuration, this.id));
    return isCandidate && this.recovery === undefined && this.restoring === undefined;
  }

  /** A server that may lack entries which it acknowledged does not vote. */
  get mayVote(): boolean {
    return this.recovery === undefined;
  }

  get isSoleVoter(): boolean {
    const { voters, outgoing } = this.configuration;
    return outgoing.length === 0 && voters.length === 1 && voters[0]!.id === this.id;
  }

  /** Protects a working leader: no votes for other servers (R5). */
  get hasWorkingLeader(): boolean {
    if (this.leadership) return true;
    if (this.respectsLeases && this.leaderSilentTicks < this.config.electionTicks) return true;
    return this.leaderId !== undefined && this.electionElapsed < this.electionTicks;
  }

  /** With leases, elections and votes always wait for an election timeout without a message of the leader. */
  private get respectsLeases(): boolean {
    return this.leaseMs > 0;
  }

  /** The current lower limit of the election timeout. */
  get electionTicks(): number {
    return this.config.electionTicks * this.backoff.factor + this.graceTicks;
  }

  /** A leader gets this much more time than the election timeout that was drawn (R29). */
  get graceTicks(): number {
    if (this.leaderId === undefined) return 0;
    return this.config.electionTicks * Math.max(0, this.patience - this.backoff.factor);
  }

  /** The only member. */
  get isAlone(): boolean {
    return this.isSoleVoter && this.configuration.learners.length === 0;
  }

  get leaseMs(): number {
    return this.config.leaseMs ?? 0;
  }

  readonly nextReadToken = (): number => ++this.readToken;

  get lastReadToken(): number {
    return this.readToken;
  }

  newRecoveryId(): number {
    return 1 + this.random.integer(2 ** 32 - 1);
  }

  /** Sent at once, unless term or vote are not durable yet (R1). */
  send(message: Outgoing): void {
    (this.hardStateIsDurable ? this.messages : this.durableMessages).push(this.address(message));
  }

  /** Sent when the current state is durable. */
  sendDurably(message: Outgoing): void {
    this.durableMessages.push(this.address(message));
  }

  hardStatePersisted(hardState: HardState): void {
    this.durableHardState = hardState;
  }

  /** The change of {@link recovery} for the next batch; undefined when the disk is up to date. */
  get unsavedRecovery(): boolean | undefined {
    const isRecovering = this.recovery !== undefined;
    return isRecovering === this.durableRecovery ? undefined : isRecovering;
  }

  recoveryPersisted(isRecovering: boolean): void {
    this.durableRecovery = isRecovering;
  }

  becomeFollower(term: Term, leaderId: ServerId | undefined, reason: string): void {
    assert(term >= this.term, 'the term never decreases');
    if (term > this.term) this.enterTerm();
    this.term = term;
    if (this.leadership) {
      this.facts.push({ kind: 'steppedDown', term, reason });
      this.endLeadership();
    }
    this.candidacy = undefined;
    this.setRole('follower');
    this.setLeader(leaderId);
    this.resetElectionTimer();
  }

  private enterTerm(): void {
    this.votedFor = undefined;
    this.giveUpReadRequests();
    if (!this.recovery) return;
    this.recovery.upTo = undefined;
    this.recovery.matchIndex = 0;
  }

  setRole(role: Role): void {
    if (this.role === role) return;
    this.role = role;
    this.facts.push({ kind: 'roleChanged', role, term: this.term });
  }

  setLeader(leaderId: ServerId | undefined): void {
    if (leaderId !== undefined) this.endFastElections();
    if (this.leaderId === leaderId) return;
    this.leaderId = leaderId;
    this.giveUpReadRequests();
    const isTransfer = leaderId !== undefined && this.term === this.transferTerm;
    this.facts.push({ kind: 'leaderChanged', leaderId, term: this.term, isTransfer });
  }

  giveUpReadRequests(): void {
    this.loseReads(this.readRequests.giveUp());
  }

  tickElection(): void {
    this.electionElapsed++;
    this.leaderSilentTicks++;
    if (this.leaderId !== undefined && this.backoff.tickWithLeader()) this.drawElectionTimeout();
  }

  /** Counts elections that were caused by a timeout, not by a transfer or a closed connection. */
  electionBegan(term: Term, transfer: boolean): void {
    if (transfer) this.transferTerm = term;
    if (!transfer && this.fastElections === 0) this.backoff.electionBegan();
  }

  resetElectionTimer(): void {
    this.electionElapsed = 0;
    this.drawElectionTimeout();
  }

  /** Random in [1, 2) election timeouts; immediate for the only voter. */
  private drawElectionTimeout(): void {
    const electionTicks = this.config.electionTicks * this.backoff.factor;
    this.electionTimeout =
      this.isSoleVoter && !this.respectsLeases ? 1 : electionTicks + this.random.integer(electionTicks);
  }

  /** A short random delay, so that two followers rarely start at the same time. */
  shortenElectionTimeout(): void {
    if (this.respectsLeases) return;
    this.electionElapsed = 0;
    this.electionTimeout = 1 + this.random.integer(Math.max(1, Math.ceil(this.config.electionTicks / 3)));
  }

  /** Later than servers with a shortened timeout. */
  extendElectionTimeout(): void {
    if (this.respectsLeases) return;
    const third = Math.ceil(this.config.electionTicks / 3);
    this.electionTimeout = third + this.random.integer(third);
  }

  beginFastElections(count: number, disconnectedLeader: ServerId): void {
    this.fastElections = count;
    this.disconnectedLeader = disconnectedLeader;
    this.shortenElectionTimeout();
  }

  endFastElections(): void {
    this.fastElections = 0;
    this.disconnectedLeader = undefined;
  }

  append(entry: Entry): void {
    this.log.append(entry);
    if (entry.kind === 'configuration') this.configurationAppended(entry.index, decodeConfiguration(entry.data));
  }

  truncate(index: LogIndex): void {
    this.log.truncate(index);
    if (this.history.truncate(index))
      this.facts.push({ kind: 'configurationChanged', index: this.history.latest.index });
  }

  commitTo(index: LogIndex): void {
    const before = this.log.commitIndex;
    if (!this.log.commitTo(index)) return;
    const { latest } = this.history;
    if (latest.index > before && latest.index <= index) {
      this.facts.push({
        kind: 'configurationCommitted',
        index: latest.index,
        joint: latest.configuration.outgoing.length > 0,
      });
    }
  }

  private configurationAppended(index: LogIndex, configuration: Configuration): void {
    this.history.append(index, configuration);
    this.facts.push({ kind: 'configurationChanged', index });
  }

  private endLeadership(): void {
    this.loseReads(this.leadership!.reads.pending.filter(isOwn));
    this.leadership = undefined;
  }

  private loseReads(reads: readonly ReadContext[]): void {
    if (reads.length > 0) this.facts.push({ kind: 'readsLost', reads });
  }

  private address(message: Outgoing): Message {
    // Completed in place: V8 is slow to copy objects of many shapes.
    return Object.assign(message, { from: this.id, term: message.term ?? this.term }) as Message;
  }
}
