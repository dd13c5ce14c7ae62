import { noServer, type Recalled, type StoredAnswers } from '@tribune/replica';
import type { ReadTables } from '@tribune/state-store';
import { chain } from '../chain';
import type { Operation } from '../operation';
import { Forward, TO_SERVER, Waiting } from '../outcome';
import type { CachedQuery } from '../query';
import type { Read } from '../read';
import type { Parts, Stage, Step } from '../stage';
import { granted } from './permission';

/** A blocking query notices this soon that its caller has left. */
const WAIT_STEP_MS = 1_000;

const isDiscovery = ({ reach, isRead }: Operation): boolean => reach.isDiscovery && isRead;

/** Takes the tenant of a token from the stored answers while no server can tell it. */
export const storedToken: Stage<Operation> = ({ stored }, next) => {
  if (!stored) return next;
  return (operation) => {
    if (!stored.outage.isSuspected || !operation.hasTenants || !isDiscovery(operation)) return next(operation);
    const { caller } = operation;
    return stored.loaded.then(() => {
      caller.assumeTenant(stored.tenantOf(caller.token));
      return next(operation);
    });
  };
};

/** Serves a stale or cached discovery read from the stored answers if no server responds, and the replica cannot serve it. */
export const storedRows: Stage<Read> = (parts, next) => {
  const { stored, permits } = parts;
  if (!stored) return next;
  return (read) => {
    if (!stored.outage.isSuspected || !isDiscovery(read.operation)) return next(read);
    const { query, options } = read;
    const isStale = options.consistency === 'stale';
    if ('evaluate' in query || !(isStale || options.cached)) return next(read);
    // The first cached read of a response would wait for a fence.
    const mayBeInView = (isStale || options.isLocal) && (permits !== undefined || stored.areInView(query.topics));
    return chain(mayBeInView ? next(read) : TO_SERVER, (outcome) =>
      outcome instanceof Forward ? recall({ read, query, stored, next }, parts) : outcome,
    );
  };
};

interface Recall {
  readonly read: Read;
  readonly query: CachedQuery<unknown>;
  readonly stored: StoredAnswers;
  readonly next: Step<Read>;
}

async function recall(asked: Recall, parts: Parts): Promise<unknown> {
  const { read, query, stored, next } = asked;
  if (!(await stored.areNeeded())) return next(read);
  const { access, topics } = query;
  // The rows can be those that another token has read.
  const found = access.isFiltered || access.requires ? stored.rows(read.operation.caller.token, topics) : undefined;
  if (found && found.ageMs <= query.storedAgeMsMax) return respond(asked, found, parts);
  // A server's response may be stored instead.
  if (parts.permits) return TO_SERVER;
  throw noServer();
}

async function respond(asked: Recall, found: Recalled<ReadTables>, { clock }: Parts): Promise<unknown> {
  const { read, query } = asked;
  const { options } = read;
  const { value: tables, grant, ageMs } = found;
  read.freshness = { knownLeader: false, lastContactMs: Math.round(ageMs) };
  const { index, response } = await query.evaluateStored(tables, granted(read, grant, tables));
  if (options.index === 0 || index > options.index) return response;
  return new Waiting((send, fail) => void readAfterOutage(asked, clock).then(send, fail));
}

/** Stored rows do not change, so a blocking query waits for a server or for its own end. */
async function readAfterOutage({ read, query, stored }: Recall, clock: Parts['clock']): Promise<unknown> {
  const { operation, options, reader } = read;
  const endMs = clock.monotonicMs() + query.waitMs;
  while (stored.outage.isSuspected && !query.isAbandoned && clock.monotonicMs() < endMs)
    await stored.outage.over(Math.min(WAIT_STEP_MS, endMs - clock.monotonicMs()));
  const outcome = await reader(operation, query, { ...options, index: 0 });
  return outcome instanceof Forward ? new Forward('server', '', 0) : outcome;
}
