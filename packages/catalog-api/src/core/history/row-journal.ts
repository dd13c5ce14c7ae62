import { quoteGo } from '@tribune/http-api';
import { declareSize, systemClock } from '@tribune/platform';
import type { JournalApi, JournalPage, JournalQuery } from '@tribune/protocol';
import { HistoryError } from './history-error';
import type { PastTable, RowNames, RowSubject } from './past-table';
import { versionOf, type RowVersion } from './row-version';

/** Who reads. */
export interface Reader {
  readonly token: string;
  readonly signal?: AbortSignal;
}

export interface VersionPage<T extends PastTable> extends Pick<JournalPage, 'completeAfter' | 'completeAfterMs'> {
  readonly versions: readonly RowVersion<T>[];
  /** These are the proposals and canary values among the changes of keys. */
  readonly steps: readonly RowVersion<'entries'>[];
}

type RowQuery = Omit<JournalQuery, 'subject' | 'kinds' | 'limit' | 'cursor'> & { readonly limit?: number };

/** Entries that are decoded in one turn of the event loop. Each page is a search of its own. */
const PAGE = declareSize({ name: 'catalog-api.rowHistoryPage', default: 1_000, min: 4 });
/** A busier prefix must be read in parts. */
const CHANGES_MAX = 200_000;
/** A search for few changes among very many. Milliseconds. */
const SEARCH_MS = 30_000;

/** The changes of rows in the journal. */
export class RowJournal<T extends PastTable> {
  constructor(
    private readonly journal: JournalApi,
    private readonly names: RowNames<T>,
  ) {}

  /** In pages, of which at least one comes, until the journal has no more. */
  async *pages(rows: RowSubject, query: RowQuery, reader: Reader): AsyncGenerator<VersionPage<T>> {
    const endMs = systemClock.monotonicMs() + SEARCH_MS;
    let read = 0;
    let cursor: string | undefined;
    do {
      const asked = { limit: PAGE.value, ...query, ...this.names.queryOf(rows), cursor };
      const { entries, next, ...complete } = await this.journal.read(asked, reader.token, reader.signal);
      PAGE.observe(entries.length);
      const versions = entries.flatMap((entry) => versionOf(this.names.table, entry) ?? []);
      const steps = versions.length < entries.length ? entries.flatMap((one) => versionOf('entries', one) ?? []) : [];
      yield { ...complete, versions, steps };
      read += entries.length;
      cursor = next;
      if (cursor !== undefined && (read > CHANGES_MAX || systemClock.monotonicMs() > endMs)) throw tooMany(rows.name);
    } while (cursor !== undefined);
  }
}

export const tooMany = (name: string): HistoryError =>
  new HistoryError(
    { code: 'TOO_MANY_CHANGES' },
    `too much has changed since then to find out about ${quoteGo(name)}. Ask for a longer prefix, or a later revision.`,
  );
