import {
  AccessError,
  enforce,
  VisibleTables,
  type AccessControl,
  type Authorizer,
  type Grant,
  type Requirement,
} from '@tribune/acl';
import { Caller } from '@tribune/pipeline';
import {
  ApiError,
  invalidArgument,
  readMessage,
  type ApiErrorDetail,
  type InTenant,
  type ReadOptions,
  type Revisioned,
  type Sender,
  type Topic,
  type WatchEvent,
  type WatchOptions,
} from '@tribune/protocol';
import type { KvEntry } from '@tribune/model';
import { ReplicaError, StateError, type Committed, type Fence, type LeaderWatch, type Writes } from '@tribune/replica';
import {
  hasStaged,
  resumptionStart,
  inTenant,
  StagedTables,
  type Command,
  type ReadTables,
} from '@tribune/state-store';
import { DEFAULT_TENANT, tenantOf } from '@tribune/tenancy';
import type { GrantedWaits } from '../../http/answers/granted-waits';
import { HistoryError } from '../../http/history-error';
import { watcherOf } from '../kv/watchers/watching-clients';
import type { Projection } from '../../watch/projections/projection';
import { watchSubject } from '../../watch/watch-subject';
import { stagedTopics } from '../../watch/projections/keys';
import { stagedAt, watchedKeys } from '../../watch/watched-keys';
import type { Subject } from '../../watch/subject';
import type { Watched, Watches } from '../../watch/watches';

const CODES = {
  NO_LEADER: 'UNAVAILABLE',
  OVERLOADED: 'RESOURCE_EXHAUSTED',
  REFUSED: 'FAILED_PRECONDITION',
  INVALID: 'FAILED_PRECONDITION',
  DENIED: 'PERMISSION_DENIED',
  OUTCOME_UNKNOWN: 'UNKNOWN',
} as const satisfies Record<StateError['code'], ApiErrorDetail['code']>;

const HISTORY_CODES = {
  NOT_KEPT: { code: 'FAILED_PRECONDITION' },
  NO_SUCH_REVISION: { code: 'INVALID_ARGUMENT', field: 'revision' },
  TOO_MANY_CHANGES: { code: 'RESOURCE_EXHAUSTED' },
} as const satisfies Record<HistoryError['code'], ApiErrorDetail>;

/** Runs `use`, a read or write of the state, and converts errors to gRPC statuses. */
export async function withApiErrors<T>(use: () => T | Promise<T>): Promise<T> {
  try {
    return await use();
  } catch (thrown) {
    if (thrown instanceof StateError)
      throw new ApiError({ code: CODES[thrown.code] }, thrown.message, { cause: thrown });
    if (thrown instanceof AccessError)
      throw new ApiError(
        { code: thrown.code === 'UNKNOWN_TOKEN' ? 'UNAUTHENTICATED' : 'PERMISSION_DENIED' },
        thrown.message,
        { cause: thrown },
      );
    if (thrown instanceof HistoryError)
      throw new ApiError(HISTORY_CODES[thrown.code], thrown.message, { cause: thrown });
    if (!(thrown instanceof ReplicaError)) throw thrown;
    throw new ApiError({ code: 'UNAVAILABLE' }, `no server can be reached: ${thrown.message}`, { cause: thrown });
  }
}

export interface PublicStateCollaborators {
  readonly fence: Fence;
  readonly leader: LeaderWatch;
  readonly writes: Writes;
  readonly watches: Watches;
  readonly access: AccessControl;
  readonly waits: GrantedWaits;
}

interface Followed<Item, Key> {
  open(grant: Grant): Watched<Subject<Item, Key>> | Promise<Watched<Subject<Item, Key>>>;
  /** What the keys begin with, if it is about keys. */
  readonly keys?: string;
  readonly requires?: Requirement;
}

/** Reads, writes and watches of the state for one token: the same as for HTTP, with the errors of gRPC. */
export class PublicState {
  constructor(
    private readonly collaborators: PublicStateCollaborators,
    /** The secret; '' for the anonymous token. */
    readonly token: () => string,
    private readonly sender: Sender,
  ) {}

  /** The query runs on the rows that the token may read. With a tenant, its lists have only the rows of that tenant. */
  read<T>(
    topics: readonly Topic[],
    { consistency, tenant }: ReadOptions & InTenant,
    query: (tables: ReadTables, grant: Grant) => T,
    requires?: Requirement,
  ): Promise<Revisioned<T>> {
    const visible = (all: ReadTables, grant: Grant): T => {
      if (requires) enforce(grant, requires);
      const tables = tenant ? inTenant(all, tenant) : all;
      const { accessor, authorizer } = grant;
      const seen = hasStaged(tables, '') ? new StagedTables(tables, { ...this.sender, accessor }) : tables;
      return query(authorizer.isUnlimited ? seen : new VisibleTables(seen, authorizer), grant);
    };
    return this.readAll(topics, visible, consistency === 'stale');
  }

  /** The same for keys that begin like this, with the values that this client gets. */
  readKeys<T>(
    prefix: string,
    options: ReadOptions,
    query: (tables: ReadTables) => T,
    requires: Requirement,
  ): Promise<Revisioned<T>> {
    const topics = [{ kind: 'kvPrefix', prefix } as const, ...stagedTopics(this.sender.node)];
    return this.read(topics, { ...options, tenant: tenantOf(prefix) }, query, requires);
  }

  /** The query gets all rows, and must check itself what the token may read. */
  readAll<T>(
    topics: readonly Topic[],
    query: (tables: ReadTables, grant: Grant) => T,
    isStale = false,
  ): Promise<Revisioned<T>> {
    return withApiErrors(async () => {
      const { revision, value } = await this.collaborators.fence.read(topics, isStale, async (tables) =>
        query(tables, await this.grant()),
      );
      return { revision, value: await value };
    });
  }

  /** `reason` is the message that the client gives for the history. */
  commit(command: Command, reason = ''): Promise<Committed> {
    const read = readMessage(reason);
    if ('problem' in read) throw invalidArgument('message', read.problem);
    const by = { token: this.token(), origin: { ...this.sender, ...read } };
    return withApiErrors(() => this.collaborators.writes.commit(command, by));
  }

  /** Ends when the token or its policies change. The client then resumes with a snapshot of what it may read. */
  watch<Item, Key>(
    name: string,
    project: (rules: Authorizer, grant: Grant) => Projection<Item, Key>,
    options: WatchOptions & InTenant,
    signal: AbortSignal,
  ): AsyncGenerator<WatchEvent<Item, Key>> {
    const { watches } = this.collaborators;
    return this.follow(
      { open: (grant) => watches.rows(name, grant.authorizer, (rules) => project(rules, grant)) },
      options,
      signal,
    );
  }

  /** It also ends when some clients get other values, or no longer. */
  watchKeys(
    prefix: string,
    options: WatchOptions,
    signal: AbortSignal,
    requires: Requirement,
  ): AsyncGenerator<WatchEvent<KvEntry, string>> {
    const { watches } = this.collaborators;
    const open = ({ accessor, authorizer }: Grant) =>
      watchedKeys(watches, prefix, authorizer, { ...this.sender, accessor });
    return this.follow({ open, keys: prefix, requires }, { ...options, tenant: tenantOf(prefix) }, signal);
  }

  private async *follow<Item, Key>(
    { open, keys, requires }: Followed<Item, Key>,
    { tenant = DEFAULT_TENANT, ...options }: WatchOptions & InTenant,
    signal: AbortSignal,
  ): AsyncGenerator<WatchEvent<Item, Key>> {
    const { watches, waits, leader } = this.collaborators;
    const grant = await withApiErrors(async () => {
      const own = await this.grant();
      if (requires) enforce(own, requires);
      return own;
    });
    const leave = watches.admit();
    const changed = new AbortController();
    const forget = waits.add(grant, () => changed.abort(), keys === undefined ? [] : [keys]);
    let failure: StateError | undefined;
    const unwatch = options.isStale
      ? undefined
      : leader.add((error) => {
          failure = error;
          changed.abort();
        });
    const either = AbortSignal.any([signal, changed.signal]);
    try {
      const { authorizer } = grant;
      const staged = keys === undefined ? 1 : stagedAt(watches.view.tables);
      // With other rules, or other values for some clients, a client has seen other items.
      const common = staged > 1 ? `${watches.history}.${staged}` : watches.history;
      const history = authorizer.isUnlimited ? common : `${common}@${authorizer.id}`;
      const isKnown = (options.history ?? history) === history;
      const asked = isKnown ? (options.fromRevision ?? 0) : 0;
      await watches.catchUp(asked, either);
      const fromRevision = asked < resumptionStart(watches.view.tables, tenant) ? 0 : asked;
      const { subject, release } = await withApiErrors(() => open(grant));
      try {
        if (fromRevision > 0) await subject.recall(fromRevision);
        for await (const event of watchSubject(subject, fromRevision, either)) yield { ...event, history };
        if (failure) throw new ApiError({ code: 'UNAVAILABLE' }, failure.message, { cause: failure });
      } finally {
        release();
      }
    } finally {
      unwatch?.();
      forget();
      leave();
    }
  }

  /** Counts this client among those that watch keys, until the returned function is called. */
  watchesKeys(prefix: string): Promise<() => void> {
    const { keyWatchers } = this.collaborators.watches;
    return withApiErrors(async () => {
      const caller = this.caller();
      return keyWatchers.add({ name: prefix, isPrefix: true }, watcherOf(caller, await caller.grant()));
    });
  }

  caller(): Caller {
    return new Caller(this.token(), this.collaborators.access, { ...this.sender, message: '' });
  }

  private grant(): Grant | Promise<Grant> {
    return this.caller().grant();
  }
}
