import { quoteGo } from '@tribune/http-api';
import { namespaceEntryName, QUOTA_EXCEEDED, type Quota } from '@tribune/model';
import {
  noAmounts,
  RESOURCES,
  STATUS_BYTES,
  usageIn,
  type Amounts,
  type Command,
  type View,
} from '@tribune/state-store';
import { DEFAULT_NAME, type Tenant } from '@tribune/tenancy';
import type { Write } from '../write';
import type { Demand } from './demand';
import { Unapplied } from './holds';

/** What a write asks of a namespace that has a quota. */
export interface Claim extends Demand {
  readonly tenant: Tenant;
  readonly quota: Quota;
  readonly isLock: boolean;
}

/** A full namespace must still elect its leaders, so this many sessions and lock keys of this size fit beyond its quota. */
const LOCKS_MAX = 64;
const LOCK_BYTES_MAX = 1_024;

/** Returns whether a command only creates a session or acquires keys. */
export function takesLock(command: Command): boolean {
  if (command.type === 'kv') return command.operation.verb === 'lock';
  if (command.type !== 'txn') return command.type === 'session-create';
  return command.operations.every(
    (one) => one.kind === 'kv' && (one.operation.verb === 'lock' || !('value' in one.operation)),
  );
}

/** Returns by how much a write may exceed the quota. */
function roomFor({ net, isFirstCheck, isLock }: Claim, usage: Amounts): Partial<Amounts> {
  // A first check is a health update, for which each instance has some room.
  if (isFirstCheck && net.Bytes <= STATUS_BYTES) return { Bytes: usage.Instances * STATUS_BYTES };
  if (!isLock || net.Bytes > LOCK_BYTES_MAX) return {};
  // A key stays after its release, but sessions are bounded by their number, however far the namespace is above its quota.
  if (net.Sessions > 0 && usage.Sessions < LOCKS_MAX) return { Bytes: Infinity };
  return { Keys: LOCKS_MAX, Bytes: 2 * LOCKS_MAX * LOCK_BYTES_MAX };
}

/** What the unapplied writes of one namespace can add at most. */
interface Reserved {
  readonly amounts: Amounts;
  readonly writes: Unapplied;
}

/** Compares writes with the quotas of their namespaces. The usage of the applied tables lacks the writes that are still in the log. */
export class Quotas {
  private readonly reserved = new Map<string, Reserved>();
  private readonly claims = new Map<Write, readonly Claim[]>();

  constructor(private readonly view: View) {}

  /** Says which limit the write would exceed. A namespace that is above a limit can still be changed, as long as it does not grow. */
  excessOf(claim: Claim): string | undefined {
    const { tenant, quota, net } = claim;
    const usage = usageIn(this.view, tenant);
    const room = roomFor(claim, usage);
    const resource = RESOURCES.find(
      (one) => net[one] > 0 && usage[one] + net[one] > (quota[one] || Infinity) + (room[one] ?? 0),
    );
    if (resource === undefined) return undefined;
    const partition = tenant.partition === DEFAULT_NAME ? '' : ` of partition ${quoteGo(tenant.partition)}`;
    const use = `${usage[resource]} of ${quota[resource]} ${resource.toLowerCase()}`;
    return `${QUOTA_EXCEEDED}: namespace ${quoteGo(tenant.namespace)}${partition} uses ${use}, and the write needs ${net[resource]} more`;
  }

  /** Whether the write fits, whatever the unapplied writes do. Otherwise it must be the only one of its namespace in the log. */
  fitsAnyway({ tenant, quota, growth, isCopied }: Claim): boolean {
    if (isCopied && quota.Bytes) return false;
    const usage = usageIn(this.view, tenant);
    const reserved = this.reserved.get(namespaceEntryName(tenant))?.amounts ?? noAmounts();
    return RESOURCES.every(
      (one) => growth[one] === 0 || usage[one] + reserved[one] + growth[one] <= (quota[one] || Infinity),
    );
  }

  /** Returns undefined if the namespace has no unapplied writes. */
  drained({ tenant }: Claim): Promise<void> | undefined {
    return this.reserved.get(namespaceEntryName(tenant))?.writes.drained();
  }

  reserve(write: Write, claims: readonly Claim[]): void {
    this.claims.set(write, claims);
    for (const { tenant, written } of claims) {
      const name = namespaceEntryName(tenant);
      let reserved = this.reserved.get(name);
      if (!reserved) this.reserved.set(name, (reserved = { amounts: noAmounts(), writes: new Unapplied() }));
      for (const one of RESOURCES) reserved.amounts[one] += written[one];
      reserved.writes.add();
    }
  }

  release(write: Write): void {
    const claims = this.claims.size > 0 ? this.claims.get(write) : undefined;
    if (!claims) return;
    this.claims.delete(write);
    for (const { tenant, written } of claims) {
      const name = namespaceEntryName(tenant);
      const { amounts, writes } = this.reserved.get(name)!;
      for (const one of RESOURCES) amounts[one] -= written[one];
      writes.remove();
      if (writes.isEmpty) this.reserved.delete(name);
    }
  }
}
