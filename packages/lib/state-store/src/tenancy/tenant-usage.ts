import { TENANCY, type KvEntry } from '@tribune/model';
import { qualify, type Tenant } from '@tribune/tenancy';
import type { CutTree } from '../tables/cut-tree';
import { TABLE_NAMES } from '../tables/tables';
import { cutBy, rowAfter, rowBefore, type Delta } from '../view/delta';
import type { View } from '../view/view';
import { hasFirstQuota } from './quota-version';
import type { TableRow } from './row-tenant';
import { bytesOfKey, bytesOfRow, COUNTED_AS, noAmounts, payerOfRow, RESOURCES, type Amounts } from './row-usage';

const counters = new WeakMap<View, TenantUsage>();

interface Counted extends Amounts {
  keyBytes: number;
}

function countedIn(view: View, tenant: Tenant): Readonly<Counted> {
  let usage = counters.get(view);
  if (!usage) counters.set(view, (usage = new TenantUsage(view)));
  return usage.of(tenant);
}

/** Returns what a namespace uses now, as its quota counts it. The view must have the whole state. */
export function usageIn(view: View, tenant: Tenant): Readonly<Amounts> {
  const { Keys, Bytes, Instances, Sessions, keyBytes } = countedIn(view, tenant);
  return { Keys, Bytes: hasFirstQuota(view.tables, tenant) ? keyBytes : Bytes, Instances, Sessions };
}

/** Returns the bytes of all rows, whatever the quota counts. */
export const totalBytesIn = (view: View, tenant: Tenant): number => countedIn(view, tenant).Bytes;

const nothingCounted = (): Counted => ({ ...noAmounts(), keyBytes: 0 });

function bytesOfKeys(entries: Iterable<KvEntry>): number {
  let bytes = 0;
  for (const entry of entries) bytes += bytesOfKey(entry);
  return bytes;
}

/** Counts all rows once, and then follows the changes. It ends when the state is replaced, or the switch is turned off. */
class TenantUsage {
  /** The keys are the qualifiers of the tenants that have any rows. */
  private readonly amounts = new Map<string, Counted>();
  /** An entry that ends with a session counts for the session's tenant, which the tables no longer tell at that end. */
  private readonly payersBySession = new WeakMap<object, string>();
  private readonly unfollow: () => void;

  constructor(private readonly view: View) {
    for (const table of TABLE_NAMES)
      for (const row of view.tables[table].rows()) this.count({ table, row } as TableRow, 1);
    this.unfollow = view.follow((_, deltas, isReplaced) => (isReplaced ? this.end() : this.follow(deltas)), []);
  }

  of(tenant: Tenant): Counted {
    return this.amounts.get(qualify(tenant, '')) ?? nothingCounted();
  }

  private follow(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      const { table } = delta;
      if (table === 'entries' && delta.op === 'delete' && delta.row.kind === TENANCY.kind) return this.end();
      const [before, after] = [rowBefore(delta), rowAfter(delta)];
      if (after) this.count(delta, 1);
      if (before) this.count({ table, row: before } as TableRow, -1);
      const cut = cutBy(delta);
      if (cut) this.subtract(cut, payerOfRow(this.view.tables, delta));
    }
  }

  /** Reads the keys that were removed or those that the tenant has left, whichever are fewer. */
  private subtract(cut: CutTree, tenant: Tenant): void {
    const amounts = this.of(tenant);
    amounts.Keys -= cut.keyCount;
    const bytes =
      amounts.Keys < cut.keyCount ? amounts.keyBytes - bytesOfKeys(cut.keysLeftTo(tenant)) : bytesOfKeys(cut.keys());
    amounts.keyBytes -= bytes;
    amounts.Bytes -= bytes;
    for (const row of cut.tombstones()) amounts.Bytes -= bytesOfRow({ table: 'tombstones', row });
  }

  private count(of: TableRow, sign: number): void {
    const bytes = bytesOfRow(of);
    const resource = COUNTED_AS[of.table];
    if (bytes === 0 && !resource) return;
    const payer = this.payerOf(of);
    let amounts = this.amounts.get(payer);
    if (!amounts) this.amounts.set(payer, (amounts = nothingCounted()));
    if (resource) amounts[resource] += sign;
    amounts.Bytes += sign * bytes;
    if (of.table === 'kv') amounts.keyBytes += sign * bytes;
    if (sign < 0 && RESOURCES.every((one) => amounts[one] === 0)) this.amounts.delete(payer);
  }

  private payerOf(of: TableRow): string {
    const hasSession = of.table === 'entries' && of.row.session !== '';
    const payer =
      (hasSession ? this.payersBySession.get(of.row) : undefined) ?? qualify(payerOfRow(this.view.tables, of), '');
    if (hasSession) this.payersBySession.set(of.row, payer);
    return payer;
  }

  private end(): void {
    this.unfollow();
    counters.delete(this.view);
  }
}
