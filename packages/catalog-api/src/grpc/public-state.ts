import { mayResumeKeys, missingFor, type Authorizer, type Grant, type Requirement } from '@tribune/acl';
import {
  answeredHere,
  hasHiddenRows,
  lacksIn,
  LINEARIZABLE,
  LOCAL,
  rowsFor,
  type Caller,
  type DirectQuery,
  type Forward,
  type GrantedRead,
  type Guards,
  type Deadlines,
} from '@tribune/pipeline';
import {
  ApiError,
  invalidArgument,
  readMessage,
  type InTenant,
  type KvWatchOptions,
  type PageOptions,
  type ReadOptions,
  type Revisioned,
  type Topic,
  type WatchEvent,
  type WatchOptions,
} from '@tribune/protocol';
import type { KvEntry } from '@tribune/model';
import type { Committed, LeaderWatch, StateError, Writes } from '@tribune/replica';
import { needsLeaderFor, resumptionStart, type Command, type ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, tenantOf, type StoredName } from '@tribune/tenancy';
import { isToldOfHidden, type FindMissing } from '../core/calls/read-access';
import { watcherOf } from '../core/watch/key-watchers';
import type { Projection } from '../core/watch/projections/projection';
import { needsOf, noteWatch, type Needs } from '../core/watch/watch-lacks';
import { watchSubject } from '../core/watch/watch-subject';
import { stagedTopics } from '../core/watch/projections/keys';
import { stagedAt, watchedKeys } from '../core/watch/watched-keys';
import type { Subject } from '../core/watch/subject';
import type { Watched, Watches } from '../core/watch/watches';
import { withApiErrors } from './api-errors';
import type { GrpcCall } from './grpc-call';
import type { List, Listing, Pages } from './pages';

export interface PublicStateCollaborators {
  readonly leader: LeaderWatch;
  readonly writes: Writes;
  readonly watches: Watches;
  readonly guards: Guards;
  readonly pages: Pages;
  readonly deadlines: Deadlines;
}

/** Says what a token can lack for a watch. */
export interface Coverage {
  readonly findMissing: FindMissing;
  readonly needs: Needs | undefined;
}

interface Followed<Item, Key> extends Coverage {
  open(grant: Grant): Watched<Subject<Item, Key>> | Promise<Watched<Subject<Item, Key>>>;
  /** What the keys begin with, if it is about keys. */
  readonly keys?: StoredName;
  readonly requires?: Requirement;
}

/** What a list covers. */
export interface Listed {
  readonly findMissing?: FindMissing | undefined;
}

/** The reads, writes and watches of one call: the same as for HTTP, with the errors of gRPC. */
export class PublicState {
  constructor(
    private readonly collaborators: PublicStateCollaborators,
    readonly call: GrpcCall,
  ) {}

  get caller(): Caller {
    return this.call.caller;
  }

  get isForGateway(): boolean {
    return this.call.isGateway;
  }

  /** The query runs on the rows that the token may read. With a tenant, its lists have only the rows of that tenant. */
  read<T>(
    topics: readonly Topic[],
    { consistency, tenant, findMissing }: ReadOptions & InTenant & Listed,
    query: (tables: ReadTables, grant: Grant) => T,
  ): Promise<Revisioned<T> | Forward> {
    const scope = { topics, tenant, crossesTenants: !tenant, access: { isFiltered: true } };
    return this.evaluate(scope, query, consistency === 'stale', { findMissing });
  }

  /** The same for keys that begin like this, with the values that this client gets. `past` replaces the current state. */
  readKeys<T>(
    prefix: StoredName,
    { consistency, findMissing }: ReadOptions & Listed,
    query: (tables: ReadTables) => T,
    requires: Requirement,
    past?: ReadTables,
  ): Promise<Revisioned<T> | Forward> {
    const topics = [{ kind: 'kvPrefix', prefix } as const, ...stagedTopics(this.caller.origin.node, prefix)];
    const scope = { topics, keys: prefix, tenant: tenantOf(prefix), access: { requires, isFiltered: true } };
    return this.evaluate(scope, query, consistency === 'stale', { past, findMissing });
  }

  /** The query gets all rows, and must check itself what the token may read. */
  readAll<T>(
    topics: readonly Topic[],
    query: (tables: ReadTables, grant: Grant) => T,
    isStale = false,
  ): Promise<Revisioned<T> | Forward> {
    return this.evaluate({ topics, crossesTenants: true, access: { isFiltered: false } }, query, isStale);
  }

  /** Reads a whole list, or the page that the request names. */
  list<Row>(
    request: ReadOptions & PageOptions,
    listing: Omit<Listing<Row>, 'read'> & { read(): Promise<List<Row> | Forward> },
  ): Promise<List<Row> | Forward> {
    if (!request.page) return listing.read();
    const { page, consistency, ...query } = request;
    // Each page needs the token, and a token with other permissions than before does not get the list that was kept for it.
    return this.authorize(undefined, consistency === 'stale' ? this.stale : LINEARIZABLE).then(
      ({ accessor, authorizer }) => {
        const scope = JSON.stringify([listing.kind.name, query, accessor, authorizer.id, this.caller.origin]);
        return this.collaborators.pages.read(scope, page, {
          ...listing,
          read: () => answeredHere<List<Row>>(listing.read()),
        });
      },
    );
  }

  /** Runs a wait, which counts as a watch. It throws when the token loses the permission, or the agent its leader. */
  async wait(requires: Requirement, left: AbortSignal, until: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const { watches, guards, leader } = this.collaborators;
    return withApiErrors(async () => {
      const leave = watches.admit(await this.caller.grant());
      const leaderless = new AbortController();
      const unwatch = leader.add((error) => leaderless.abort(error));
      try {
        await guards.wait(this.caller, AbortSignal.any([left, leaderless.signal]), {
          requires,
          isFiltered: false,
          until,
        });
        leaderless.signal.throwIfAborted();
      } finally {
        unwatch();
        leave();
      }
    });
  }

  /** Returns the token's grant if it meets the requirement. */
  async authorize(requires?: Requirement, options = LOCAL): Promise<Grant> {
    return (await this.admit(requires, options)).grant;
  }

  private admit(requires: Requirement | undefined, options: typeof LOCAL): Promise<GrantedRead> {
    const access = { requires, isFiltered: false };
    return withApiErrors(() =>
      answeredHere<GrantedRead>(
        this.call.read({ topics: [], crossesTenants: true, access, evaluate: (_tables, read) => read }, options),
      ),
    );
  }

  private get stale(): typeof LOCAL {
    return needsLeaderFor(this.collaborators.watches.view, this.caller.origin.node) ? LINEARIZABLE : LOCAL;
  }

  private evaluate<T>(
    scope: Omit<DirectQuery<never>, 'evaluate'>,
    query: (tables: ReadTables, grant: Grant) => T,
    isStale: boolean,
    { past, findMissing }: Listed & { readonly past?: ReadTables | undefined } = {},
  ): Promise<Revisioned<T> | Forward> {
    const { view } = this.collaborators.watches;
    const evaluate: DirectQuery<Revisioned<T>>['evaluate'] = (current, read) => {
      const tables = past ? rowsFor(read)(past) : current;
      const [revision, value] = [view.revision, query(tables, read.grant)];
      read.grant.noteLacks?.(lacksIn(tables));
      const missingPermission = findMissing?.(read.grant);
      const result = missingPermission ? { revision, value, missingPermission } : { revision, value };
      return hasHiddenRows(tables) && isToldOfHidden(read.grant) ? { ...result, isFiltered: true } : result;
    };
    return withApiErrors(() => this.call.read({ ...scope, evaluate }, isStale ? this.stale : LINEARIZABLE));
  }

  /** `reason` is the message that the client gives for the history. */
  commit(command: Command, reason = ''): Promise<Committed> {
    const read = readMessage(reason);
    if ('problem' in read) throw invalidArgument('message', read.problem);
    const by = { token: this.caller.token, origin: { ...this.caller.origin, ...read } };
    const { writes, deadlines } = this.collaborators;
    // A call that can wait for a lock has no deadline of its own.
    return withApiErrors(() =>
      this.call.isWait ? deadlines.limit(writes.commit(command, by), 'write') : writes.commit(command, by),
    );
  }

  /** Ends when the token's permissions change. The client then resumes with a snapshot of what it may read. */
  watch<Item, Key>(
    name: string,
    project: (rules: Authorizer, grant: Grant) => Projection<Item, Key>,
    coverage: Coverage,
    options: WatchOptions & InTenant,
    signal: AbortSignal,
  ): AsyncGenerator<WatchEvent<Item, Key>> {
    const { watches } = this.collaborators;
    return this.follow(
      { open: (grant) => watches.rows(name, grant.authorizer, (rules) => project(rules, grant)), ...coverage },
      options,
      signal,
    );
  }

  /** It also ends when some clients get other values, or no longer. */
  watchKeys(
    prefix: StoredName,
    { exact, ...options }: KvWatchOptions,
    signal: AbortSignal,
    requires: Requirement,
  ): AsyncGenerator<WatchEvent<KvEntry, string>> {
    const { watches } = this.collaborators;
    const { node, address } = this.caller.origin;
    const open = ({ accessor, authorizer }: Grant) =>
      watchedKeys(watches, prefix, authorizer, { node, address, accessor }, exact);
    const findMissing: FindMissing = ({ authorizer }) => missingFor[exact ? 'key' : 'keys'](authorizer, prefix);
    const needs = needsOf[exact ? 'key' : 'keys'](prefix);
    return this.follow(
      { open, keys: prefix, requires, findMissing, needs },
      { ...options, tenant: tenantOf(prefix) },
      signal,
    );
  }

  private async *follow<Item, Key>(
    followed: Followed<Item, Key>,
    options: WatchOptions & InTenant,
    signal: AbortSignal,
  ): AsyncGenerator<WatchEvent<Item, Key>> {
    const { watches, guards, leader, deadlines } = this.collaborators;
    const { keys, requires } = followed;
    // A new watch of keys begins as a read does. Those of the catalog also serve DNS, and must open without a leader.
    const start = keys === undefined || options.fromRevision || options.isStale ? this.stale : LINEARIZABLE;
    const admitted = this.admit(requires, start);
    // The call has left the pipeline, and its deadline with it.
    const granted = await (start === LOCAL ? admitted : withApiErrors(() => deadlines.limit(admitted, 'read')));
    const guard = guards.of(granted, keys === undefined ? undefined : [keys]);
    const leave = watches.admit(guard.grant);
    const forget =
      keys === undefined
        ? undefined
        : watches.keyWatchers.add({ name: keys, isPrefix: true }, watcherOf(this.caller, guard.grant));
    const over = new AbortController();
    guard.watch(() => over.abort());
    let failure: StateError | undefined;
    const unwatch = options.isStale
      ? undefined
      : leader.add((error) => {
          failure = error;
          over.abort();
        });
    const either = AbortSignal.any([signal, over.signal]);
    try {
      const { history, fromRevision } = await this.startOf(followed, guard.grant, options, either);
      const { subject, release } = await withApiErrors(() => followed.open(guard.grant));
      try {
        const missingPermission = followed.findMissing(guard.grant);
        if (missingPermission) noteWatch(guard.grant, followed.needs, watches.view.tables);
        if (fromRevision > 0) await subject.recall(fromRevision);
        // One write can wake thousands of watches, so this loop saves them the further generator of `guard.stream`.
        for await (const event of watchSubject(subject, fromRevision, either)) {
          if (failure || guard.allowsOutput() !== true) break;
          yield missingPermission ? { ...event, history, missingPermission } : { ...event, history };
        }
        if (failure) throw new ApiError({ code: 'UNAVAILABLE' }, failure.message, { cause: failure });
      } finally {
        release();
      }
    } finally {
      unwatch?.();
      forget?.();
      guard.release();
      leave();
    }
  }

  /** Returns where a watch resumes. From revision 0, it starts with a snapshot. */
  private async startOf(
    { keys }: Pick<Followed<unknown, unknown>, 'keys'>,
    grant: Grant,
    { tenant = DEFAULT_TENANT, ...options }: WatchOptions & InTenant,
    signal: AbortSignal,
  ): Promise<{ readonly history: string; readonly fromRevision: number }> {
    const { watches } = this.collaborators;
    const { authorizer } = grant;
    const staged = keys === undefined ? 1 : stagedAt(watches.view.tables);
    // With other rules, or other values for some clients, a client has seen other items.
    const common = staged > 1 ? `${watches.history}.${staged}` : watches.history;
    const history = authorizer.isUnlimited ? common : `${common}@${authorizer.id}`;
    const isKnown = (options.history ?? history) === history;
    const { fromRevision = 0 } = options;
    const mayResume = keys === undefined || mayResumeKeys(grant, keys, fromRevision);
    const asked = isKnown && mayResume ? fromRevision : 0;
    await watches.catchUp(asked, signal);
    return { history, fromRevision: asked < resumptionStart(watches.view.tables, tenant) ? 0 : asked };
  }
}
