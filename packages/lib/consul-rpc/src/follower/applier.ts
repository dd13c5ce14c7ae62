import {
  compareWithSnapshot,
  ConvertedState,
  listOfCounts,
  type FollowerStore,
  type PlacedSnapshot,
  type Reference,
} from '@tribune/consul-data/follower';
import { messageOf, type Logger } from '@tribune/platform';
import type { StateMachine } from '@tribune/state-store';
import type { FinalState } from './handover';
import type { Voter } from './voter';

/** The log is in memory, too. A snapshot replaces it when it has this many entries, or bytes. */
const LOG_ENTRIES_MAX = 65_536;
const LOG_BYTES_MAX = 32 << 20;

export interface ApplierCollaborators {
  readonly machine: StateMachine;
  readonly store: FollowerStore;
  readonly voter: Voter;
  readonly logger: Logger;
}

/** Applies what Consul has committed to the tables of this server, and compacts the log. Consul's writes do not wait for it. */
export class Applier {
  /** Whether the tables have had everything that was committed, at any time since the start. */
  isCurrent = false;
  readonly state: ConvertedState;
  private queue: Promise<unknown> = Promise.resolve();
  private isWaiting = false;
  private isClosed = false;
  private compaction: Promise<void> | undefined;
  private failure: string | undefined;
  private reported: string | undefined;

  constructor(
    private readonly importsPartially: boolean,
    private readonly collaborators: ApplierCollaborators,
  ) {
    this.state = new ConvertedState(collaborators.machine, collaborators.store);
  }

  /** Why this server must not take over from Consul; undefined if it may. */
  get problem(): string | undefined {
    const { unsupported } = this.state;
    if (this.failure !== undefined) return `Consul's log cannot be converted: ${this.failure}`;
    if (unsupported.size === 0 || this.importsPartially) return undefined;
    const objects = listOfCounts(unsupported);
    return `Consul's state has objects that are not supported yet (${objects}). To leave them out, set import_partial = true on all servers`;
  }

  /** More of the log is committed. */
  wake(): void {
    const { voter } = this.collaborators;
    if (this.isWaiting || voter.commitIndex === 0) return;
    this.isWaiting = true;
    void this.inTurn(async () => {
      this.isWaiting = false;
      const { commitIndex, leaderCommitIndex } = voter;
      await this.state.advance(commitIndex);
      this.isCurrent ||= this.state.index >= leaderCommitIndex;
      this.compactIfDue();
    });
  }

  /** Applies the whole log, which a handover is about to commit. */
  async catchUp(): Promise<void> {
    await this.inTurn(() => this.state.advance(this.collaborators.store.last.index));
  }

  /** The state after the whole log, which the leader of `term` commits with its handover. Undefined if there is a problem. */
  finalState(term: number): Promise<FinalState | undefined> {
    const { store } = this.collaborators;
    return this.inTurn(async () => {
      await this.state.advance(store.last.index);
      if (this.problem !== undefined || store.vote.term !== term) return undefined;
      const { base, chunks: source } = this.state.snapshot();
      const chunks: Uint8Array[] = [];
      for (const chunk of source) {
        chunks.push(Buffer.from(chunk));
        // Stale reads go on meanwhile.
        await new Promise(setImmediate);
      }
      return { base: { ...base, term, notes: undefined }, chunks };
    });
  }

  /** Compares the tables with a snapshot of Consul, and continues from that snapshot. Returns what was different. */
  async verify(snapshot: PlacedSnapshot, signal: AbortSignal): Promise<Reference['differences']> {
    const { machine, store } = this.collaborators;
    const { index, term } = snapshot.base;
    const isInLog = (): boolean => store.termAt(index) === term;
    // What Consul has applied is committed, even if its leader has not said so yet.
    const replayed = await this.inTurn(async () =>
      isInLog() ? this.state.advance(index).then(() => machine.snapshot()) : undefined,
    );
    if (!replayed) throw new Error(`entry ${index} of the snapshot is not in the log of this server`);
    const { state: reference, differences } = await compareWithSnapshot(replayed, snapshot, store, signal);
    const isAdopted = await this.inTurn(async () => {
      await this.compaction;
      if (signal.aborted || !isInLog()) return false;
      await reference.advance(this.state.index);
      await this.state.adopt(reference, differences.length === 0);
      return true;
    });
    if (!isAdopted) throw new Error('the log was compacted during the comparison');
    return differences;
  }

  /** Resolves when it no longer touches the tables or the store. */
  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all([this.queue, this.compaction]);
    this.state.close();
  }

  private inTurn<Result>(work: () => Promise<Result>): Promise<Result | undefined> {
    const result = this.queue
      .then(() => (this.isClosed || this.failure !== undefined ? undefined : work()))
      .catch((error: unknown) => void (this.failure = messageOf(error)))
      .finally(() => this.report());
    return (this.queue = result);
  }

  private report(): void {
    const { problem } = this;
    if (problem === undefined || this.reported !== undefined) return;
    this.reported = problem;
    this.collaborators.logger.error('this server cannot take over from Consul', { reason: problem });
  }

  private compactIfDue(): void {
    const { store, voter, logger } = this.collaborators;
    const { state } = this;
    const isDue = state.index - store.base.index > LOG_ENTRIES_MAX || store.logBytes > LOG_BYTES_MAX;
    const isPossible = state.index > store.base.index && state.index <= voter.commitIndex && !state.isWithinRequest;
    if (!isDue || !isPossible || this.compaction || this.isClosed) return;
    const { base, chunks } = state.snapshot();
    this.compaction = store
      .stageSnapshot(base, chunks)
      .then((publish) => voter.inTurn(publish))
      .catch((error: unknown) => logger.warn("Consul's log was not compacted", { reason: messageOf(error) }))
      .finally(() => (this.compaction = undefined));
  }
}
