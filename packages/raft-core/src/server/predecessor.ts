import type { StateMachine } from '@tribune/state-store';
import { INDEX_MAX, type LogIndex, type LogPosition, type SnapshotMeta, type Term } from '../core/message';
import type { ByteChunks } from '../storage/snapshot-store';
import type { FollowerPlan } from './following';
import { configurationOf, RecoveryError } from './peers-file';
import { beginAt, skippedIndexes, skippedInTerm, type RecoveryParts } from './recover-quorum';

/** What a server of another program, which this one replaces, has on its disk. */
export interface PredecessorState {
  /** All entries of its log are applied, committed or not. */
  readonly machine: StateMachine;
  readonly index: LogIndex;
  readonly term: Term;
  /** The servers, which are replaced together. */
  readonly peers: readonly { readonly id: string; readonly address: string; readonly isVoter: boolean }[];
  /** The ids of these servers, and of those that have left. */
  readonly everPeers: ReadonlySet<string>;
  /** What has no place here, for the log. @default nothing */
  readonly leftOut?: string;
  /** The writes that were replayed, but that no snapshot of the predecessor confirms, for the log. @default none */
  readonly unverified?: string;
}

export interface Predecessor {
  /** Defined if this server is to follow the predecessor's Raft group before it begins its own. */
  follow(): Promise<FollowerPlan | undefined>;
  /** Moves its files out of the way, before this server has any. */
  setAside(): Promise<void>;
  /** Undefined if there is none, or if its state was taken over before. */
  read(): Promise<PredecessorState | undefined>;
  /** The state is that of this server from now on. */
  takenOver(): Promise<void>;
}

/**
 * Continues the state of a predecessor with the same servers, as after a lost quorum: the one with the most up-to-date log gets the
 * highest index and is elected, and nobody answers before. Indexes are higher than any that clients know. A server that has left in
 * good order does not vote: it waits until the others take it in again. Must be called before the node starts.
 */
export async function continuePredecessor(
  predecessor: Predecessor | undefined,
  { id, logStore, snapshotStore, logger }: Omit<RecoveryParts, 'dataDir'>,
): Promise<void> {
  const state = await predecessor?.read();
  if (!state) return;
  const { machine, term, index, peers } = state;
  refuseStranger(id, state);
  const first = { index, term, peers, chunks: machine.snapshot().chunks(), isAgreed: false };
  const begun = await storeFirstState(id, first, { logStore, snapshotStore });
  await predecessor!.takenOver();
  if (state.leftOut !== undefined)
    logger.warn('the state is continued without some objects', { objects: state.leftOut });
  if (state.unverified !== undefined)
    logger.warn('some writes were replayed, but not compared with a snapshot of Consul', { writes: state.unverified });
  logger.info('continues the state of the former servers', { index: begun.index, configuration: begun.configuration });
}

/** Throws unless the predecessor had the id of this server. */
export function refuseStranger(id: string, { peers, everPeers }: PredecessorState): void {
  if (everPeers.has(id)) return;
  throw new RecoveryError(
    `this server (${id}) is none of the former ones: ${peers.map((peer) => `${peer.id} at ${peer.address}`).join(', ')}`,
  );
}

/** The state with which the log of this server begins, and the end of the predecessor's log that it stands for. */
export interface FirstState extends LogPosition {
  readonly peers: PredecessorState['peers'];
  readonly chunks: ByteChunks;
  /** A majority has this very state. Otherwise each server brings its own, and the first election needs all of them. */
  readonly isAgreed: boolean;
}

export const agreedIndexAfter = ({ index, term }: LogPosition): LogIndex => index + skippedInTerm(term);

export async function storeFirstState(
  id: string,
  state: FirstState,
  stores: Pick<RecoveryParts, 'logStore' | 'snapshotStore'>,
): Promise<SnapshotMeta> {
  const { term, peers, isAgreed } = state;
  const given = configurationOf(peers.map(({ isVoter, ...peer }) => ({ ...peer, non_voter: !isVoter })));
  const configuration = isAgreed ? { voters: given.voters, outgoing: [], learners: given.learners } : given;
  const index = isAgreed ? agreedIndexAfter(state) : state.index + skippedIndexes(id, configuration, term);
  if (index > INDEX_MAX) throw new RecoveryError(`index ${index} would be too high`);
  const meta = { index, term, configuration };
  await stores.snapshotStore.open();
  const log = await stores.logStore.open();
  try {
    // Otherwise a crash has come between this and the next step.
    if (log.lastIndex === 0) await beginAt(meta, state.chunks, stores, log.hardState.term);
  } finally {
    await stores.logStore.close();
  }
  return meta;
}
