import { sleep } from '@tribune/platform';
import { noServer, type Question, type Recalled, type StoredAnswers } from '@tribune/replica';
import { chain } from '../chain';
import type { Operation } from '../operation';
import { Forward, TO_SERVER, Waiting, type Outcome } from '../outcome';
import type { CachedQuery } from '../query';
import type { Read } from '../read';
import type { Parts, Stage, Step } from '../stage';
import { granted } from './permission';

/** A blocking query notices this soon that its caller has left. */
const WAIT_STEP_MS = 1_000;

const isDiscovery = ({ reach, isRead }: Operation): boolean => reach.isDiscovery && isRead;

const mayBeNeeded = (stored: StoredAnswers): boolean => stored.outage.isSuspected || stored.former !== undefined;

/** Takes the tenant of a token from the stored answers while no server can tell it. */
export const storedToken: Stage<Operation> = ({ stored }, next) => {
  if (!stored?.hasDiscovery) return next;
  return (operation) => {
    if (!operation.hasTenants || !isDiscovery(operation) || !mayBeNeeded(stored)) return next(operation);
    const { caller } = operation;
    return stored.tenantOf(caller.token).then((tenant) => {
      caller.assumeTenant(tenant);
      return next(operation);
    });
  };
};

/** Serves a stale or cached discovery read from the stored answers while no server responds, or a new cluster lacks its answer. */
export const storedRows: Stage<Read> = (parts, next) => {
  const { stored } = parts;
  if (!stored?.hasDiscovery) return next;
  return (read) => {
    const { query, options } = read;
    if ('evaluate' in query) return query.isStoredAsResponse ? TO_SERVER : next(read);
    if (!isDiscovery(read.operation) || !mayBeNeeded(stored)) return next(read);
    if (!(options.consistency === 'stale' || options.cached)) return next(read);
    return serve({ read, query, question: questionOf(read, query), stored, next, parts });
  };
};

interface Recall {
  readonly read: Read;
  readonly query: CachedQuery<unknown>;
  readonly question: Question;
  readonly stored: StoredAnswers;
  readonly next: Step<Read>;
  readonly parts: Parts;
}

function questionOf({ operation, options }: Read, { access, topics, storedRequest }: CachedQuery<unknown>): Question {
  // The rows can be those that another token has read. A stored response cannot block.
  const takesRows = access.isFiltered || access.requires !== undefined;
  const request = options.index > 0 ? undefined : storedRequest;
  return { secret: operation.caller.token, request, topics, list: operation.path, takesRows };
}

function serve(asked: Recall): Outcome<unknown> {
  const { read, query, question, stored, next } = asked;
  return chain(stored.former?.find(question), (former) => {
    if (former && former.ageMs <= query.storedAgeMsMax) return respond(asked, former);
    if (!stored.outage.isSuspected) return next(read);
    return chain(mayBeInView(asked) ? next(read) : TO_SERVER, (outcome) =>
      outcome instanceof Forward ? recall(asked) : outcome,
    );
  });
}

/** The replica's rows are never older than stored ones. The first cached read of a response would wait for a fence, though. */
const mayBeInView = ({ read: { options }, stored }: Recall): boolean =>
  (options.consistency === 'stale' || options.isLocal) && stored.isLiveUsable;

async function recall(asked: Recall): Promise<unknown> {
  const { query, question, stored } = asked;
  if (!(await stored.areNeeded(question))) return serve(asked);
  const found = stored.recall(question);
  const { caller, namesNamespace } = asked.read.operation;
  // The answer of the namespace `default` could be that of another team's service.
  const isGuessed = caller.isTenantUnknown && !namesNamespace;
  if (found && !isGuessed && found.ageMs <= query.storedAgeMsMax) return respond(asked, found);
  if (!found) return TO_SERVER;
  throw noServer();
}

async function respond(asked: Recall, { value, grant, ageMs }: Recalled): Promise<unknown> {
  // The interface gives a stored response where it would forward the request.
  if (typeof value === 'string') return TO_SERVER;
  const { read, query } = asked;
  const { options } = read;
  read.freshness = { knownLeader: false, lastContactMs: Math.round(ageMs) };
  const { index, response } = await query.evaluateStored(value, granted(read, grant, value));
  if (options.index === 0 || index > options.index) return response;
  return new Waiting((send, fail) => void readAfterOutage(asked).then(send, fail));
}

/** Stored rows do not change, so a blocking query waits for a server that has the answer, or for its own end. */
async function readAfterOutage({ read, query, question, stored, parts: { clock } }: Recall): Promise<unknown> {
  const { operation, options, reader } = read;
  const endMs = clock.monotonicMs() + query.waitMs;
  while (!query.isAbandoned && clock.monotonicMs() < endMs) {
    const stepMs = Math.min(WAIT_STEP_MS, endMs - clock.monotonicMs());
    if (stored.outage.isSuspected) await stored.outage.over(stepMs);
    else if (await stored.former?.find(question)) await sleep(clock, stepMs);
    else break;
  }
  const outcome = await reader(operation, query, { ...options, index: 0 });
  return outcome instanceof Forward ? new Forward('server', '', 0) : outcome;
}
