/** Computes what a command would add to a namespace, judged by the applied tables. */
import {
  bytesOfKey,
  noAmounts,
  type Amounts,
  type Command,
  type KvOperation,
  type ReadTables,
  type TxnOperation,
} from '@tribune/state-store';
import { DEFAULT_TENANT, isInTenant, isSameTenant, isUnder, type Tenant } from '@tribune/tenancy';

export interface Demand {
  /** The size of the rows that the command writes. It adds no more than this, whatever is applied before it. */
  readonly written: Amounts;
  /** What the rows that grow would add. */
  readonly growth: Amounts;
  /** The same, less what the command's other rows would free. */
  readonly net: Amounts;
}

export function demandOf(command: Command, tenant: Tenant, tables: ReadTables): Demand {
  const rows = new PlannedRows(tenant, tables);
  if (command.type === 'kv') rows.changeKey(command.operation);
  if (command.type === 'txn') for (const operation of command.operations) rows.change(operation);
  if (command.type === 'register' && command.service) rows.changeInstance(command.node.node, command.service.id, 1);
  const demand = rows.demand();
  if (command.type === 'session-create' && isSameTenant(command.session.tenant ?? DEFAULT_TENANT, tenant))
    count(demand, 'Sessions', 0, 1);
  return demand;
}

/** The rows of one tenant as a command leaves them. */
class PlannedRows {
  /** The size of a deleted key is undefined. */
  private readonly keys = new Map<string, number | undefined>();
  private readonly instances = new Map<string, { readonly before: number; readonly after: number }>();

  constructor(
    private readonly tenant: Tenant,
    private readonly tables: ReadTables,
  ) {}

  change(one: TxnOperation): void {
    if (one.kind === 'kv') this.changeKey(one.operation as KvOperation);
    if (one.kind === 'service' && one.verb !== 'get')
      this.changeInstance(one.node, one.service.id, one.verb.startsWith('delete') ? 0 : 1);
  }

  changeKey(operation: KvOperation): void {
    const { key, verb } = operation;
    if (!isInTenant(this.tenant, key)) return;
    if ('value' in operation) this.keys.set(key, bytesOfKey(operation));
    else if (verb === 'delete' || verb === 'delete-cas') this.keys.set(key, undefined);
    else if (verb === 'delete-tree') {
      const known = [...this.keys.keys(), ...this.tables.kv.withPrefix(key).map((row) => row.key)];
      for (const below of known) if (isUnder(key, below)) this.keys.set(below, undefined);
    }
  }

  changeInstance(node: string, id: string, after: number): void {
    if (!isInTenant(this.tenant, id)) return;
    this.instances.set(`${node}\0${id}`.toLowerCase(), { before: this.tables.services.get(node, id) ? 1 : 0, after });
  }

  demand(): Demand {
    const demand = { written: noAmounts(), growth: noAmounts(), net: noAmounts() };
    for (const [key, bytes] of this.keys) {
      const row = this.tables.kv.get(key);
      count(demand, 'Keys', row ? 1 : 0, bytes === undefined ? 0 : 1);
      count(demand, 'Bytes', row ? bytesOfKey(row) : 0, bytes ?? 0);
    }
    for (const { before, after } of this.instances.values()) count(demand, 'Instances', before, after);
    return demand;
  }
}

function count({ written, growth, net }: Demand, resource: keyof Amounts, before: number, after: number): void {
  written[resource] += after;
  growth[resource] += Math.max(0, after - before);
  net[resource] += after - before;
}
