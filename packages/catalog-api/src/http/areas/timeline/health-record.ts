import type { ReadTables } from '@tribune/state-store';
import { isInTenant, lowerCased, type StoredName, type Tenant } from '@tribune/tenancy';
import { ABSENT, type Severity } from './severity';
import { StatusRuns } from './status-runs';

export type SeverityOf = (tables: ReadTables, name: StoredName) => Severity;

/** A service or node whose health has changed. */
export interface Changed {
  readonly name: StoredName;
  readonly runs: StatusRuns;
}

/** That are kept. */
export const MINUTES = 60;
/** For older changes, only the last one is known, for a week. */
export const EARLIER_MINUTES = 7 * 24 * 60;

/** A service or node whose health has not changed since this minute. */
export interface LastChange {
  readonly name: StoredName;
  readonly minute: number;
}

/** The present health of all services, or of all nodes, and the last hour of those whose health has changed. */
export class HealthRecord {
  /** Names are case-insensitive: by their lower-case form. */
  private readonly present = new Map<StoredName, Severity>();
  private readonly changed = new Map<StoredName, Changed>();
  private readonly earlier = new Map<StoredName, LastChange>();
  /** Their rows have changed since they were looked at. */
  private touched = new Map<string, StoredName>();

  constructor(private readonly severityOf: SeverityOf) {}

  touch(name: StoredName): void {
    this.touched.set(name.toLowerCase(), name);
  }

  takeTouched(): readonly StoredName[] {
    const names = [...this.touched.values()];
    this.touched = new Map();
    return names;
  }

  /** Its health before all changes that follow. */
  begin(tables: ReadTables, name: StoredName): void {
    const key = lowerCased(name);
    if (!this.present.has(key)) this.present.set(key, this.severityOf(tables, name));
  }

  /** What is known from the time before this record. */
  recall(name: StoredName, runs: StatusRuns): void {
    this.changed.set(lowerCased(name), { name, runs });
  }

  /** What is known from the time before that. */
  recallEarlier(name: StoredName, minute: number): void {
    const key = lowerCased(name);
    if (!this.changed.has(key) && !this.earlier.has(key)) this.earlier.set(key, { name, minute });
  }

  look(tables: ReadTables, name: StoredName, minute: number): void {
    const key = lowerCased(name);
    const before = this.present.get(key) ?? ABSENT;
    const severity = this.severityOf(tables, name);
    if (severity === before) return;
    if (severity === ABSENT) this.present.delete(key);
    else this.present.set(key, severity);
    const { runs } = this.changed.get(key) ?? { runs: new StatusRuns(before) };
    runs.change(minute, severity);
    runs.forget(minute - MINUTES);
    this.changed.set(key, { name, runs });
    this.earlier.delete(key);
  }

  /** A later tenant of the same name must not get this one's past. */
  forget(deleted: Tenant): void {
    for (const known of [this.present, this.changed, this.earlier])
      for (const name of known.keys()) if (isInTenant(deleted, name)) known.delete(name);
  }

  /** Those that exist and have changed after the minute `start`. */
  since(start: number): readonly Changed[] {
    const found: Changed[] = [];
    for (const [key, changed] of this.changed) {
      if (!changed.runs.forget(start)) this.calmDown(key, changed);
      else if (changed.runs.now !== ABSENT) found.push(changed);
    }
    return found;
  }

  /** Those that exist, and have changed in the week before the minute `start` but not since. */
  before(start: number): readonly LastChange[] {
    for (const [key, { minute }] of this.earlier) if (minute < start - EARLIER_MINUTES) this.earlier.delete(key);
    return [...this.earlier.values()];
  }

  private calmDown(key: StoredName, { name, runs }: Changed): void {
    this.changed.delete(key);
    if (runs.now !== ABSENT) this.earlier.set(key, { name, minute: runs.since });
  }
}
