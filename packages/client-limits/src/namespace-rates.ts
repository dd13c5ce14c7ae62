import { NAMESPACE, namespaceEntryName, TENANCY, type Namespace } from '@tribune/model';
import { hasTenants, type DeltaOf, type EntryRow, type ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME, type Tenant } from '@tribune/tenancy';

/** The request rates in the quotas of namespaces. */
export class NamespaceRates {
  private readonly rates = new Map<string, number>();
  /** The entry of the namespace `default` stays when the switch is turned off. */
  private hasTenants = false;

  get isEmpty(): boolean {
    return this.rates.size === 0 || !this.hasTenants;
  }

  rateOf(tenant: Tenant): number | undefined {
    return this.isEmpty ? undefined : this.rates.get(namespaceEntryName(tenant));
  }

  read(tables: ReadTables): void {
    this.hasTenants = hasTenants(tables);
    this.rates.clear();
    for (const row of tables.entries.ofKind(NAMESPACE)) this.put(row);
  }

  take({ op, row }: DeltaOf<'entries'>, tables: ReadTables): void {
    if (row.kind === TENANCY.kind) this.hasTenants = hasTenants(tables);
    if (row.kind !== NAMESPACE) return;
    this.rates.delete(row.name);
    if (op === 'put') this.put(row);
  }

  private put({ name, value }: EntryRow): void {
    const rate = (JSON.parse(value) as Namespace).Quota?.RequestsPerSecond;
    if (rate) this.rates.set(name, rate);
  }
}

/** Returns the namespace whose request rate a token uses wherever it reads. A token of `default` uses that of its target. */
export const teamOf = ({ tenant }: { readonly tenant?: Tenant | undefined }): Tenant | undefined =>
  tenant && tenant.namespace !== DEFAULT_NAME ? tenant : undefined;
