import type { Logger } from '@tribune/platform';
import { emptyState, type PersistentState } from '../core/config';
import { allowsElection, type LogIndex, type LogPosition, type ServerId, type Term } from '../core/message';
import type { LogStore, RestoredLog } from '../storage/log-store';
import type { SnapshotStore, StoredSnapshot } from '../storage/snapshot-store';
import { StorageError } from '../storage/storage-error';

export interface RecoveryCollaborators {
  readonly logStore: LogStore;
  readonly snapshotStore: SnapshotStore;
  readonly logger: Logger;
}

export interface RecoveredState extends PersistentState {
  /** False if the disk lacks entries that this server knew to be committed, or does not say which those were. */
  readonly hasAllCommitted: boolean;
}

/** Opens and verifies the newest snapshot and the log that follows it. The caller loads the snapshot into its state machine. */
export async function recover(id: ServerId, collaborators: RecoveryCollaborators): Promise<RecoveredState> {
  const { logStore, snapshotStore, logger } = collaborators;
  const snapshot = await snapshotStore.open();
  const log = await logStore.open();
  report(log, logger);
  const state = await join(log, snapshot, logStore);
  refuseUnrecoverableStart(id, state, log);
  const commitIndex = commitIndexIn(state, log.committed);
  const isOnlySnapshot = state.lastIndex === state.snapshot?.index && state.missingUpTo === undefined;
  return { ...state, commitIndex, hasAllCommitted: commitIndex !== undefined || isOnlySnapshot };
}

/** An entry with the same index and term has the same log before it, so all of that is committed. */
function commitIndexIn(state: PersistentState, committed: LogPosition | undefined): LogIndex | undefined {
  if (!committed) return undefined;
  const isThere = committed.index <= (state.snapshot?.index ?? 0) || termAt(state, committed.index) === committed.term;
  return isThere ? committed.index : undefined;
}

/** If the log does not reach back to the snapshot or disagrees with it, it restarts after the snapshot. */
async function join(
  log: RestoredLog,
  snapshot: StoredSnapshot | undefined,
  logStore: LogStore,
): Promise<PersistentState> {
  const { hardState, termStarts, configurations, missingUpTo } = log;
  const meta = snapshot?.meta;
  const start: LogPosition = meta ? { index: meta.index, term: meta.term } : emptyState.base;
  const reachesBack = log.base.index <= start.index;
  if (reachesBack && termAt(log, start.index) === start.term) {
    return {
      hardState,
      base: log.base,
      lastIndex: log.lastIndex,
      termStarts,
      configurations,
      snapshot: meta,
      missingUpTo,
    };
  }
  // A crash between renaming an installed snapshot and resetting the log; or, when the log does not reach back, a lost
  // snapshot: then entries are missing that this server acknowledged.
  const missing = Math.max(missingUpTo ?? 0, reachesBack ? 0 : log.lastIndex);
  await logStore.append({ entries: [], reset: meta ?? start, missingUpTo: missing });
  return {
    ...emptyState,
    hardState,
    base: start,
    lastIndex: start.index,
    snapshot: meta,
    missingUpTo: missing || undefined,
  };
}

/** Not called before the recovery of a lost quorum, which repairs the term. */
export function refuseInvalidTerm({ hardState: { term } }: PersistentState): void {
  if (allowsElection(term)) return;
  throw new StorageError(
    { code: 'RAFT_TERM_INVALID', term },
    `the stored term ${term} is invalid, so no leader can be elected. ` +
      'Stop all servers, write peers.json with all of them into the raft directory of each, and start them again',
  );
}

function termAt(log: Pick<RestoredLog, 'base' | 'lastIndex' | 'termStarts'>, index: number): Term | undefined {
  if (index === log.base.index) return log.base.term;
  if (index > log.lastIndex) return undefined;
  return log.termStarts.findLast((start) => start.index <= index)?.term;
}

function report({ hasTornTail, missingUpTo, isNew, lastIndex, damage }: RestoredLog, logger: Logger): void {
  if (hasTornTail) logger.warn('removed an incomplete write from the end of the log', { lastIndex });
  if (isNew)
    return logger.info(
      'empty log: this server does not vote until it bootstraps a cluster or receives the log of a leader',
    );
  if (missingUpTo === undefined) return;
  logger.error('log entries are missing: this server does not vote until a leader has restored its log', {
    lastIndex,
    missingUpTo,
    damage,
  });
}

/**
 * No other server can restore the log of the only voter: stopping is better than serving an empty or incomplete state.
 */
function refuseUnrecoverableStart(id: ServerId, state: PersistentState, log: RestoredLog): void {
  if (state.missingUpTo === undefined || log.isNew) return;
  const configuration = state.configurations.at(-1)?.configuration ?? state.snapshot?.configuration;
  const isSoleVoter = configuration ? configuration.voters.every((server) => server.id === id) : log.isSoleVoter;
  if (!isSoleVoter) return;
  throw new StorageError(
    { code: 'RAFT_LOG_LOST', lastIndex: state.lastIndex, missingUpTo: state.missingUpTo },
    `log entries ${state.lastIndex + 1} to ${state.missingUpTo} are missing, and this is the only server that had them. ` +
      'If its volume is not mounted, mount it and start again; otherwise start with an empty data directory and restore a backup',
    { cause: log.damage },
  );
}
