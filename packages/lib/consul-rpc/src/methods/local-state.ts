import { AccessError, enforce, type AccessControl, type Grant, type Requirement } from '@tribune/acl';
import {
  createPipeline,
  Deadlines,
  hasHiddenRows,
  lacksIn,
  LINEARIZABLE,
  LOCAL,
  readOwnRows,
  type DirectQuery,
  type Freshness,
  type Pipeline,
  type ReadOptions as Consistency,
  type TokenGuard,
} from '@tribune/pipeline';
import { sleep, type Clock, type Random } from '@tribune/platform';
import { RpcError, type StateApi } from '@tribune/protocol';
import { LeaderHold, StateError, Writes } from '@tribune/replica';
import {
  inTenant,
  ownerOfRow,
  type Command,
  type EntryRow,
  type Indexed,
  type ReadTables,
  type View,
  type WatchKey,
} from '@tribune/state-store';
import { DEFAULT_TENANT, isDefaultTenant } from '@tribune/tenancy';
import { CommunityGuard } from '../community-guard';
import type { ConsulAgent } from '../consul-agent';
import { NO_LEADER } from '../http/server-api';
import type { Meta, ReadOptions } from '../structures/read-options';

export interface LocalStateParts {
  readonly datacenter: string;
  readonly view: View;
  readonly state: StateApi;
  readonly access: AccessControl;
  /** Looks elsewhere for a token that is unknown here. */
  readonly findToken: (secret: string) => Promise<void> | undefined;
  /** Is told the time that each query has taken. @default nothing */
  readonly charge?: (token: string, agent: ConsulAgent, ms: number) => void;
  readonly clock: Clock;
  readonly random: Random;
}

type Evaluated<T> = Indexed<T> & { readonly freshness: Freshness; readonly isFiltered: boolean };

/** For blocking queries, as in Consul. Milliseconds. */
const WAIT_MS = 300_000;
const WAIT_MS_MAX = 600_000;
/** How long writes wait for a leader. */
const HOLD_MS = 7_000;
/** A server that has never heard from a leader takes a fence. */
const STALE: Consistency = { ...LINEARIZABLE, consistency: 'stale', maxStaleMs: Number.MAX_SAFE_INTEGER };

/**
 * Reads of this server's own rows. An agent compares some answers with what it has registered, and registers again what differs at
 * all. The HTTP API is of no use for that: its JSON does not tell an empty list from none.
 */
export class LocalState {
  readonly guard: CommunityGuard;
  private readonly writes: Writes;
  private readonly deadlines: Deadlines;
  private readonly access: AccessControl;
  private readonly pipeline: Pipeline;
  private readonly agent: ConsulAgent | undefined;

  constructor(private readonly parts: LocalStateParts) {
    const { state, clock, random } = parts;
    this.guard = new CommunityGuard(parts.view);
    this.writes = new Writes(state, new LeaderHold(clock, random, { leaderHoldMs: HOLD_MS }));
    this.deadlines = new Deadlines(clock, HOLD_MS);
    const { isEnabled, defaultPolicy } = parts.access;
    this.access = { isEnabled, defaultPolicy, resolve: (secret) => this.grant(secret) };
    // Consul's agents ask another server themselves, so a read does not wait for a leader.
    this.pipeline = createPipeline({
      datacenter: parts.datacenter,
      view: parts.view,
      state,
      clock,
      random,
      access: this.access,
      leaderHoldMs: 0,
    });
  }

  /** Returns the same state, whose queries are charged to this agent. */
  for(agent: ConsulAgent): LocalState {
    return Object.create(this, { agent: { value: agent } }) as LocalState;
  }

  /** Lists in these tables have only rows of the default tenant, except for entries: see {@link entriesOfKind}. */
  get tables(): ReadTables {
    return inTenant(this.parts.view.tables, DEFAULT_TENANT);
  }

  get datacenter(): string {
    return this.parts.datacenter;
  }

  get revision(): number {
    return this.parts.view.revision;
  }

  /**
   * The query runs on the rows that the token may read, and again when they or the token change while the client waits. It must
   * therefore check further permissions itself, with the grant that it gets.
   */
  async read<T>(
    options: Pick<ReadOptions, 'Token' | 'AllowStale' | 'MinQueryIndex' | 'MaxQueryTime'>,
    signal: AbortSignal,
    query: (tables: ReadTables, grant: Grant) => Indexed<T>,
  ): Promise<Meta & { readonly value: T }> {
    const { clock } = this.parts;
    const waitMs = Math.min(options.MaxQueryTime / 1e6 || WAIT_MS, WAIT_MS_MAX);
    const untilMs = clock.monotonicMs() + waitMs;
    const evaluated: DirectQuery<Evaluated<T> & { readonly guard: TokenGuard }>['evaluate'] = (tables, read) => {
      const found = query(tables, read.grant);
      read.grant.noteLacks?.(lacksIn(tables));
      const guard = this.pipeline.guards.of(read);
      return { ...found, freshness: read.freshness, guard, isFiltered: hasHiddenRows(tables) };
    };
    let result = await this.evaluate(options.Token, evaluated, options.AllowStale ? STALE : LINEARIZABLE);
    const LastContact = result.freshness.lastContactMs * 1e6;
    for (;;) {
      const { index, value, watch, isFiltered } = result;
      const leftMs = untilMs - clock.monotonicMs();
      if (index > Number(options.MinQueryIndex) || leftMs <= 0 || signal.aborted)
        return { value, Index: index, KnownLeader: true, LastContact, ResultsFilteredByACLs: isFiltered };
      await this.change(watch, leftMs, signal, result.guard);
      result = await this.evaluate(options.Token, evaluated);
    }
  }

  /** What no operation of the HTTP API writes. False if the condition of the command does not hold. */
  write(command: Command, token: string, { node, address }: ConsulAgent): Promise<boolean> {
    return this.deadlines.limit(this.writes.ask(command, { token, origin: { node, address, message: '' } }), 'write');
  }

  /** Throws an `AccessError` for an unknown token. */
  private async grant(secret: string): Promise<Grant> {
    const { access, findToken } = this.parts;
    this.guard.checkToken(secret);
    try {
      return await access.resolve(secret);
    } catch (error) {
      const lookup = error instanceof AccessError && error.code === 'UNKNOWN_TOKEN' ? findToken(secret) : undefined;
      if (!lookup) throw error;
      await lookup;
      this.guard.checkToken(secret);
      return access.resolve(secret);
    }
  }

  /** This check is for methods that do not wait. */
  async require(secret: string, requirement: Requirement): Promise<void> {
    enforce(await this.grant(secret), requirement);
  }

  /** Returns the guard of a stream. Throws an `AccessError` for an unknown token. */
  tokenGuard(token: string): Promise<TokenGuard> {
    return this.evaluate(token, (_tables, read) => this.pipeline.guards.of(read));
  }

  /** Resolves when one of the rows has changed, when `guard` has ended, or when the wait is over. */
  change(watch: readonly WatchKey[], waitMs: number, signal: AbortSignal, guard?: TokenGuard): Promise<void> {
    const { view, clock } = this.parts;
    return sleep(clock, waitMs, signal, (wake) => {
      const unpark = view.park(watch, wake);
      guard?.watch(wake);
      return () => {
        guard?.release();
        unpark();
      };
    });
  }

  /** Runs a query on the rows that the token may read. */
  async evaluate<T>(token: string, evaluate: DirectQuery<T>['evaluate'], options = LOCAL): Promise<T> {
    const query = { topics: [], access: { isFiltered: true }, evaluate: this.charged(token, evaluate) };
    try {
      return await readOwnRows({ pipeline: this.pipeline, access: this.access }, { token, query, options });
    } catch (error) {
      // This server has no leader, has just started, or is stopping.
      throw error instanceof StateError || error instanceof RpcError ? new Error(NO_LEADER) : error;
    }
  }

  private charged<T>(token: string, evaluate: DirectQuery<T>['evaluate']): DirectQuery<T>['evaluate'] {
    const { agent, parts } = this;
    if (!agent) return evaluate;
    return (tables, read) => {
      const startMs = parts.clock.monotonicMs();
      const result = evaluate(tables, read);
      parts.charge?.(token, agent, parts.clock.monotonicMs() - startMs);
      return result;
    };
  }
}

/** Returns the entries of a kind that belong to the default tenant. */
export function entriesOfKind(tables: ReadTables, kind: string): readonly EntryRow[] {
  return tables.entries.ofKind(kind).filter((row) => isDefaultTenant(ownerOfRow(tables, { table: 'entries', row })));
}
