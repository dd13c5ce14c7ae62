import type { Authorizer } from '@tribune/acl';
import { sharedKey } from '@tribune/pipeline/shared-key';
import { FairRoom, type Holder } from '@tribune/client-limits';
import { declareSize, sleep, type Clock, type Random } from '@tribune/platform';
import { CLUSTER_ID } from '@tribune/model';
import { ApiError, type JournalApi, type Topic } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { KeyWatchers } from './key-watchers';
import { OlderChanges } from './older-changes';
import type { Projection } from './projections/projection';
import { recentDefaults, RecentChanges, type RecentLimits } from './recent-changes';
import { RowSubject, type Subject, type SubjectLimits, type SubjectSources } from './subject';
import { Subjects, type SubjectsLimits } from './subjects';

/** Limits of watches and event streams. Above the first two, new ones are refused. */
export interface WatchLimits extends SubjectLimits, SubjectsLimits {
  readonly watchesMax: number;
  /** Time limit for reaching the revision from which a client resumes; then it gets a snapshot. Milliseconds. */
  readonly catchUpMs: number;
  readonly recent: RecentLimits;
}

const DELTAS_MAX = declareSize({ name: 'catalog-api.subjectDeltas', default: 2_048, min: 32 });

export const watchDefaults: WatchLimits = {
  watchesMax: 50_000,
  subjectsMax: 50_000,
  deltasMax: DELTAS_MAX.value,
  deltaBytesMax: 4 << 20,
  idleMs: 60_000,
  catchUpMs: 5_000,
  recent: recentDefaults,
};

export interface WatchesCollaborators {
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
  /** For clients that come back after a longer time. @default none */
  readonly journal?: JournalApi;
}

/** A subject in use. */
export interface Watched<S> {
  readonly subject: S;
  /** To be called once. */
  release(): void;
}

/**
 * What is watched on this agent, by gRPC and by event streams. Both are selections of the same changes, so a client can resume
 * on any server of the cluster with the last revision that it has seen.
 */
export class Watches {
  /** Also those that wait with blocking queries. */
  readonly keyWatchers = new KeyWatchers();
  private readonly sources: SubjectSources;
  /** The history of a view whose changes no other process has. */
  private readonly processId: string;
  private readonly subjects: Subjects;
  private readonly watchers = new FairRoom();

  constructor(
    private readonly collaborators: WatchesCollaborators,
    readonly limits: WatchLimits = watchDefaults,
  ) {
    const { view, clock, random, journal } = collaborators;
    const recent = new RecentChanges(view, limits.recent);
    this.sources = { view, recent, ...(journal && { older: new OlderChanges(view, recent, journal) }) };
    this.subjects = new Subjects(limits, clock);
    this.processId = random.uuid();
  }

  get view(): View {
    return this.sources.view;
  }

  get counts(): { readonly watchers: number; readonly subjects: number } {
    return { watchers: this.watchers.size, subjects: this.subjects.size };
  }

  /**
   * Revisions can be compared only within the same history: that of a cluster since it was last restored from a backup. A partial
   * view has its own, because it sees the changes of other servers late and together.
   */
  get history(): string {
    return this.clusterHistory ?? this.processId;
  }

  /** Undefined for a partial view, and until the cluster has an ID. */
  get clusterHistory(): string | undefined {
    const { isPartial, tables } = this.view;
    const cluster = isPartial ? undefined : tables.entries.get(CLUSTER_ID.kind, CLUSTER_ID.name);
    return cluster && `${JSON.parse(cluster.value) as string}.${tables.indexes.floor}`;
  }

  /** Counts a watcher, until the returned function is called. */
  admit(holder: Holder): () => void {
    if (!this.watchers.hasRoomFor(holder, this.limits.watchesMax))
      throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'too many watches on this server');
    const leave = this.watchers.enter(holder);
    this.sources.recent.isUsed = true;
    return () => {
      leave();
      this.sources.recent.isUsed = this.watchers.size > 0;
    };
  }

  /** The rows that these rules allow to read. `name` identifies the projection. */
  rows<Item, Key>(
    name: string,
    rules: Authorizer,
    project: (rules: Authorizer) => Projection<Item, Key>,
  ): Watched<Subject<Item, Key>> | Promise<Watched<Subject<Item, Key>>> {
    const projection = project(rules);
    return this.take(name, rules, projection.topics, () => new RowSubject(this.sources, projection, this.limits));
  }

  /** A subject of another kind. */
  take<S extends Subject<unknown, unknown>>(
    name: string,
    rules: Authorizer,
    topics: readonly Topic[],
    make: (sources: SubjectSources) => S,
  ): Watched<S> | Promise<Watched<S>> {
    const key = sharedKey({ rules }, name);
    // Afterwards the subject keeps its topics.
    return this.view.withTopics(topics, () => {
      const subject = this.subjects.take(key, () => make(this.sources));
      return { subject, release: () => this.subjects.release(key) };
    });
  }

  /** A client that was connected to another server can have newer changes than this one. */
  async catchUp(revision: number, signal: AbortSignal): Promise<void> {
    if (this.view.revision >= revision) return;
    const reached = this.view.atLeast(revision);
    const late = new AbortController();
    const abort = (): void => late.abort();
    signal.addEventListener('abort', abort, { once: true });
    await Promise.race([reached, sleep(this.collaborators.clock, this.limits.catchUpMs, late.signal)]);
    signal.removeEventListener('abort', abort);
    late.abort();
  }

  close(): void {
    this.subjects.close();
  }
}
