import { TENANCY, type KvEntry } from '@tribune/model';
import { DEFAULT_TENANT, localName, qualify, qualifyLike, type Tenant } from '@tribune/tenancy';
import { rowAfter, rowBefore, type Delta, type Rows } from '../view/delta';
import type { View } from '../view/view';

/** The resources that a quota limits. `Bytes` are those of the names and values of keys. */
export const RESOURCES = ['Keys', 'Bytes', 'Instances', 'Sessions'] as const;
export type Amounts = Record<(typeof RESOURCES)[number], number>;

export const noAmounts = (): Amounts => ({ Keys: 0, Bytes: 0, Instances: 0, Sessions: 0 });

export const bytesOfKey = ({ key, value }: Pick<KvEntry, 'key' | 'value'>): number =>
  Buffer.byteLength(localName(key)) + value.length;

const counters = new WeakMap<View, TenantUsage>();

/** Returns what a namespace uses now. The view must have the whole state. */
export function usageIn(view: View, tenant: Tenant): Readonly<Amounts> {
  let usage = counters.get(view);
  if (!usage) counters.set(view, (usage = new TenantUsage(view)));
  return usage.of(tenant);
}

/** Counts all rows once, and then follows the changes. It ends when the state is replaced, or the switch is turned off. */
class TenantUsage {
  /** The keys are the qualifiers of the tenants that have any rows. */
  private readonly amounts = new Map<string, Amounts>();
  private readonly unfollow: () => void;

  constructor(private readonly view: View) {
    const { kv, services, sessions } = view.tables;
    for (const row of kv.rows()) this.countKey(row, 1);
    for (const row of services.rows()) this.countInstance(row, 1);
    for (const row of sessions.rows()) this.countSession(row, 1);
    this.unfollow = view.follow((_, deltas, isReplaced) => (isReplaced ? this.end() : this.follow(deltas)), []);
  }

  of(tenant: Tenant): Amounts {
    return { ...(this.amounts.get(qualify(tenant, '')) ?? noAmounts()) };
  }

  private follow(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      if (delta.table === 'kv') {
        this.countKey(rowAfter(delta), 1);
        this.countKey(rowBefore(delta), -1);
      } else if (delta.table === 'services') {
        this.countInstance(rowAfter(delta), 1);
        this.countInstance(rowBefore(delta), -1);
      } else if (delta.table === 'sessions') {
        this.countSession(rowAfter(delta), 1);
        this.countSession(rowBefore(delta), -1);
      } else if (delta.table === 'entries' && delta.op === 'delete' && delta.row.kind === TENANCY.kind) this.end();
    }
  }

  private countKey(row: KvEntry | undefined, sign: number): void {
    if (row) this.add(qualifyLike(row.key, ''), 'Keys', sign, sign * bytesOfKey(row));
  }

  private countInstance(row: Rows['services'] | undefined, sign: number): void {
    if (row) this.add(qualifyLike(row.id, ''), 'Instances', sign);
  }

  private countSession(row: Rows['sessions'] | undefined, sign: number): void {
    if (row) this.add(qualify(row.tenant ?? DEFAULT_TENANT, ''), 'Sessions', sign);
  }

  private add(qualifier: string, resource: keyof Amounts, count: number, bytes = 0): void {
    let amounts = this.amounts.get(qualifier);
    if (!amounts) this.amounts.set(qualifier, (amounts = noAmounts()));
    amounts[resource] += count;
    amounts.Bytes += bytes;
    if (amounts.Keys + amounts.Instances + amounts.Sessions === 0) this.amounts.delete(qualifier);
  }

  private end(): void {
    this.unfollow();
    counters.delete(this.view);
  }
}
