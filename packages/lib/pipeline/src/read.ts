import { NO_LACKS, VisibleTables, type Grant, type Lack } from '@tribune/acl';
import type { AskedFence, Permit } from '@tribune/replica';
import { inTenant, StagedTables, type ReadTables } from '@tribune/state-store';
import type { Operation, Reader } from './operation';
import type { Query, ReadOptions } from './query';

/** How current the state of a response is. */
export interface Freshness {
  readonly knownLeader: boolean;
  readonly lastContactMs: number;
}

export const FRESH: Freshness = { knownLeader: true, lastContactMs: 0 };

/** A query on its way through the stages. */
export interface Read {
  readonly operation: Operation;
  readonly query: Query<unknown>;
  readonly options: ReadOptions;
  /** Starts the read again. */
  readonly reader: Reader;
  /** On a client agent, the server's permission to read the query's topics from the replica. */
  permit: Permit | undefined;
  /** A read that waits for a subscription asks for its fence meanwhile. */
  fence: AskedFence | undefined;
  freshness: Freshness;
  /** A server has been asked in vain, so the read takes the agent's rows if there are any. */
  readonly hasServerFailed?: boolean;
}

export const isLinearizable = ({ options }: Read): boolean => !options.isLocal && options.consistency !== 'stale';

/** A read that its token may make. Only the stage `permission` produces one. */
export interface GrantedRead extends Readonly<Omit<Read, 'fence'>> {
  readonly grant: Grant;
  /** A key of the read has a canary value, so the result is for this client alone. */
  readonly hasCanary: boolean;
}

/** Whether the token's rules can hide rows from the read. */
const isFiltered = ({ query, grant }: GrantedRead): boolean => query.access.isFiltered && !grant.authorizer.isUnlimited;

/**
 * Returns a function that narrows the state to what a read sees: its tenant's rows, its client's canary values, and of those what
 * its token may read. The tenant comes first, or rows of other tenants would be reported as hidden. A cache can keep the function,
 * because it does not refer to the request.
 */
export function rowsFor(read: GrantedRead): (all: ReadTables) => ReadTables {
  const { accessor, authorizer } = read.grant;
  const { node, address } = read.operation.caller.origin;
  const tenant = read.query.crossesTenants ? undefined : (read.query.tenant ?? read.operation.tenant);
  const client = read.hasCanary ? { node, address, accessor } : undefined;
  const hidesRows = isFiltered(read);
  return (all) => {
    const own = tenant ? inTenant(all, tenant) : all;
    const seen = client ? new StagedTables(own, client) : own;
    return hidesRows ? new VisibleTables(seen, authorizer) : seen;
  };
}

/** Whether a query on the result of {@link rowsFor} has met a row that the token may not read. */
export const hasHiddenRows = (tables: ReadTables): boolean => tables instanceof VisibleTables && tables.hasHidden;

/** Returns what the token lacks for the first of those rows. */
export const lacksIn = (tables: ReadTables): readonly Lack[] =>
  tables instanceof VisibleTables ? tables.lacks : NO_LACKS;
