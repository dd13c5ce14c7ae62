/** Computes what a command would add to a namespace, judged by the applied tables. */
import { entryKind, namespaceEntryName, OVERRIDE_KINDS } from '@tribune/model';
import {
  bytesOf,
  bytesOfRow,
  COUNTED_AS,
  hasFirstQuota,
  isStatusChange,
  limitedBytesAfter,
  limitedBytesBefore,
  noAmounts,
  payerOfRow,
  RESOURCES,
  rowBefore,
  type Amounts,
  type BatchCommand,
  type Command,
  type Delta,
  type EntryRow,
  type ReadTables,
  type TableRow,
} from '@tribune/state-store';
import { isSameTenant, tenantOf, type Tenant } from '@tribune/tenancy';

export interface Demand {
  /** The size of the rows that the command writes. It adds no more than this, whatever is applied before it. */
  readonly written: Amounts;
  /** What the rows that grow would add. */
  readonly growth: Amounts;
  /** The same, less what the command's other rows would free. */
  readonly net: Amounts;
  /** The rate never refuses a health update, an unchanged registration, or a write that makes the namespace smaller. */
  readonly countsForRate: boolean;
  /** Whether the command only gives an instance its first check, without which it counts as healthy. */
  readonly isFirstCheck: boolean;
  /** Whether the command changes what later ones add, because their checks copy its long tags. */
  readonly isCopied: boolean;
}

/** Checks of an instance with shorter tags are at most a few times as large as their command. */
const COPIED_BYTES_MIN = 512;

/** Returns the namespaces whose quotas can refuse a command. `written` are those in which it writes rows. */
export function payersOf(command: Command, written: readonly Tenant[], tables: ReadTables): readonly Tenant[] {
  if (command.type === 'override') return [tenantOf(command.serviceId || command.node)];
  if (command.type === 'batch') return payersOfBatch(command, tables);
  if (command.type !== 'entry-set') return written;
  // No quota may keep an operator from setting limits or purging the history.
  if (entryKind(command.kind)?.write === 'operator') return [];
  return [payerOfRow(tables, { table: 'entries', row: command as Partial<EntryRow> as EntryRow })];
}

function payersOfBatch({ operations, entries }: BatchCommand, tables: ReadTables): readonly Tenant[] {
  const payers = [
    ...operations.flatMap(({ operation }) => (operation.verb === 'cas' ? tenantOf(operation.key) : [])),
    ...entries.flatMap((entry) => payersOf(entry, [], tables)),
  ];
  return [...new Map(payers.map((payer) => [namespaceEntryName(payer), payer])).values()];
}

/** @param deltas the forecast of the command */
export function demandOf(deltas: readonly Delta[], tenant: Tenant, tables: ReadTables): Demand {
  const [written, growth, net] = [noAmounts(), noAmounts(), noAmounts()];
  const count = (resource: keyof Amounts, before: number, after: number, whole = after): void => {
    written[resource] += whole;
    growth[resource] += Math.max(0, after - before);
    net[resource] += after - before;
  };
  const isOwn = (of: TableRow): boolean => isSameTenant(payerOfRow(tables, of), tenant);
  const own = deltas.filter(isOwn);
  const countsAll = !hasFirstQuota(tables, tenant);
  for (const delta of own) {
    const [row, isPut, resource] = [rowBefore(delta), delta.op === 'put', COUNTED_AS[delta.table]];
    // A row can move between namespaces with its session, and makes no room in the new one.
    const wasOwn = row !== undefined && isOwn({ table: delta.table, row } as TableRow);
    if (resource) count(resource, wasOwn ? 1 : 0, isPut ? 1 : 0);
    if (!countsAll && delta.table !== 'kv') continue;
    const before = wasOwn ? limitedBytesBefore(tables, delta) : 0;
    count('Bytes', before, limitedBytesAfter(tables, delta), isPut ? bytesOfRow(delta) : 0);
  }
  const shrinks = RESOURCES.some((one) => net[one] < 0) && RESOURCES.every((one) => net[one] <= 0);
  const requests = own.filter((delta) => isRequest(delta, tables));
  const isFirstCheck = requests.length === 1 && addsFirstCheck(requests[0]!, tables);
  const isRated = countsAll || RESOURCES.some((one) => net[one] > 0) || requests.some(isKeyOrEntry);
  const countsForRate = isRated && requests.length > 0 && !shrinks && !isFirstCheck;
  return { written, growth, net, countsForRate, isFirstCheck, isCopied: countsAll && own.some(changesLongTags) };
}

/** Overrides are entries, too, but a quota from 0.2.0 does not count them. */
const isKeyOrEntry = ({ table, row }: Delta): boolean =>
  table === 'kv' || (table === 'entries' && !row.kind.startsWith(OVERRIDE_KINDS));

/** Agents repeat their registrations, so these count only if they change something. */
function isRequest(delta: Delta, tables: ReadTables): boolean {
  if (delta.op === 'delete' || delta.table === 'tombstones' || isStatusChange(tables, delta)) return false;
  return delta.row !== delta.before || delta.table === 'entries';
}

const addsFirstCheck = ({ table, row }: Delta, { services, checks }: ReadTables): boolean =>
  table === 'checks' &&
  !!services.get(row.node, row.serviceId) &&
  checks.ofInstance(row.node, row.serviceId).length === 0;

const changesLongTags = (delta: Delta): boolean =>
  delta.table === 'services' &&
  delta.op === 'put' &&
  delta.row !== delta.before &&
  bytesOf(delta.row.tags) + bytesOf(delta.row.service) >= COPIED_BYTES_MIN;
