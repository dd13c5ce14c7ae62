import type { Tenant } from '@tribune/tenancy';
import type { RowTree } from './row-tree';
import { tenantRanges } from './tenant-ranges';

/**
 * Orders the rows of a table by tenant, and then by their primary keys. While all rows are of the default tenant, the primary tree has
 * that order, so the index has no tree of its own and costs nothing.
 *
 * A `qualifier` is what the names of a tenant begin with, which is '' for the default tenant.
 */
export class TenantIndex<Row> {
  constructor(
    private readonly primary: RowTree<Row>,
    private own?: RowTree<Row>,
  ) {}

  /** Must be called before the row enters the primary tree. */
  set(qualifier: string, key: string, row: Row): void {
    if (qualifier !== '') this.own ??= this.primary.clone();
    this.own?.set(qualifier + key, row);
  }

  delete(qualifier: string, key: string): void {
    this.own?.delete(qualifier + key);
  }

  /** Returns the rows of a tenant, or those from the place `from` on, which is a qualifier followed by a primary key. */
  rows(scope: Tenant, from?: string): IterableIterator<Row> {
    return (this.own ?? this.primary).rowsIn(tenantRanges(scope), from);
  }

  /** Returns the rows of one tenant whose primary keys begin with `prefix`. */
  collect(qualifier: string, prefix: string): Row[] {
    return (this.own ?? this.primary).collect(qualifier + prefix);
  }

  /** @param primary the clone of the primary tree */
  clone(primary: RowTree<Row>): TenantIndex<Row> {
    return new TenantIndex(primary, this.own?.clone());
  }
}
