import { checkKvLinearizability } from '../../checkers/kv-linearizability';
import type { Reading, History } from '../history';
import { TOKENS } from '../settings';
import {
  allReadings,
  describe,
  describeFailure,
  isDownRefusal,
  lastBefore,
  mayInclude,
  seconds,
  writeOf,
  type Checker,
} from './findings';

/** The manual gives DNS this long to notice that its token is deleted. Other reads that may lag are faster. */
const REVOCATION_MS = 2_000;

/** A default read includes every write that was acknowledged before it began, and all clients of a key see one order. */
export const linearizableReads: Checker = function* (history) {
  const verdict = checkKvLinearizability(history.operations);
  if (verdict.kind !== 'linearizable') yield `${verdict.key}: ${'reason' in verdict ? verdict.reason : verdict.kind}`;
  for (const reading of allReadings(history)) {
    const { outcome, subject, receivedMs, sentMs } = reading;
    if (typeof outcome !== 'number') continue;
    const write = writeOf(history, outcome);
    if (write?.subject !== subject || write.sentMs > receivedMs) yield `${describe(reading)}, which nobody had written`;
    const last = reading.isLinearizable ? lastBefore(history, reading, sentMs) : undefined;
    if (last && !mayInclude(history, outcome, last))
      yield `${describe(reading)}, but ${last.version} was acknowledged at ${seconds(last.acknowledgedMs)}`;
  }
};

/** `X-Consul-Index` of a default read never decreases, whichever agents are asked. */
export const risingIndexes: Checker = function* ({ indexes }) {
  const byPath = new Map<string, typeof indexes>();
  for (const later of indexes) {
    const earlier = byPath.get(later.path) ?? [];
    const higher = earlier.find(({ receivedMs, index }) => index > later.index && receivedMs < later.sentMs);
    if (higher)
      yield (
        `${later.path} had index ${higher.index} at ${higher.agent} at ${seconds(higher.receivedMs)}, ` +
        `and ${later.index} at ${later.agent} at ${seconds(later.receivedMs)}`
      );
    earlier.push(later);
    byPath.set(later.path, earlier);
  }
};

/** Whether the token certainly existed, and at every agent, while the request lasted. */
function isTokenValid({ tokens }: History, { token, sentMs, receivedMs, isLinearizable }: Reading): boolean {
  const life = tokens.get(token);
  if (!life) return token !== TOKENS.stranger;
  return receivedMs < life.deletionSentMs && (life.createdMs === 0 || (isLinearizable && life.createdMs <= sentMs));
}

/** A server with a new disk knows no tokens until it has joined the others. */
const isBlank = ({ outages }: History, { agent, sentMs }: Pick<Reading, 'agent' | 'sentMs'>): boolean =>
  outages.some((one) => one.agent === agent && one.kind === 'lost disk' && one.fromMs <= sentMs && sentMs <= one.toMs);

/** No interface tells a valid token that something is missing which has always existed, or refuses it. An error is allowed. */
export const noFalseAnswers: Checker = function* (history) {
  for (const failure of history.failures)
    if (failure.status === 403 && !isDownRefusal(failure) && !isBlank(history, failure)) yield describeFailure(failure);
  for (const reading of allReadings(history)) {
    if (reading.outcome === 'empty' && reading.token !== TOKENS.stranger) yield describe(reading);
    if (
      reading.outcome === 'denied' &&
      !isDownRefusal(reading) &&
      isTokenValid(history, reading) &&
      !isBlank(history, reading)
    )
      yield describe(reading);
  }
};

/**
 * A deleted token gets nothing from a default read, and from no interface what was written after its deletion. In a
 * healthy cluster it gets nothing at all after two seconds. A token of another namespace never gets anything.
 */
export const revocation: Checker = function* (history) {
  for (const reading of allReadings(history)) {
    const { outcome, token, sentMs, isLinearizable } = reading;
    if (typeof outcome !== 'number') continue;
    if (token === TOKENS.stranger) yield `${describe(reading)} from another namespace`;
    const { deletedMs = Infinity } = history.tokens.get(token) ?? {};
    const limitMs = isLinearizable ? deletedMs : Math.max(deletedMs, history.recoveredMs) + REVOCATION_MS;
    if (sentMs >= limitMs || (writeOf(history, outcome)?.sentMs ?? -1) >= deletedMs)
      yield `${describe(reading)}, but the token was deleted at ${seconds(deletedMs)}`;
  }
};
