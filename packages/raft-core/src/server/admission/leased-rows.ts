import { isDeepStrictEqual } from 'node:util';
import { isLeasedNode, leasedNodeOf, type HealthCheck, type ServiceInstance, type Unindexed } from '@tribune/model';
import type { Command, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

/** What a command writes to the nodes of leased instances. */
export interface LeasedRows {
  readonly instances: readonly Pick<ServiceInstance, 'id' | 'address'>[];
  readonly checks: readonly Unindexed<HealthCheck>[];
}

type AddressTest = (address: string) => boolean;

export function leasedRowsOf(command: Command): LeasedRows {
  if (command.type === 'register' && isLeasedNode(command.node.node))
    return { instances: command.service ? [command.service] : [], checks: command.checks };
  const operations = command.type === 'txn' ? command.operations : [];
  const written = operations.filter((one) => 'verb' in one && (one.verb === 'set' || one.verb === 'cas'));
  return {
    instances: written.flatMap((one) => (one.kind === 'service' && isLeasedNode(one.node) ? [one.service] : [])),
    checks: written.flatMap((one) => (one.kind === 'check' && isLeasedNode(one.check.node) ? [one.check] : [])),
  };
}

const addressOf = (id: StoredName, { services }: ReadTables): string =>
  services.get(leasedNodeOf(id), id)?.address ?? '';

/** Returns the instances that are new at such an address. */
export const movedInstances = ({ instances }: LeasedRows, tables: ReadTables, isMeant: AddressTest) =>
  instances.filter(({ id, address }) => address !== addressOf(id, tables) && isMeant(address));

/** Whether an instance that stays at such an address gets a new or changed check. */
export function hasNewCheck({ instances, checks }: LeasedRows, tables: ReadTables, isMeant: AddressTest): boolean {
  // Another operation of a transaction can put the instance back.
  const leaves = (serviceId: StoredName): boolean => {
    const written = instances.filter(({ id }) => id.toLowerCase() === serviceId.toLowerCase());
    return written.length > 0 && !written.some(({ address }) => isMeant(address));
  };
  return checks.some(
    (check) =>
      isRun(check) && isNew(check, tables) && isMeant(addressOf(check.serviceId, tables)) && !leaves(check.serviceId),
  );
}

export const isRun = ({ definition }: Pick<HealthCheck, 'definition'>): boolean => Object.keys(definition).length > 0;

function isNew({ node, checkId, serviceId, definition }: Unindexed<HealthCheck>, { checks }: ReadTables): boolean {
  const before = checks.get(node, checkId);
  return before?.serviceId !== serviceId || !isDeepStrictEqual(before.definition, definition);
}
