import {
  CodedError,
  RecentLatency,
  type Clock,
  type Logger,
  type Metrics,
  type Random,
  type Startable,
} from '@tribune/platform';
import { membersOf, type MembershipChange } from '../core/membership';
import type { LogIndex, Message, Server, ServerId, SnapshotMeta } from '../core/message';
import { Raft } from '../core/raft';
import type { Fact } from '../core/ready';
import { noBallast, type Ballast } from '../storage/ballast';
import type { LogStore } from '../storage/log-store';
import type { SnapshotStore } from '../storage/snapshot-store';
import type { PeerTransport, SnapshotHeader } from '../transport/peer-transport';
import { EventReporter } from './event-reporter';
import { Applier } from './applier';
import { ApplyLag } from './apply-lag';
import { CommitWatch } from './commit-watch';
import { raftConfigOf } from './core-config';
import { DriveLoop, type Workers } from './drive-loop';
import { LogWork } from './log-work';
import { nodeStatus } from './node-status';
import { collectGauges, raftMetrics, type RaftMetrics } from './metrics';
import { completeOptions, type RaftNodeOptions, type SnapshotPace } from './options';
import type {
  MembershipOutcome,
  NodeEvent,
  NodeStatus,
  ProposeOutcome,
  ReadIndexOutcome,
  TransferOutcome,
  WriteLatency,
} from './outcomes';
import type { Answer, CountOutcomes } from './pending-proposals';
import type { PeerGate, SenderFacts } from './peer-gate';
import { ProposalIntake } from './proposal-intake';
import { recover, refuseInvalidTerm, type RecoveredState } from './recovery';
import { Replay } from './replay';
import { SnapshotWork } from './snapshot-work';
import { Snapshots } from './snapshots';
import { SpaceGuard } from './space-guard';
import type { StateMachine } from './state-machine';
import { TermLog, type TermRecord } from './term-log';
import { Ticker } from './ticker';
import { PendingRequests } from './pending-requests';

class NodeError extends CodedError<{ code: 'RAFT_ALREADY_BOOTSTRAPPED' }> {}

export interface RaftNodeCollaborators {
  readonly logStore: LogStore;
  readonly snapshotStore: SnapshotStore;
  readonly transport: PeerTransport;
  readonly stateMachine: StateMachine;
  /** @default every message is admitted */
  readonly gate?: PeerGate;
  /** Reserved disk space that is freed when the disk is full. @default none */
  readonly ballast?: Ballast;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics?: Metrics;
  /** The current factor of the election timeout while there is a leader (R29). @default 1 */
  readonly patience?: () => number;
  /** Runs a function in the next turn of the event loop, after pending I/O. @default setImmediate */
  readonly nextTurn?: (run: () => void) => void;
}

/** The rest of the program is loaded after the start of this node, and blocks the event loop. Milliseconds. */
const LOADING_MS = 10_000;
const NOT_LEADER = { kind: 'notLeader' } as const;

/**
 * One Raft server: accepts requests and connects the parts. Requests are inputs of the core through the {@link DriveLoop};
 * workers do what the core asks for, and their results are inputs again.
 */
export class RaftNode implements Startable {
  private readonly options: RaftNodeOptions;
  private readonly logger: Logger;
  private readonly metrics: RaftMetrics;
  private readonly waiting: PendingRequests;
  private readonly snapshots: Snapshots;
  private readonly ticker: Ticker;
  private readonly spaceGuard: SpaceGuard;
  private readonly reporter: EventReporter;
  private readonly loop: DriveLoop;
  private readonly intake: ProposalIntake;
  private readonly snapshotWork: SnapshotWork;
  private readonly termLog: TermLog;
  private readonly commits: RecentLatency;
  private readonly persists: RecentLatency;
  private readonly lag = new ApplyLag();
  private readonly commitWatch: CommitWatch;
  private readonly replay = new Replay();
  private startedMs = Infinity;
  private leaderHeardMs = -Infinity;

  constructor(
    options: Partial<RaftNodeOptions> & Pick<RaftNodeOptions, 'id' | 'address'>,
    private readonly collaborators: RaftNodeCollaborators,
  ) {
    const { clock, logStore, transport, stateMachine, snapshotStore, nextTurn = setImmediate } = collaborators;
    this.options = completeOptions(options);
    const { id, tickMs, electionTicks, multiplier, freeBytesMin } = this.options;
    const logger = (this.logger = collaborators.logger.child('raft'));
    const metrics = (this.metrics = raftMetrics(collaborators.metrics));
    const reporter = (this.reporter = new EventReporter(logger, metrics));
    this.commitWatch = new CommitWatch(clock);
    this.commits = new RecentLatency(metrics.commitSeconds, clock);
    this.persists = new RecentLatency(metrics.persistSeconds, clock);
    const termLog = (this.termLog = new TermLog(id, clock));
    reporter.on((event) => termLog.observe(event));
    reporter.on((event) => event.kind === 'snapshotInstalled' && this.replay.applied(event.index));
    const applied = metrics.proposals.of({ outcome: 'applied' });
    const count: CountOutcomes = (outcome, count) =>
      void ((outcome === 'applied' ? applied : metrics.proposals.of({ outcome })).count += count);
    this.waiting = new PendingRequests(clock, 2 * tickMs * electionTicks * multiplier, count);
    this.loop = new DriveLoop({ clock, logger, nextTurn });
    this.snapshots = new Snapshots(this.options, { clock, snapshotStore, stateMachine, transport, logger });
    this.intake = new ProposalIntake(this.options, {
      loop: this.loop,
      proposals: this.waiting.proposals,
      clock,
      diskIsNearlyFull: () => this.spaceGuard.isNearlyFull,
      logFill: () => (this.raft?.role === 'leader' ? this.snapshots.logFill : 0),
      count,
    });
    const parts = { loop: this.loop, snapshots: this.snapshots, reporter, metrics };
    this.snapshotWork = new SnapshotWork(
      { id, retryMs: tickMs * electionTicks },
      { ...parts, snapshotStore, stateMachine, clock, logger },
    );
    this.ticker = new Ticker(
      tickMs,
      clock,
      nextTurn,
      (stalledMs) => this.tick(stalledMs),
      () => this.raft?.ticksToSpare ?? 1,
      () => this.isLeader,
    );
    this.spaceGuard = new SpaceGuard(
      { freeBytesMin },
      {
        clock,
        freeBytes: () => logStore.freeBytes(),
        diskBytes: logStore.diskBytes?.bind(logStore),
        snapshotBytes: () => this.snapshots.bytes,
        ballast: collaborators.ballast ?? noBallast,
        onNearlyFull: (freeBytes) => this.diskNearlyFull(freeBytes),
        onReleased: (freeBytes) =>
          this.logger.error('disk full: deleted the ballast file to free space', { freeBytes }),
      },
    );
    collectGauges(metrics, this.loop, this.spaceGuard);
  }

  /** Opens and verifies the log, and answers its peers while it restores the newest snapshot and applies the committed entries. Throws if the data is unusable. */
  async start(): Promise<void> {
    if (this.loop.isRunning) return;
    const { clock } = this.collaborators;
    await this.spaceGuard.start();
    const startedMs = clock.monotonicMs();
    const state = await this.recover();
    const replayed = this.replay.begin(state);
    await this.join(state);
    try {
      await this.snapshotWork.restoreOwn();
      await replayed;
    } catch (error) {
      await this.stop();
      throw error;
    }
    this.startedMs = clock.monotonicMs();
    this.metrics.recoverySeconds.set((this.startedMs - startedMs) / 1000);
  }

  private async join(state: RecoveredState): Promise<void> {
    const { transport, random } = this.collaborators;
    const raft = new Raft(raftConfigOf(this.options), { ...state, isRestoring: true }, random);
    this.loop.begin(raft, this.workers());
    transport.attach({
      message: (message, sender = {}) => this.receive(message, sender),
      peerClosed: (id) => this.ticker.inTime(() => this.input((raft) => raft.peerClosed(id))),
      snapshotProgress: (header) => this.snapshots.intake.progress(header),
      snapshot: (header, chunks) => this.receiveSnapshot(header, chunks),
    });
    await transport.start();
    this.connectPeers();
    this.ticker.start();
    this.loop.wake();
    this.commits.start();
    this.persists.start();
    this.metrics.roles.inc({ role: 'follower' });
    this.logger.info('entering follower state', {
      term: raft.term,
      lastIndex: state.lastIndex,
      snapshotIndex: state.snapshot?.index,
    });
  }

  /** When snapshots are taken, and how much of the log stays behind them. */
  reload(pace: Partial<SnapshotPace>): void {
    this.snapshots.reload(pace);
  }

  /** Resolves when all work has ended and the log is closed. Pending proposals get the outcome `unknown`. */
  async stop(): Promise<void> {
    if (!this.raft) return;
    this.halt('the server is stopping');
    await this.spaceGuard.stop();
    await this.snapshots.stop();
    await this.loop.end();
    await this.collaborators.transport.stop();
    await this.collaborators.logStore.close();
  }

  /** Only on the leader. Resolves once the command is applied here. */
  propose(command: Uint8Array): Promise<ProposeOutcome> {
    return new Promise((resolve) => this.proposeWithCallback(command, resolve));
  }

  /** The same with a callback, for callers that have their own promise. It is called once, possibly before this returns. */
  proposeWithCallback(command: Uint8Array, answer: Answer): void {
    this.endQuiescence();
    this.intake.propose(command, answer);
  }

  /** Returns a promise if a command of this size should wait before it is proposed, and leave the rest of the log to small ones. */
  roomFor(bytes: number): Promise<unknown> | undefined {
    return this.intake.roomFor(bytes);
  }

  /** A linearizable read index (R7), only on the leader. Synchronous when this server is the only voter. */
  readIndex(): ReadIndexOutcome | Promise<ReadIndexOutcome> {
    return this.raft?.role === 'leader' ? this.readIndexOfLeader() : { kind: 'notLeader', leaderId: this.leaderId };
  }

  /** The same on any server (R26). `notLeader`: the leader has to be asked in another way. */
  readIndexOfLeader(): ReadIndexOutcome | Promise<ReadIndexOutcome> {
    const { loop } = this;
    const { reads } = this.waiting;
    if (!loop.isRunning) return NOT_LEADER;
    const shared = reads.ofThisTurn;
    if (shared) return shared;
    loop.core.timeIs(this.collaborators.clock.monotonicMs());
    const context = reads.nextContext();
    const result = loop.ask((raft) => raft.readIndexOfLeader(context)) ?? NOT_LEADER;
    if (result.kind !== 'pending') return result;
    this.endQuiescence();
    loop.wake();
    return reads.wait(context);
  }

  claimTerm(): ReturnType<Raft['claimTerm']> {
    return this.loop.isRunning ? this.loop.core.claimTerm() : undefined;
  }

  /** False before the start and after the stop; then there is no status. */
  get isStarted(): boolean {
    return this.raft !== undefined;
  }

  get isLeader(): boolean {
    return this.loop.isRunning && this.loop.core.role === 'leader';
  }

  /** Whether this server leads and has applied everything that was committed before its term. */
  get isEstablished(): boolean {
    return this.loop.isRunning && this.loop.core.isEstablished;
  }

  /** False if this server may have had a newer state before its start than its disk could give it again. */
  get hasFormerState(): boolean {
    return this.replay.isComplete;
  }

  /** Cheaper than {@link status}. */
  get leaderId(): ServerId | undefined {
    return this.raft?.leaderId;
  }

  status(): NodeStatus {
    const nowMs = this.collaborators.clock.monotonicMs();
    const { availableBytes: freeBytes, requiredBytes } = this.spaceGuard;
    const core = this.loop.core.status();
    const isLeader = core.role === 'leader';
    return nodeStatus(core, {
      snapshot: this.snapshots.latest,
      failure: this.loop.failure,
      sinceLeaderMs: isLeader ? 0 : nowMs - this.leaderHeardMs,
      lagMs: isLeader ? 0 : this.lag.ms(core.appliedIndex, nowMs),
      stalledMs: this.commitWatch.observe(this.loop.core),
      tickMs: this.options.tickMs,
      disk: { freeBytes, requiredBytes },
    });
  }

  latency(): WriteLatency {
    return { commitSeconds: this.commits.quantile(0.99), persistSeconds: this.persists.quantile(0.99) };
  }

  /** Since the start of this server, oldest first. */
  terms(): readonly TermRecord[] {
    return this.termLog.all();
  }

  /** Writes the first configuration of a new cluster. Throws RAFT_ALREADY_BOOTSTRAPPED if there is a log. */
  async bootstrap(servers: readonly Server[]): Promise<void> {
    const voters = servers.map(({ id, address }) => ({ id, address })).sort((a, b) => (a.id < b.id ? -1 : 1));
    if (this.loop.core.bootstrap({ voters, outgoing: [], learners: [] }) === 'logNotEmpty') {
      throw new NodeError({ code: 'RAFT_ALREADY_BOOTSTRAPPED' }, 'this server already has a log');
    }
    this.loop.wake();
  }

  /** For a group that has just begun, whose servers know which of them is to lead. */
  campaign(): void {
    this.input((raft) => raft.campaign());
  }

  /** All changes as one atomic step. Resolves when the final configuration is committed. */
  async changeMembership(changes: readonly MembershipChange[]): Promise<MembershipOutcome> {
    const { loop } = this;
    const start = loop.ask((raft) => raft.proposeConfChange(changes)) ?? NOT_LEADER;
    if (start.kind !== 'accepted') return start;
    loop.wake();
    return this.waiting.requests.change(start.index);
  }

  /** To `target`, or to the most up-to-date voter. */
  async transferLeadership(target?: ServerId): Promise<TransferOutcome> {
    const { loop } = this;
    const start = loop.ask((raft) => raft.transferLeadership(target)) ?? NOT_LEADER;
    if (start.kind !== 'started') return start;
    loop.wake();
    return this.waiting.requests.transfer(start.target);
  }

  /** Calls `listener` for each event until the returned function is called. */
  on(listener: (event: NodeEvent) => void): () => void {
    return this.reporter.on(listener);
  }

  /** Undefined before the start and after the stop. */
  private get raft(): Raft | undefined {
    return this.loop.raft;
  }

  private async recover(): Promise<RecoveredState> {
    try {
      const state = await recover(this.options.id, { ...this.collaborators, logger: this.logger });
      refuseInvalidTerm(state);
      return state;
    } catch (error) {
      await this.spaceGuard.stop();
      await this.collaborators.logStore.close();
      throw error;
    }
  }

  /** The functions that do what the core asks for. */
  private workers(): Workers {
    const { logStore, transport, clock, stateMachine } = this.collaborators;
    const { loop, metrics, waiting, intake, snapshots, snapshotWork } = this;
    const { proposals, reads } = waiting;
    const restore = (meta: SnapshotMeta): Promise<void> => snapshotWork.restore(meta);
    const cleared = (upTo: LogIndex): void => {
      snapshots.cleared(upTo);
      intake.release();
      // The next snapshot may be due already, and while proposals wait nothing else would trigger it.
      const more = snapshotWork.takeIfDue();
      if (more) loop.track(more);
    };
    const log = new LogWork({ loop, logStore, transport, clock, metrics, restore, cleared });
    const applier = new Applier({ stateMachine, clock, proposals, volume: snapshots.volume, metrics });
    return {
      inputsEnd: () => {
        reads.endTurn();
        intake.endTurn();
      },
      report: (fact) => this.report(fact),
      send: (message) => transport.send(message),
      persist: (batch, meta) => log.persist(batch, meta),
      noteCommit: (position) => logStore.noteCommit(position),
      apply: (entries) => applier.apply(entries),
      load: (load) => log.load(load),
      sendSnapshot: (to) => snapshotWork.send(to),
      compact: (upTo) => log.compact(upTo),
      applied: () => {
        intake.applied(loop.core.appliedIndex);
        this.replay.applied(loop.core.appliedIndex);
        return snapshotWork.takeIfDue();
      },
      failed: (error) => this.failed(error),
    };
  }

  /** The gate is asked before the first chunk, because the next start would load a snapshot that has reached the disk. */
  private async receiveSnapshot(header: SnapshotHeader, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const { from, term } = header;
    if (
      this.raft &&
      this.collaborators.gate?.admits({ type: 'installSnapshot', from, term }, header, this.raft) === false
    )
      throw new Error(`${from} is not known to be of this cluster`);
    this.receive(await this.snapshotWork.receive(header, chunks), header);
  }

  private receive(message: Message, sender: SenderFacts): void {
    this.ticker.inTime(() =>
      this.input((raft) => {
        if (this.collaborators.gate?.admits(message, sender, raft) === false) return;
        raft.step(message);
        // A leader that steps down was current until its last follower answered.
        const confirmsOffice = message.type === 'heartbeatResponse' && raft.leaderId === this.options.id;
        if (message.from !== raft.leaderId && !confirmsOffice) return;
        this.leaderHeardMs = this.collaborators.clock.monotonicMs();
        if (message.type === 'heartbeat') this.lag.heard(message, raft.appliedIndex, this.leaderHeardMs);
      }),
    );
  }

  private tick(stalledMs: number): void {
    if (stalledMs > 0 && this.collaborators.clock.monotonicMs() - this.startedMs > LOADING_MS) {
      this.metrics.stalls.inc();
      this.logger.warn('event loop was blocked', { stalledMs: Math.round(stalledMs) });
    }
    this.raft?.patienceIs(this.collaborators.patience?.() ?? 1);
    this.input((raft) => raft.tick());
    if (this.raft) this.commitWatch.observe(this.raft);
  }

  /** An input that can begin or end quiescence (R25). Without a leader every tick counts. */
  private input(give: (raft: Raft) => void): void {
    const { loop, ticker } = this;
    if (!loop.isRunning) return;
    loop.input(give);
    ticker.quiesce(loop.core.takeQuiescence());
    if (loop.core.leaderId === undefined) ticker.resume();
  }

  /** A leader with work notices lost messages at the usual time. A follower must quiesce for as long as its leader may. */
  private endQuiescence(): void {
    if (this.isLeader) this.ticker.endQuiescence();
  }

  /** Log and events first, then the requests that depend on them. */
  private report(fact: Fact): void {
    this.reporter.report(fact);
    this.waiting.settle(fact, this.loop.core.leaderId);
    // The new leader handles the proposals that waited here.
    if (fact.kind === 'steppedDown') this.intake.end();
    if (fact.kind === 'configurationChanged') this.connectPeers();
    if (fact.kind === 'followerUnreached') this.collaborators.transport.reconnect?.(fact.id);
  }

  private connectPeers(): void {
    const { configuration, followers } = this.loop.core.status();
    const ids = membersOf(configuration).map((server) => server.id);
    // A leader still sends the entry that removed a server to that server.
    this.collaborators.transport.setPeers([...new Set([...ids, ...followers.keys()])]);
  }

  private diskNearlyFull(freeBytes: number): void {
    this.logger.error('disk nearly full: refusing writes', { freeBytes });
    void this.transferLeadership();
  }

  private failed(error: Error): void {
    this.halt('this server failed');
    void this.collaborators.transport.stop();
    this.reporter.emit({ kind: 'failed', error });
  }

  private halt(reason: string): void {
    if (!this.loop.halt()) return;
    this.ticker.stop();
    this.commits.stop();
    this.persists.stop();
    void this.spaceGuard.stop();
    this.intake.end();
    this.waiting.abandon(reason);
    this.replay.end();
  }
}
