import type { JournalPage } from '@tribune/protocol';
import { decodeChange, type Tables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { QueryRun } from '../../../core/queries/query-run';
import { EarlierHealth } from './earlier-health';
import type { HealthRecord } from './health-record';
import { severityOfNode, severityOfService } from './severity';
import { touchedBy } from './touched';
import { undo } from './undo';

export interface HealthRecords {
  readonly services: HealthRecord;
  readonly nodes: HealthRecord;
}

/** Changes of one second are undone together: the health of a large service is not found out for each of its instances. */
const STEP_MS = 1_000;

/**
 * Finds out how health was before, by undoing changes. `tables` are a copy for it.
 *
 * @param pages the changes before the state of `tables`, the newest first
 * @param span whether they are of the time of the records, or older
 */
export async function recall(
  pages: AsyncIterable<JournalPage>,
  tables: Tables,
  records: HealthRecords,
  run: QueryRun,
  span: 'recorded' | 'earlier' = 'recorded',
): Promise<void> {
  const services = new EarlierHealth(tables, severityOfService);
  const nodes = new EarlierHealth(tables, severityOfNode);
  const touch = { service: (name: StoredName) => services.touch(name), node: (name: StoredName) => nodes.touch(name) };
  let stepMs = 0;
  const look = (): void => [services, nodes].forEach((health) => health.look(minuteOf(stepMs)));
  for await (const { entries } of pages)
    await run.each(entries, ({ timeMs, change }) => {
      if (Math.abs(stepMs - timeMs) >= STEP_MS) {
        look();
        stepMs = timeMs;
      }
      const undone = decodeChange(change);
      touchedBy(tables, undone, touch);
      undo(tables, undone);
    });
  look();
  const tell = span === 'recorded' ? 'tell' : 'tellLast';
  services[tell](records.services);
  nodes[tell](records.nodes);
}

export const minuteOf = (wallMs: number): number => Math.floor(wallMs / 60_000);
