import type { Tables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { HealthRecord, SeverityOf } from './health-record';
import type { Severity } from './severity';
import { StatusRuns } from './status-runs';

interface Earlier {
  readonly name: StoredName;
  /** At the time that has been reached. */
  severity: Severity;
  /** What came after that, the newest first. */
  readonly later: { readonly minute: number; readonly severity: Severity }[];
}

/** The health of services or nodes while the changes of their rows are undone, from the newest to the oldest. */
export class EarlierHealth {
  private readonly found = new Map<string, Earlier>();
  private readonly touched = new Set<Earlier>();

  constructor(
    private readonly tables: Tables,
    private readonly severityOf: SeverityOf,
  ) {}

  /** Before its rows change. */
  touch(name: StoredName): void {
    const key = name.toLowerCase();
    let earlier = this.found.get(key);
    if (!earlier) this.found.set(key, (earlier = { name, severity: this.severityOf(this.tables, name), later: [] }));
    this.touched.add(earlier);
  }

  /** After the rows have changed. */
  look(minute: number): void {
    for (const earlier of this.touched) {
      const severity = this.severityOf(this.tables, earlier.name);
      if (severity !== earlier.severity) earlier.later.push({ minute, severity: earlier.severity });
      earlier.severity = severity;
    }
    this.touched.clear();
  }

  /** Only the last change of each: for what is older than the record. */
  tellLast(record: HealthRecord): void {
    for (const { name, later } of this.found.values()) if (later[0]) record.recallEarlier(name, later[0].minute);
  }

  tell(record: HealthRecord): void {
    for (const { name, severity, later } of this.found.values()) {
      const runs = new StatusRuns(severity);
      for (const step of later.reverse()) runs.change(step.minute, step.severity);
      if (later.length > 0) record.recall(name, runs);
    }
  }
}
