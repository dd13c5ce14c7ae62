import type { Metrics } from '@tribune/platform';

export type JournalMetrics = ReturnType<typeof journalMetrics>;

export function journalMetrics(metrics: Metrics) {
  return {
    changes: metrics.counter('tribune_journal_changes_total', 'Changes that were written to the history'),
    failures: metrics.counter('tribune_journal_failures_total', 'Writes to the history that failed'),
    waitingBytes: metrics.gauge('tribune_journal_waiting_bytes', 'Memory of changes that are not in the history yet'),
    bytes: metrics.gauge('tribune_journal_bytes', 'Size of all changes in the history, before compression'),
    gaps: metrics.gauge('tribune_journal_gaps', 'Ranges of revisions that are missing in the history'),
  };
}
