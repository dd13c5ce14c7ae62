import { ANY_CASE, type ServiceInstance } from '@tribune/model';
import { lowerCased, type StoredName } from '@tribune/tenancy';
import { ignoresCase } from '../commands/any-case';
import { compareKeys } from '../tables/order';
import type { ReadTables } from '../tables/tables';
import type { Transaction } from '../transaction/transaction';
import type { Delta } from '../view/delta';
import { GroupHealth, type HealthChange } from './group-health';
import { incidentOf, moveIncident, nextIncident, storeIncident } from './incident';
import { markKept } from './kept-instances';
import { groupSpelling, judgedBy, SERVICE_DEFAULTS, thresholdNamed, thresholdOf, type GroupName } from './thresholds';
import { TouchedInstances } from './touched-instances';

/**
 * Protection against mass failure. If most instances of a service fail at once, their checks are more likely wrong than
 * the instances, and the few others would get all requests. So while less than `ProtectionThreshold` of them are healthy,
 * those that were healthy last are marked (`isProtected`), and answers that leave out unhealthy instances keep them.
 *
 *     a failure ──► incident: who was critical before? ──► below the threshold: the others that do not pass are marked
 *                                                          at the threshold again: no marks
 *
 * Marks and incidents are rows. What this object has in memory is derived from the tables before a command.
 */
export class MassFailureProtection {
  /** By {@link textOf}. Undefined until the tables were read. */
  private groups: Map<string, GroupHealth> | undefined;

  /** To be called before a command. */
  prepare(tables: ReadTables): void {
    if (this.groups) return;
    this.groups = new Map();
    const spelled = groupSpelling(tables);
    for (const { name } of tables.entries.ofKind(SERVICE_DEFAULTS))
      this.guard(tables, spelled(name), thresholdNamed(tables, spelled(name)));
  }

  /** To be called when the command has been applied. `timeMs`: when it was written, if that is known. */
  follow(txn: Transaction, timeMs: number | undefined): void {
    // Marks are changes, too, so the list is read before.
    const configured = txn.deltas.some(isConfiguration) ? txn.deltas.filter(isConfiguration) : [];
    if (configured.some(({ row }) => row.kind === ANY_CASE.kind)) return this.rename(txn, timeMs);
    if (this.groups!.size > 0) this.judge(txn, timeMs);
    const hasCase = !ignoresCase(txn.read);
    for (const { row, op } of configured) {
      // Several spellings are one service, and a new one replaces the others.
      if (hasCase) this.configure(txn, row.name, op === 'put' ? thresholdOf(row) : 0, timeMs);
      else this.configure(txn, lowerCased(row.name), thresholdNamed(txn.read, row.name), timeMs);
    }
  }

  /** To be called when the tables were replaced. */
  reset(): void {
    this.groups = undefined;
  }

  /** Letter case does not count any more: groups of several spellings become one. */
  private rename(txn: Transaction, timeMs: number | undefined): void {
    const spelled = groupSpelling(txn.read);
    const former = inOrder(this.groups!).map(({ name }) => ({
      from: name,
      to: { ...name, service: spelled(name.service) },
    }));
    for (const { from, to } of former) moveIncident(txn, from, to);
    this.reset();
    this.prepare(txn.read);
    for (const { to } of former) if (!this.groupNamed(to)) end(txn, new GroupHealth(to, 0, txn.read), timeMs);
    for (const group of inOrder(this.groups!)) settle(txn, group, [], timeMs);
  }

  private judge(txn: Transaction, timeMs: number | undefined): void {
    const groupOf = (instance: ServiceInstance): GroupHealth | undefined =>
      this.groupNamed(judgedBy(txn.read, instance));
    const touched = new TouchedInstances(txn.read, groupOf);
    for (const delta of txn.deltas) touched.add(delta);
    for (const [group, changes] of touched.changes()) settle(txn, group, changes, timeMs);
  }

  private configure(txn: Transaction, service: StoredName, threshold: number, timeMs: number | undefined): void {
    this.guard(txn.read, service, threshold);
    for (const name of groupsOf(service)) {
      const group = this.groupNamed(name);
      if (!group) continue;
      if (threshold > 0) {
        settle(txn, group, [], timeMs);
        continue;
      }
      end(txn, group, timeMs);
      this.groups!.delete(textOf(name));
    }
  }

  private guard(tables: ReadTables, service: StoredName, threshold: number): void {
    for (const name of groupsOf(service)) {
      const group = this.groupNamed(name);
      if (group) group.threshold = threshold;
      else if (threshold > 0) this.groups!.set(textOf(name), new GroupHealth(name, threshold, tables));
    }
  }

  private groupNamed(name: GroupName): GroupHealth | undefined {
    return this.groups!.get(textOf(name));
  }
}

type EntryDelta = Extract<Delta, { readonly table: 'entries' }>;
const isConfiguration = (delta: Delta): delta is EntryDelta =>
  delta.table === 'entries' && (delta.row.kind === SERVICE_DEFAULTS || delta.row.kind === ANY_CASE.kind);

/** The same on all servers, whatever they have applied since their start. */
const inOrder = (groups: ReadonlyMap<string, GroupHealth>): readonly GroupHealth[] =>
  [...groups].sort(([a], [b]) => compareKeys(a, b)).map(([, group]) => group);

const textOf = ({ members, service }: GroupName): string => `${members}/${service}`;
const groupsOf = (service: StoredName): readonly GroupName[] => [
  { members: 'instances', service },
  { members: 'proxies', service },
];

/** The group has no threshold any more. */
function end(txn: Transaction, group: GroupHealth, timeMs: number | undefined): void {
  settle(txn, group, [], timeMs);
  storeIncident(txn, group.name, undefined);
}

function settle(
  txn: Transaction,
  group: GroupHealth,
  changes: readonly HealthChange[],
  timeMs: number | undefined,
): void {
  const before = incidentOf(txn.read, group.name);
  const after = nextIncident(before, group, changes, { timeMs, index: txn.index });
  if (before?.isProtected || after?.isProtected) markKept(txn, group, changes, { before, after });
  if (after !== before) storeIncident(txn, group.name, after);
}
