import type { KvOperation } from '../../checkers/kv-history';
import type { History, Reading, Rollback, Subscription, TokenLife } from '../history';
import { allReadings, describe, seconds, type Checker } from './findings';

/** Once a restore is acknowledged, no default read returns what it has undone. */
export const completeRestores: Checker = function* (history) {
  for (const { toMs, undone } of history.rollbacks.filter((one) => isFinal(history, one)))
    for (const reading of allReadings(history))
      if (reading.isLinearizable && reading.sentMs > toMs && undone.some((version) => version === reading.outcome))
        yield `${describe(reading)}, which a restore had undone by ${seconds(toMs)}`;
};

/** Another backup that was saved before this restore can have what it undid, and brings that back if it is restored later. */
const isFinal = ({ rollbacks }: History, rollback: Rollback): boolean =>
  !rollbacks.some((other) => other !== rollback && other.fromMs < rollback.toMs && other.toMs > rollback.fromMs);

/** The history without the promises that its restores and rebuilds have lifted. All others still hold across them. */
export const stillPromised = (history: History): History =>
  history.rollbacks
    .map((rollback) => endedBy(rollback, history.recoveredMs))
    .reduce(
      (rest, rollback) => withoutUndone(rollback.isRebuild ? withoutBlank(rest, rollback) : rest, rollback),
      history,
    );

/** A restore with an unknown outcome has happened or failed by the time that the cluster has recovered. */
const endedBy = (rollback: Rollback, atMs: number): Rollback => ({ ...rollback, toMs: Math.min(rollback.toMs, atMs) });

const changed = (history: History, changes: Partial<History>): History => Object.assign({}, history, changes);

function withoutUndone(history: History, rollback: Rollback): History {
  const { fromMs, toMs, isRebuild } = rollback;
  return changed(history, {
    operations: operationsOutside(history.operations, rollback),
    writes: history.writes.map((write) =>
      write.acknowledgedMs >= fromMs && write.sentMs <= toMs ? { ...write, acknowledgedMs: Infinity } : write,
    ),
    // A running cluster keeps its sessions and locks.
    tenures: history.tenures.map((tenure) =>
      tenure.sentMs <= toMs && (isRebuild || tenure.kind === 'lease')
        ? { ...tenure, validUntilMs: Math.min(tenure.validUntilMs, fromMs) }
        : tenure,
    ),
  });
}

function operationsOutside(operations: readonly KvOperation[], { fromMs, toMs }: Rollback): KvOperation[] {
  const keysOf = (isChosen: (one: KvOperation) => boolean) =>
    new Set(operations.filter(isChosen).map(({ key }) => key));
  const begun = keysOf(({ calledAt }) => calledAt <= toMs);
  const unfinished = keysOf(({ answer, calledAt, returnedAt }) => (answer ? returnedAt : calledAt) >= fromMs);
  return operations.filter(({ key }) => !begun.has(key) || !unfinished.has(key));
}

/** Rebuilt servers know no token for a while, and one that was deleted after the backup may return. */
function lifeAcross(life: TokenLife, { fromMs, toMs }: Rollback): TokenLife {
  const { createdMs, deletionSentMs, deletedMs } = life;
  const mayVanish = createdMs > 0 && life.creationSentMs <= toMs;
  return {
    ...life,
    deletionSentMs: mayVanish ? Math.min(deletionSentMs, fromMs) : deletionSentMs,
    deletedMs: deletedMs >= fromMs && deletionSentMs <= toMs ? Infinity : deletedMs,
  };
}

function withoutBlank(history: History, rollback: Rollback): History {
  const { fromMs, toMs } = rollback;
  const isOutside = ({ sentMs, receivedMs }: Pick<Reading, 'sentMs' | 'receivedMs'>): boolean =>
    receivedMs < fromMs || sentMs > toMs;
  const resumed = (one: Subscription): Subscription => ({
    ...one,
    openedMs: one.closedMs < fromMs ? one.openedMs : Math.max(one.openedMs, toMs),
    readings: one.readings.flatMap((reading) => {
      if (isOutside(reading)) return [reading];
      return typeof reading.outcome === 'number' ? [{ ...reading, isLinearizable: false }] : [];
    }),
  });
  return changed(history, {
    tokens: new Map([...history.tokens].map(([secret, life]) => [secret, lifeAcross(life, rollback)])),
    readings: history.readings.filter(isOutside),
    subscriptions: history.subscriptions.map(resumed),
    tenures: history.tenures.map((one) => (one.sentMs > toMs ? one : { ...one, fencingToken: undefined })),
    indexes: history.indexes.filter(({ sentMs }) => sentMs > toMs),
    failures: history.failures.filter(({ sentMs }) => sentMs > toMs || sentMs < fromMs),
    censuses: history.censuses.filter((census) => census.kind === 'voters' || isOutside(census)),
  });
}
