import type { History, Subscription, Write } from '../history';
import { TOKENS } from '../settings';
import { describe, lastBefore, mayInclude, nameOf, seconds, type Checker } from './findings';

/** The manual says "about 10 to 20 s" for an agent to tell its clients that it is cut off. */
const CUT_OFF_MS = 30_000;
/** In a healthy cluster, a change reaches everybody within this time. */
const LAG_MS = 2_000;

/** Until when a subscriber must have got a write or an error. Its agent has the full time again after each outage. */
function deadlineOf(history: History, { agent, openedMs, failsWhenCutOff }: Subscription, write: Write): number {
  const dueMs = Math.max(write.acknowledgedMs, openedMs);
  const healthyMs = Math.max(dueMs, history.recoveredMs) + LAG_MS;
  if (!failsWhenCutOff) return healthyMs;
  const cutOffMs = history.outages
    .filter((outage) => outage.agent === agent)
    .reduce(
      (endMs, { fromMs, toMs }) => (fromMs < endMs ? Math.max(endMs, toMs + CUT_OFF_MS) : endMs),
      dueMs + CUT_OFF_MS,
    );
  return Math.min(healthyMs, cutOffMs);
}

/** A blocking query, an event stream, a gRPC watch or a proxy gets every change in time, or else an error. */
export const noMissedChanges: Checker = function* (history) {
  for (const subscription of history.subscriptions) {
    if (subscription.token === TOKENS.stranger) continue;
    const missed = history.writes.find((write) => {
      const deadlineMs = deadlineOf(history, subscription, write);
      if (write.subject !== subscription.subject || deadlineMs >= subscription.closedMs) return false;
      return !subscription.readings.some(
        ({ outcome, receivedMs }) =>
          receivedMs <= deadlineMs && typeof outcome === 'number' && mayInclude(history, outcome, write),
      );
    });
    if (missed)
      yield (
        `${nameOf(subscription)}, open from ${seconds(subscription.openedMs)} to ${seconds(subscription.closedMs)}, ` +
        `did not get ${missed.version} of ${seconds(missed.acknowledgedMs)} by ${seconds(deadlineOf(history, subscription, missed))}`
      );
  }
};

/** Once the cluster has had time to recover, every request succeeds, no read lags, and every agent sees all others healthy. */
export const convergence: Checker = function* (history) {
  const { recoveredMs, endMs, servers, agents } = history;
  const isLate = ({ sentMs }: { readonly sentMs: number }): boolean => sentMs > recoveredMs && sentMs < endMs;
  for (const { subject, sentMs, acknowledgedMs } of history.writes.filter(isLate))
    if (acknowledgedMs === Infinity) yield `a write of the ${subject} at ${seconds(sentMs)} has failed`;
  for (const reading of [...history.readings, ...history.subscriptions.flatMap(({ readings }) => readings)].filter(
    isLate,
  )) {
    const { outcome, token, sentMs } = reading;
    const last = lastBefore(history, reading, sentMs - LAG_MS);
    const lags = typeof outcome === 'number' && last && !mayInclude(history, outcome, last);
    if (lags || (outcome === 'failed' && (token === TOKENS.application || token === TOKENS.dns)))
      yield describe(reading);
  }
  for (const { kind, agent, sentMs, nodes } of history.censuses.filter(isLate))
    if (nodes?.toSorted().join() !== (kind === 'voters' ? servers : agents).toSorted().join())
      yield `at ${seconds(sentMs)}, the ${kind} at ${agent} are: ${nodes?.join() ?? 'unknown'}`;
};
