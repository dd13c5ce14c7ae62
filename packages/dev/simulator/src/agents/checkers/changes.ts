import type { History, Reading, Subscription, Write } from '../history';
import { TOKENS } from '../settings';
import {
  allReadings,
  describe,
  describeFailure,
  isDownRefusal,
  lastBefore,
  mayInclude,
  nameOf,
  seconds,
  type Checker,
} from './findings';

/** The manual says "about 10 to 20 s" for an agent to tell its clients that it is cut off. */
const CUT_OFF_MS = 30_000;
/** In a healthy cluster, a change reaches everybody within this time. */
const LAG_MS = 2_000;
const SLICES = 4;

/** When an agent must have reacted to something. It has the full time again after each of its outages. */
const reactionMs = ({ outages }: History, agent: string, sinceMs: number): number =>
  outages
    .filter((outage) => outage.agent === agent)
    .reduce(
      (endMs, { fromMs, toMs }) => (fromMs < endMs ? Math.max(endMs, toMs + CUT_OFF_MS) : endMs),
      sinceMs + CUT_OFF_MS,
    );

/** Whether default reads succeeded at an agent all through the time that it has to react, so that it knew of a leader. */
function reachedLeader({ readings, outages }: History, agent: string, sinceMs: number): boolean {
  if (outages.some((one) => one.agent === agent && one.fromMs < sinceMs + CUT_OFF_MS && one.toMs > sinceMs))
    return false;
  const own = readings.filter((one) => one.agent === agent && one.isLinearizable && typeof one.outcome === 'number');
  const sliceMs = CUT_OFF_MS / SLICES;
  return Array.from({ length: SLICES }, (_, slice) => sinceMs + slice * sliceMs).every((fromMs) =>
    own.some(({ sentMs, receivedMs }) => sentMs >= fromMs && receivedMs < fromMs + sliceMs),
  );
}

/** Whether the agent may have been in an outage during a read, and so have given a stored answer of any age. */
const mayBeStored = ({ readings }: History, { agent, sentMs, receivedMs }: Reading): boolean =>
  readings.some(
    (one) =>
      one.agent === agent &&
      one.sentMs < receivedMs + CUT_OFF_MS / SLICES &&
      one.receivedMs > sentMs - CUT_OFF_MS / SLICES &&
      one.isLinearizable &&
      (one.outcome === 'failed' || one.receivedMs - one.sentMs > LAG_MS),
  );

/** Until when a subscriber must have got a write or an error. */
function deadlineOf(history: History, { agent, openedMs, failsWhenCutOff }: Subscription, write: Write): number {
  const dueMs = Math.max(write.acknowledgedMs, openedMs);
  const healthyMs = Math.max(dueMs, history.recoveredMs) + LAG_MS;
  const mustReact = failsWhenCutOff || reachedLeader(history, agent, dueMs);
  return mustReact ? Math.min(healthyMs, reactionMs(history, agent, dueMs)) : healthyMs;
}

/** A read or a write gets a response or an error in time, whatever has happened to the servers. */
export const noHangs: Checker = function* (history) {
  for (const reading of history.readings)
    if (reading.receivedMs > reactionMs(history, reading.agent, reading.sentMs)) yield describe(reading);
  for (const { request, agent, sentMs, receivedMs } of history.writeRequests)
    if (receivedMs > reactionMs(history, agent, sentMs))
      yield `${request} at ${agent}, sent at ${seconds(sentMs)}, had not ended before ${seconds(receivedMs)}`;
};

/**
 * A blocking query, an event stream, a gRPC watch or a proxy gets every change in time, or else an error. DNS and the
 * other reads that may lag get it in time if their agent knows of a leader.
 */
export const noMissedChanges: Checker = function* (history) {
  for (const reading of history.readings) {
    const { outcome, agent, isLinearizable, sentMs } = reading;
    const last = isLinearizable ? undefined : lastBefore(history, reading, sentMs - CUT_OFF_MS);
    const lags = last && typeof outcome === 'number' && !mayInclude(history, outcome, last);
    if (lags && reachedLeader(history, agent, sentMs - CUT_OFF_MS) && !mayBeStored(history, reading))
      yield describe(reading);
  }
  for (const subscription of history.subscriptions) {
    if (subscription.token === TOKENS.stranger) continue;
    const hasBy = (write: Write, deadlineMs: number): boolean =>
      deadlineMs >= subscription.closedMs ||
      subscription.readings.some(
        ({ outcome, receivedMs }) =>
          receivedMs <= deadlineMs && typeof outcome === 'number' && mayInclude(history, outcome, write),
      );
    // The real deadline is never earlier than the first, and is slow to compute in a long history.
    const missed = history.writes.find(
      (write) =>
        write.subject === subscription.subject &&
        !hasBy(write, Math.max(write.acknowledgedMs, subscription.openedMs) + LAG_MS) &&
        !hasBy(write, deadlineOf(history, subscription, write)),
    );
    if (missed)
      yield (
        `${nameOf(subscription)}, open from ${seconds(subscription.openedMs)} to ${seconds(subscription.closedMs)}, ` +
        `did not get ${missed.version} of ${seconds(missed.acknowledgedMs)} by ${seconds(deadlineOf(history, subscription, missed))}`
      );
  }
};

/** A stream delivers each change once and in order, also across a resumption. Only amid faults may it send a snapshot instead. */
export const completeStreams: Checker = function* ({ bursts, recoveredMs }) {
  for (const { via, sentMs, written, changes, snapshots } of bursts) {
    const name = `the ${via} from ${seconds(sentMs)}`;
    const values = new Set(changes.map(({ value }) => value));
    if (sentMs < recoveredMs && (snapshots > 1 || !values.has(written.at(-1)!))) continue;
    const missed = written.filter((value) => !values.has(value));
    if (missed.length > 0) yield `${name} has skipped ${missed.length} of ${written.length} changes`;
    if (
      values.size < changes.length ||
      changes.some(({ revision }, at) => at > 0 && revision <= changes[at - 1]!.revision)
    )
      yield `${name} has repeated or reordered changes`;
  }
};

function failsOrLags(history: History, reading: Reading): boolean {
  const { outcome, token, sentMs } = reading;
  if (typeof outcome !== 'number')
    return (outcome === 'failed' || isDownRefusal(reading)) && (token === TOKENS.application || token === TOKENS.dns);
  const last = lastBefore(history, reading, sentMs - LAG_MS);
  return last !== undefined && !mayInclude(history, outcome, last);
}

/** In a partition, the agents that reach the majority soon serve current reads again, even if their server is cut off. */
export const majorityServes: Checker = function* (history) {
  for (const { agents, fromMs, toMs } of history.majorities)
    for (const reading of history.readings) {
      const isDue = agents.includes(reading.agent) && reading.sentMs > fromMs + CUT_OFF_MS && reading.receivedMs < toMs;
      if (isDue && failsOrLags(history, reading)) yield describe(reading);
    }
};

/** Once the cluster has had time to recover, every request succeeds, no read lags, and every agent sees all others healthy. */
export const convergence: Checker = function* (history) {
  const { recoveredMs, endMs, servers, agents } = history;
  const isLate = ({ sentMs }: { readonly sentMs: number }): boolean => sentMs > recoveredMs && sentMs < endMs;
  for (const failure of history.failures.filter(isLate)) yield describeFailure(failure);
  for (const { subject, sentMs, acknowledgedMs } of history.writes.filter(isLate))
    if (acknowledgedMs === Infinity) yield `a write of the ${subject} at ${seconds(sentMs)} has failed`;
  for (const reading of allReadings(history).filter(isLate)) if (failsOrLags(history, reading)) yield describe(reading);
  for (const { kind, agent, sentMs, nodes } of history.censuses.filter(isLate))
    if (nodes?.toSorted().join() !== (kind === 'voters' || kind === 'servers' ? servers : agents).toSorted().join())
      yield `at ${seconds(sentMs)}, the ${kind} at ${agent} are: ${nodes?.join() ?? 'unknown'}`;
};
