import { declareSize, type Logger } from '@tribune/platform';
import { StateMachine } from '@tribune/state-store';
import { isVoter } from '../core/membership';
import {
  allowsElection,
  INDEX_MAX,
  TERM_MAX,
  type Configuration,
  type Entry,
  type LogIndex,
  type SnapshotMeta,
  type Term,
} from '../core/message';
import { recover } from '../node/recovery';
import type { LogStore } from '../storage/log-store';
import type { ByteChunks, SnapshotStore, StoredSnapshot } from '../storage/snapshot-store';
import { discardedOf, type Discarded } from './discarded-entries';
import { readClusterId, recoveredId, storedClusterId, writeClusterId } from './identity/cluster-identity';
import { configurationOf, PeersFile, RecoveryError } from './peers-file';

export interface RecoveryParts {
  readonly id: string;
  /** Where `peers.json` is expected. */
  readonly dataDir: string;
  readonly logStore: LogStore;
  readonly snapshotStore: SnapshotStore;
  readonly logger: Logger;
}

/** Bytes of entries per read. */
const PAGE_BYTES = declareSize({ name: 'raft-core.recoveredPageBytes', default: 4 << 20, min: 256 });
/**
 * Higher than the lost majority can have been ahead. If their indexes were reused, clients could mistake new writes for
 * lost ones, also in a check-and-set.
 */
const SKIPPED_INDEXES = 1_000_000_000;
/**
 * Higher than the number of entries that a leader can leave uncommitted in one term. A server with many uncommitted
 * entries must not get a higher index than one with entries of a later term.
 */
const INDEXES_PER_TERM = 1_000_000;

/**
 * Quorum is lost permanently, and `peers.json` lists the remaining servers. The data on this disk becomes a snapshot with that
 * configuration, at a higher index. The server with the most up-to-date log (Raft §5.4.1) gets the highest index: it is elected,
 * as the first election needs the votes of all, and the others install its snapshot. The file is deleted when everything is durable. Must be called before the node starts;
 * does nothing without the file.
 */
export async function recoverQuorum(parts: RecoveryParts): Promise<void> {
  const file = await PeersFile.read(parts.dataDir);
  if (!file) return;
  const { configuration } = file;
  parts.logger.warn('recovering a lost quorum with the servers in peers.json', { configuration });
  await replaceConfiguration(file, parts);
  await file.remove();
  const firstElectionNeeds = configuration.voters.map(({ id }) => id);
  parts.logger.warn('recovered; peers.json is deleted', { firstElectionNeeds });
}

async function replaceConfiguration(file: PeersFile, parts: RecoveryParts): Promise<void> {
  const { logStore, snapshotStore } = parts;
  try {
    const { machine, term, lastIndex, storedTerm } = await allOf(parts);
    const index = file.endsAt ?? lastIndex + skippedIndexes(parts.id, file.configuration, term);
    if (index > INDEX_MAX) throw new RecoveryError(`index ${index} would be too high: restore a backup instead`);
    // The recovery was completed before, and the cluster has continued since.
    if (lastIndex > index) return;
    if (file.endsAt === undefined) await file.begin(index);
    await beginAt(
      { index, term, configuration: file.configuration },
      machine.snapshot().chunks(),
      { logStore, snapshotStore },
      storedTerm,
    );
  } finally {
    await logStore.close();
  }
}

/** What {@link recoverUpTo} has done. */
export interface RecoveredLog {
  readonly discarded: number;
  /** The first election needs the servers at these addresses. */
  readonly voters: readonly string[];
}

/**
 * Recovers a stopped server whose log has an entry that cannot be applied: as for a lost quorum with the same servers, but with the
 * state after entry `last`. The whole log still decides who is elected, because only the most up-to-date one is sure to have all
 * committed entries up to there. The cluster ID records `last`, so servers that were recovered to different points refuse each other.
 */
export async function recoverUpTo(last: LogIndex, parts: RecoveryParts): Promise<RecoveredLog> {
  try {
    const { machine, term, lastIndex, storedTerm, servers } = await allOf(parts, last);
    if (!servers) throw new RecoveryError('this server knows no configuration: recover the others, and let it join');
    const configuration = configurationOf([
      ...servers.voters,
      ...servers.learners.map((learner) => ({ ...learner, non_voter: true })),
    ]);
    const index = lastIndex + skippedIndexes(parts.id, configuration, term);
    if (index > INDEX_MAX) throw new RecoveryError(`index ${index} would be too high: restore a backup instead`);
    const cluster = (await readClusterId(parts.dataDir)) ?? storedClusterId(machine.view.tables);
    // The ID comes first: after a crash in between, the recovery can be repeated.
    await writeClusterId(parts.dataDir, recoveredId(cluster, last));
    await beginAt({ index, term, configuration }, machine.snapshot().chunks(), parts, storedTerm);
    return { discarded: Math.max(0, lastIndex - last), voters: configuration.voters.map(({ address }) => address) };
  } finally {
    await parts.logStore.close();
  }
}

/** Returns what {@link recoverUpTo} would discard. */
export async function discardedAfter(last: LogIndex, parts: RecoveryParts): Promise<Discarded> {
  try {
    const { machine, lastIndex } = await allOf(parts, last);
    return await discardedOf(entriesOf(parts.logStore, last + 1, lastIndex), machine);
  } finally {
    await parts.logStore.close();
  }
}

/** The state becomes a snapshot, with an empty log behind it. */
export async function beginAt(
  meta: SnapshotMeta,
  chunks: ByteChunks,
  { logStore, snapshotStore }: Pick<RecoveryParts, 'logStore' | 'snapshotStore'>,
  storedTerm: Term,
): Promise<void> {
  await snapshotStore.save(meta, chunks);
  await logStore.append({
    entries: [],
    reset: meta,
    // All servers begin together, so votes of later terms no longer matter.
    hardState:
      storedTerm >= meta.term && allowsElection(storedTerm) ? undefined : { term: meta.term, votedFor: undefined },
    missingUpTo: 0,
  });
}

/** A learner cannot be elected, so it must always be behind: then it installs the leader's snapshot. */
export const skippedIndexes = (id: string, configuration: Configuration, term: Term): number =>
  isVoter(configuration, id) ? skippedInTerm(term) : 0;

export const skippedInTerm = (term: Term): number => SKIPPED_INDEXES + term * INDEXES_PER_TERM;

/** All data on this disk, committed or not. Commands after `appliesUpTo` are left out. */
async function allOf({ id, logStore, snapshotStore, logger }: Omit<RecoveryParts, 'dataDir'>, appliesUpTo = Infinity) {
  const state = await recover(id, { logStore, snapshotStore, logger });
  const machine = await machineOf(snapshotStore.latest());
  const { lastIndex, missingUpTo, snapshot, base, hardState } = state;
  if (lastIndex === 0) throw new RecoveryError('there is nothing to recover: this server has neither log nor snapshot');
  if (missingUpTo !== undefined)
    throw new RecoveryError('the log of this server lost entries: recover from another server, or from a backup');
  if (snapshot && snapshot.index > appliesUpTo)
    throw new RecoveryError(
      `the snapshot of this server already includes the entries up to ${snapshot.index}: it is recovered, or the index is too low`,
    );
  let term = validTerm(snapshot?.term ?? base.term, 0);
  for await (const entry of entriesOf(logStore, (snapshot?.index ?? 0) + 1, lastIndex)) {
    if (entry.kind === 'command' && entry.index <= appliesUpTo) apply(machine, entry);
    term = validTerm(entry.term, term);
  }
  const servers = state.configurations.at(-1)?.configuration ?? snapshot?.configuration;
  return { machine, term, lastIndex, storedTerm: hardState.term, servers };
}

async function* entriesOf(logStore: LogStore, first: LogIndex, last: LogIndex): AsyncGenerator<Entry> {
  for (let from = first; from <= last;) {
    const entries = await logStore.read(from, last, PAGE_BYTES.value);
    yield* entries;
    from = entries.at(-1)!.index + 1;
    if (from <= last) PAGE_BYTES.observe(PAGE_BYTES.value);
  }
}

function apply(machine: StateMachine, { index, data }: Entry): void {
  try {
    machine.apply(machine.revisionOf(index), data);
  } catch (error) {
    if (error instanceof Error) error.message += `: log entry ${index} cannot be applied`;
    throw error;
  }
}

/** Entries of an invalid term are after all others. */
const validTerm = (term: Term, previous: Term): Term =>
  allowsElection(term) ? term : Math.min(previous + 1, TERM_MAX - 1);

async function machineOf(snapshot: StoredSnapshot | undefined): Promise<StateMachine> {
  const machine = new StateMachine();
  if (!snapshot) return machine;
  const builder = machine.restore(snapshot.meta.index);
  for await (const chunk of snapshot.chunks()) builder.push(chunk);
  builder.finish();
  return machine;
}
