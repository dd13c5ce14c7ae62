import { formatTime, quoteGo } from '@tribune/http-api';
import type { JournalApi, JournalPage } from '@tribune/protocol';
import type { Fence } from '@tribune/replica';
import { frozenTables, type ReadTables, type Rows } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { HistoryError } from './history-error';
import type { Moment, PastTable, RowNames, RowSubject } from './past-table';
import { RowJournal, type Reader, type VersionPage } from './row-journal';
import { entryAfter, entryBefore, joined, type RowVersion } from './row-version';
import { ChangeCollector, type FoundRow, type RowsSince } from './rows-since';

export interface VersionQuery {
  readonly limit: number;
  /** Only older versions than this revision. */
  readonly before?: number;
}

export interface RowVersions<T extends PastTable> {
  /** The newest first. */
  readonly versions: readonly RowVersion<T>[];
  /** The proposals and canary values of a key in the time of these versions, the newest first. */
  readonly steps: readonly RowVersion<'entries'>[];
  /** For {@link VersionQuery.before}; undefined if the journal has no older version. */
  readonly next: number | undefined;
  /** The journal has everything since then, except versions that were removed for their number. */
  readonly completeAfterMs: number;
  /** The token may not read the values of older versions, so the list ends before them. @default false */
  readonly isFiltered?: boolean;
}

/** An answer with more bytes of values ends after them. */
const VALUES_BYTES_MAX = 2 << 20;
const STEPS_MAX = 200;

/** The past of rows: the current state, and what the journal knows about how it came about. */
export class RowHistory<T extends PastTable> {
  private readonly journal: RowJournal<T>;

  constructor(
    protected readonly fence: Fence,
    journal: JournalApi,
    private readonly names: RowNames<T>,
  ) {
    this.journal = new RowJournal(journal, names);
  }

  async versions(
    name: StoredName,
    { limit, before = Infinity }: VersionQuery,
    reader: Reader,
  ): Promise<RowVersions<T>> {
    const { revision } = await this.read(name, () => undefined);
    // Revision 0 has no entries, but stands for no condition.
    const query = { throughRevision: Math.max(1, Math.min(before - 1, revision)), order: 'newestFirst' } as const;
    const versions: RowVersion<T>[] = [];
    const steps: RowVersion<'entries'>[] = [];
    let bytes = 0;
    let completeAfterMs = 0;
    for await (const page of this.journal.pages({ name, isPrefix: false }, query, reader)) {
      ({ completeAfterMs } = page);
      steps.push(...page.steps.slice(0, STEPS_MAX - steps.length));
      for (const version of page.versions) {
        const last = versions.at(-1);
        const isFull = versions.length === limit || bytes > VALUES_BYTES_MAX;
        if (last?.revision === version.revision) versions[versions.length - 1] = joined(version, last);
        else if (isFull) {
          const next = last!.revision;
          return { versions, steps: steps.filter((step) => step.revision > next), next, completeAfterMs };
        } else if (version.lacksValues) {
          const oldest = await this.readable(name, version, reader);
          return {
            versions: oldest ? [...versions, oldest] : versions,
            steps: steps.filter((step) => step.revision >= version.revision),
            next: undefined,
            completeAfterMs: Math.max(completeAfterMs, version.timeMs),
            isFiltered: !oldest || entryBefore(version) !== undefined,
          };
        } else versions.push(version);
        bytes += entryAfter(version)?.value.length ?? 0;
      }
    }
    return { versions, steps, next: undefined, completeAfterMs };
  }

  /** Returns a version from before the token's permissions with its value, if it was still current when the token got them. */
  private async readable(name: StoredName, version: RowVersion<T>, reader: Reader): Promise<RowVersion<T> | undefined> {
    if (version.change.op === 'delete') return version;
    try {
      const row = await this.entryAt(name, { revision: version.revision }, reader);
      return row && { ...version, change: { ...version.change, row } };
    } catch (error) {
      if (error instanceof HistoryError) return undefined;
      throw error;
    }
  }

  /** Which rows were different then. */
  async since(subject: RowSubject, moment: Moment, reader: Reader, found?: FoundRow<T>): Promise<RowsSince<T>> {
    const { revision: tablesRevision, value: tables } = await this.read(subject.name, frozenTables);
    const revision =
      'revision' in moment ? moment.revision : await this.revisionAt(subject, moment.timeMs, tablesRevision, reader);
    if (revision > tablesRevision) throw notYet(revision, tablesRevision);
    const collector = new ChangeCollector(this.names, subject.name, revision, (name, row) =>
      found?.(name, row, tables),
    );
    const query = { afterRevision: revision, throughRevision: tablesRevision, order: 'oldestFirst' } as const;
    let begin: VersionPage<T> | undefined;
    for await (const page of this.journal.pages(subject, query, reader)) {
      for (const version of page.versions) collector.add(version);
      // Old entries can be removed meanwhile.
      if (page.completeAfter >= (begin?.completeAfter ?? 0)) begin = page;
    }
    const since = { revision, tables, tablesRevision, changed: collector.changed };
    if (begin!.completeAfter > revision && !this.isCertain(subject, since)) throw notKept(subject, revision, begin!);
    if (!subject.isPrefix && this.isReplaced(subject.name, since)) throw replaced(subject, revision);
    return since;
  }

  /** A row as it was; undefined if it did not exist. */
  async entryAt(name: StoredName, moment: Moment, reader: Reader): Promise<Rows[T] | undefined> {
    return this.entryIn(await this.since({ name, isPrefix: false }, moment, reader), name);
  }

  entryIn({ changed, tables }: RowsSince<T>, name: StoredName): Rows[T] | undefined {
    return changed.has(name) ? changed.get(name)!.entry : this.names.find(tables, name);
  }

  /** The newest change of these rows. */
  async lastChange(subject: RowSubject, reader: Reader): Promise<number> {
    const { revision: throughRevision } = await this.read(subject.name, () => undefined);
    const query = { throughRevision, order: 'newestFirst', limit: 1 } as const;
    for await (const { versions } of this.journal.pages(subject, query, reader))
      if (versions[0]) return versions[0].revision;
    throw new HistoryError({ code: 'NO_SUCH_REVISION' }, `the journal has no change of ${quoteGo(subject.name)}`);
  }

  /** The revision that was current for these rows. */
  private async revisionAt(subject: RowSubject, timeMs: number, through: number, reader: Reader): Promise<number> {
    const query = { throughRevision: through, untilMs: timeMs, order: 'newestFirst', limit: 1 } as const;
    let begin: VersionPage<T> | undefined;
    for await (const page of this.journal.pages(subject, query, reader)) {
      if (page.versions[0]) return page.versions[0].revision;
      begin = page;
    }
    if (timeMs < begin!.completeAfterMs) throw notKept(subject, formatTime(timeMs), begin!);
    return Math.min(begin!.completeAfter, through);
  }

  private read<Result>(name: StoredName, query: (tables: ReadTables) => Result) {
    return this.fence.read([this.names.topicOf(name)], false, query);
  }

  /** Whether a revision before the beginning of the journal is known: the row has not changed since, or only once. */
  private isCertain({ name, isPrefix }: RowSubject, since: RowsSince<T>): boolean {
    if (isPrefix || since.revision < since.tables.indexes.floor) return false;
    const entry = this.entryIn(since, name);
    return entry !== undefined && entry.modifyIndex <= since.revision;
  }

  /** Whether newer versions have taken the place of this one. The journal may have none of them, either. */
  private isReplaced(name: StoredName, { revision, tables, changed }: RowsSince<T>): boolean {
    const known = changed.get(name);
    return known ? !known.isKnown : (this.names.find(tables, name)?.modifyIndex ?? 0) > revision;
  }
}

const notYet = (revision: number, newest: number): HistoryError =>
  new HistoryError({ code: 'NO_SUCH_REVISION' }, `revision ${revision} does not exist yet: the newest is ${newest}`);

function notKept(
  { name }: RowSubject,
  then: number | string,
  { completeAfter, completeAfterMs }: Pick<JournalPage, 'completeAfter' | 'completeAfterMs'>,
) {
  const from = `revision ${completeAfter} of ${formatTime(completeAfterMs)}`;
  return new HistoryError(
    { code: 'NOT_KEPT' },
    `${quoteGo(name)} at ${then} is not known: the journal begins after ${from}`,
  );
}

const replaced = ({ name }: RowSubject, revision: number): HistoryError =>
  new HistoryError(
    { code: 'NOT_KEPT' },
    `${quoteGo(name)} at revision ${revision} is not known any more: too many newer versions have replaced it`,
  );
