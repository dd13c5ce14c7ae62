import type { MetricReading, Metrics } from '@tribune/platform';
import { DenialLog, type Denial } from './denial-log';
import type { Lack } from './lack';

/** The processes of a node already gather their metrics, so their denials take the same way. No scrape shows them. */
export const DENIALS_READING = 'tribune_acl_denial_timestamp_ms';
const PRECISION_MS = 1_000;

const logs = new WeakMap<Metrics, DenialLog>();

/** Returns the function with which a server's process notes what the token with an accessor lacks. */
export function noteDenialsIn(
  metrics: Metrics,
  nowMs: () => number,
): (accessor: string, lacks: readonly Lack[]) => void {
  const log = logs.get(metrics) ?? new DenialLog(PRECISION_MS);
  logs.set(metrics, log);
  metrics.unlisted(DENIALS_READING, () =>
    log.all().map(({ token, lack, atMs }) => ({ labels: { token, lack: JSON.stringify(lack) }, value: atMs })),
  );
  return (accessor, lacks) => void log.note(accessor, lacks, nowMs());
}

/** Returns the denials in that reading. Their tokens are accessors. */
export function denialsIn(reading: MetricReading | undefined): readonly Denial[] {
  const { values = [] } = reading ?? {};
  return values.map(({ labels, value }) => ({
    token: String(labels.token),
    lack: JSON.parse(String(labels.lack)) as Lack,
    atMs: value,
  }));
}
