import {
  convertSnapshot,
  isNewer,
  peersFrom,
  type FollowerStore,
  type Handover,
  type LogEntry,
  type Position,
  type Publish,
  type RaftPeer,
} from '@tribune/consul-data/follower';
import type { Clock } from '@tribune/platform';
import type { Fields, Message, Sender } from './messages';

/** A leader that was heard within this time is alive. Consul's leader sends every 50 to 100 ms. */
export const LEADER_SILENCE_MS = 400;

export interface VoterCollaborators {
  readonly self: Sender;
  readonly store: FollowerStore;
  readonly clock: Clock;
  /** More of the log is committed. */
  readonly committed: () => void;
  /** Keeps Consul from starting with the log that this server had before, which lacks what it has promised since. */
  readonly fence: () => Promise<void>;
}

/**
 * The part of a Raft server that answers: it stores the log of Consul's leader, votes, and accepts a handover.
 *
 * A handover counts as one more entry at the end of the log, in the term in which it was accepted. Consul's servers never get that
 * entry. So when a majority has it, Raft's rule for votes keeps all of them from being elected for ever.
 */
export class Voter {
  commitIndex = 0;
  /** What the leader has said to be committed, which can be more than this server has. Infinity before it has said so. */
  leaderCommitIndex = Infinity;
  /** When a server of Consul was last denied a vote because its log is older. */
  outdatedCandidateMs = -Infinity;
  private leader = { address: '', term: 0 };
  /** The term that is being written to disk. */
  private entering = 0;
  private heardMs = -Infinity;
  private queue: Promise<unknown> = Promise.resolve();
  private isClosed = false;

  constructor(private readonly collaborators: VoterCollaborators) {}

  get term(): number {
    return this.collaborators.store.vote.term;
  }

  get votedFor(): string {
    return this.collaborators.store.vote.votedFor;
  }

  /** The time since Consul's leader was heard; Infinity if it never was. */
  get silenceMs(): number {
    return this.collaborators.clock.monotonicMs() - this.heardMs;
  }

  /** The address of Consul's leader while it is heard. */
  get leaderAddress(): string | undefined {
    const isInOffice = this.leader.term >= this.entering && !this.isClosed;
    return isInOffice && this.silenceMs < LEADER_SILENCE_MS ? this.leader.address : undefined;
  }

  /** The end of the log for elections. */
  get last(): Position {
    const { handover, last } = this.collaborators.store;
    return handover ? { index: handover.index + 1, term: handover.acceptedIn } : last;
  }

  get peers(): readonly RaftPeer[] {
    const { store } = this.collaborators;
    return store.handover?.peers ?? store.peersAt();
  }

  /** Runs changes of the store one after the other. */
  inTurn<Result>(change: () => Promise<Result>): Promise<Result> {
    const result = this.queue.then(() => {
      if (this.isClosed) throw new Error('this server no longer follows Consul');
      return change();
    });
    this.queue = result.catch(() => undefined);
    return result;
  }

  /** Resolves when the last change is complete. From then on, all requests are refused. */
  async close(): Promise<void> {
    this.isClosed = true;
    await this.queue;
  }

  async append(request: Message): Promise<Fields> {
    const { entries, previous } = request;
    const isHeartbeat = entries.length === 0 && previous.index === 0;
    // Tribune's servers send these only to Consul's, one of which has had this address.
    if (request.isFromTribune) throw new Error('this is no server of Consul');
    // A heartbeat does not wait for the disk.
    if (isHeartbeat && request.term === this.term && !this.isClosed) return this.heard(request, true);
    return this.inTurn(async () => {
      if (!(await this.acceptsTerm(request.term))) return this.appended(false);
      if (isHeartbeat) return this.heard(request, true);
      if (!this.contains(previous)) return this.heard(request, false);
      await this.store(entries);
      this.commit(request.number('LeaderCommitIndex'), previous.index + entries.length);
      return this.heard(request, true);
    });
  }

  async installSnapshot(request: Message, body: AsyncIterable<Buffer>): Promise<Fields> {
    const { store } = this.collaborators;
    if (request.term < this.term) return this.appended(false);
    const { chunks, ...rest } = await convertSnapshot(body);
    const base = { ...request.last, peers: peersFrom(request.bytes('Configuration')), ...rest };
    const publish = await store.stageSnapshot(base, chunks);
    return this.inTurn(async () => {
      if (!(await this.acceptsTerm(request.term))) return this.appended(false);
      if (store.handover) await store.dropHandover();
      await publish();
      this.commitIndex = Math.max(this.commitIndex, base.index);
      this.collaborators.committed();
      return this.heard(request, true);
    });
  }

  /** A pre-vote changes nothing. Its response repeats the term of the request, unless this server knows a later one. */
  preVote(request: Message): Fields {
    const Granted = !this.protectsLeader(request) && request.term >= this.term && this.isElectable(request);
    return { Term: Math.max(request.term, this.term), Granted };
  }

  vote(request: Message): Promise<Fields> {
    const { store } = this.collaborators;
    return this.inTurn(async () => {
      const { term, senderAddress } = request;
      if (this.protectsLeader(request) || term < this.term) return { Term: this.term, Granted: false };
      const promised = term === this.term ? store.vote.votedFor : '';
      const Granted = (promised === '' || promised === senderAddress) && this.isElectable(request);
      if (term > this.term || Granted) await this.enter(term, Granted ? senderAddress : promised);
      return { Term: term, Granted };
    });
  }

  /** Begins the next term with the vote of this server for itself. From then on, the former leader gets no more acknowledgements. */
  campaign(): Promise<number> {
    return this.inTurn(async () => {
      await this.enter(this.term + 1, this.collaborators.self.address);
      return this.term;
    });
  }

  /** Stores a handover that was staged, unless a later term has begun. */
  acceptHandover({ acceptedIn }: Handover, publish: Publish): Promise<boolean> {
    return this.inTurn(async () => {
      if (!(await this.acceptsTerm(acceptedIn))) return false;
      await this.collaborators.fence();
      await publish();
      return true;
    });
  }

  /** Enters a later term. False for an earlier one. */
  async acceptsTerm(term: number): Promise<boolean> {
    if (term > this.term) await this.enter(term, '');
    return term === this.term;
  }

  private async enter(term: number, votedFor: string): Promise<void> {
    this.entering = term;
    await this.collaborators.store.saveVote({ term, votedFor });
  }

  private protectsLeader(request: Message): boolean {
    const { leaderAddress } = this;
    return (
      leaderAddress !== undefined && leaderAddress !== request.senderAddress && !request.flag('LeadershipTransfer')
    );
  }

  /** A server without a log may have lost one, so it does not vote. */
  private isElectable(request: Message): boolean {
    if (this.isClosed || this.last.index === 0) return false;
    if (!isNewer(this.last, request.last)) return true;
    if (!request.isFromTribune) this.outdatedCandidateMs = this.collaborators.clock.monotonicMs();
    return false;
  }

  /** Entries before the snapshot are committed, so every leader has the same ones. */
  private contains({ index, term }: Position): boolean {
    const { store } = this.collaborators;
    return index < store.base.index || store.termAt(index) === term;
  }

  private async store(entries: readonly LogEntry[]): Promise<void> {
    const { store } = this.collaborators;
    // A server of Consul was elected after it, so no majority has accepted it.
    if (store.handover) await store.dropHandover();
    const first = entries.findIndex(({ index, term }) => !this.contains({ index, term }));
    if (first >= 0 && entries[first]!.index > store.base.index) await store.append(entries.slice(first));
  }

  private commit(leaderCommitIndex: number, matchedIndex: number): void {
    // A new leader says 0 until it has committed an entry of its own.
    if (leaderCommitIndex > 0) this.leaderCommitIndex = leaderCommitIndex;
    this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommitIndex, matchedIndex));
    this.collaborators.committed();
  }

  private heard(request: Message, isSuccess: boolean): Fields {
    this.leader = { address: request.senderAddress, term: request.term };
    this.heardMs = this.collaborators.clock.monotonicMs();
    return this.appended(isSuccess);
  }

  private appended(Success: boolean): Fields {
    return { Term: this.term, LastLog: this.collaborators.store.last.index, Success, NoRetryBackoff: true };
  }
}
