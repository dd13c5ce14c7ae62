import { NAMESPACE, namespaceEntryName, namespaceOfEntry, TENANCY } from '@tribune/model';
import { namespaceOf, type DeltaOf, type EntryRow, type ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME, type Tenant } from '@tribune/tenancy';

/** The request rates in the quotas of namespaces. */
export class NamespaceRates {
  private readonly rates = new Map<string, number>();

  get isEmpty(): boolean {
    return this.rates.size === 0;
  }

  rateOf(tenant: Tenant): number | undefined {
    return this.isEmpty ? undefined : this.rates.get(namespaceEntryName(tenant));
  }

  read(tables: ReadTables): void {
    this.rates.clear();
    for (const row of tables.entries.ofKind(NAMESPACE)) this.update(row, tables);
  }

  take({ row }: DeltaOf<'entries'>, tables: ReadTables): void {
    if (row.kind === TENANCY.kind) this.read(tables);
    else if (row.kind === NAMESPACE) this.update(row, tables);
  }

  private update({ name }: EntryRow, tables: ReadTables): void {
    const rate = namespaceOf(tables, namespaceOfEntry(name))?.Quota?.RequestsPerSecond;
    if (rate) this.rates.set(name, rate);
    else this.rates.delete(name);
  }
}

/** Returns the namespace whose request rate a token uses wherever it reads. A token of `default` uses that of its target. */
export const teamOf = ({ tenant }: { readonly tenant?: Tenant | undefined }): Tenant | undefined =>
  tenant && tenant.namespace !== DEFAULT_NAME ? tenant : undefined;
