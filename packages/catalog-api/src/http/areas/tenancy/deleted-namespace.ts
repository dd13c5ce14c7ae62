import { formatTime, quoteGo } from '@tribune/http-api';
import { NAMESPACE, namespaceEntryName, TENANT_DELETED, type Namespace } from '@tribune/model';
import { notFound } from '@tribune/platform/http-error';
import type { JournalKind, JournalPage, JournalQuery } from '@tribune/protocol';
import { decodeChange, tenantOfRow, type Change, type EntryRow } from '@tribune/state-store';
import { isSameTenant, type Tenant } from '@tribune/tenancy';
import { declareSize } from '@tribune/platform';
import { HistoryError } from '../../../core/history/history-error';
import type { JournalReads } from '../../../core/history/journal-reads';

const PAGE = declareSize({ name: 'catalog-api.deletedNamespacePage', default: 1_000, min: 2 });

type Pages = (query: Omit<JournalQuery, 'limit'>) => AsyncIterable<JournalPage>;

/** The last deletion of a namespace, as the history of this server has it. */
export class DeletedNamespace {
  private constructor(
    private readonly pages: Pages,
    readonly tenant: Tenant,
    /** The entry when it was removed. It was last changed when the deletion began. */
    private readonly row: EntryRow,
    private readonly endRevision: number,
  ) {}

  /** Throws unless the history has the whole deletion. `token` must be that of the servers. */
  static async find(
    journal: JournalReads,
    token: string,
    tenant: Tenant,
    throughRevision: number,
  ): Promise<DeletedNamespace> {
    const pages: Pages = async function* (query) {
      for await (const page of journal.pages({ ...query, limit: PAGE.value, includesDeleted: true }, token)) {
        PAGE.observe(page.entries.length);
        yield page;
      }
    };
    const subject = { of: 'entry', kind: NAMESPACE, name: namespaceEntryName(tenant) } as const;
    let last: JournalPage | undefined;
    for await (last of pages({ subject, throughRevision, order: 'newestFirst' }))
      for (const { change: bytes, revision } of last.entries) {
        const change = decodeChange(bytes);
        if (change.table !== 'entries' || change.op !== 'delete') continue;
        const deleted = new DeletedNamespace(pages, tenant, change.row, revision);
        if (!(JSON.parse(change.row.value) as Namespace).DeletedAt)
          throw notKept(tenant, 'it was deleted with its partition');
        deleted.requireComplete(last);
        return deleted;
      }
    if (last!.completeAfter === 0) throw notFound(`Namespace ${quoteGo(tenant.namespace)} has not been deleted`);
    throw notKept(tenant, `the history begins at ${formatTime(last!.completeAfterMs)}, and has no deletion of it`);
  }

  /** Returns the namespace as it was before. It gets its earlier history back. */
  get value(): Namespace {
    const { DeletedAt: _, ...stored } = JSON.parse(this.row.value) as Namespace;
    return { ...stored, HistoryAfter: stored.HistoryAfter ?? this.row.createIndex };
  }

  /** Yields the rows of these kinds that the deletion removed, in that order. */
  async *rows(kinds: readonly JournalKind[]): AsyncGenerator<Change> {
    const span = { afterRevision: this.row.modifyIndex, throughRevision: this.endRevision };
    for await (const page of this.pages({ ...span, kinds, tenant: this.tenant, order: 'oldestFirst' })) {
      this.requireComplete(page);
      for (const { message, change: bytes } of page.entries) {
        const change = message === TENANT_DELETED ? decodeChange(bytes) : undefined;
        if (change?.op === 'delete' && isSameTenant(tenantOfRow(change), this.tenant)) yield change;
      }
    }
  }

  private requireComplete({ completeAfter, completeAfterMs }: JournalPage): void {
    if (completeAfter > this.row.modifyIndex)
      throw notKept(this.tenant, `the history begins at ${formatTime(completeAfterMs)}, after its deletion began`);
  }
}

const notKept = ({ namespace }: Tenant, why: string): HistoryError =>
  new HistoryError({ code: 'NOT_KEPT' }, `Namespace ${quoteGo(namespace)} cannot be restored: ${why}`);
