/**
 * In a cluster on one machine, servers run the checks of leased instances at their agents' loopback addresses. The guard cannot
 * tell who has registered an instance, so admission keeps the clients of other machines from using that exemption.
 */
import { isDeepStrictEqual } from 'node:util';
import { isLeasedNode, leasedNodeOf, type HealthCheck, type ServiceInstance, type Unindexed } from '@tribune/model';
import { IpAddress, isLocalClient, isLoopback } from '@tribune/platform';
import type { Command, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { refused, type Finding, type Write } from './write';

interface LeasedRows {
  readonly instances: readonly Pick<ServiceInstance, 'id' | 'address'>[];
  readonly checks: readonly Unindexed<HealthCheck>[];
}

const REFUSAL = refused('only a client on this machine can have servers check a loopback address', false);

export function loopbackCheckRefusal(write: Write, tables: ReadTables): Finding {
  const { address } = write.by.origin;
  if (address === '' || isLocalClient(address) || (write.kind !== 'register' && write.kind !== 'txn')) return undefined;
  return aimsAtLoopback(leasedRowsOf(write.command), tables) ? REFUSAL : undefined;
}

function leasedRowsOf(command: Command): LeasedRows {
  if (command.type === 'register' && isLeasedNode(command.node.node))
    return { instances: command.service ? [command.service] : [], checks: command.checks };
  const operations = command.type === 'txn' ? command.operations : [];
  const written = operations.filter((one) => 'verb' in one && (one.verb === 'set' || one.verb === 'cas'));
  return {
    instances: written.flatMap((one) => (one.kind === 'service' && isLeasedNode(one.node) ? [one.service] : [])),
    checks: written.flatMap((one) => (one.kind === 'check' && isLeasedNode(one.check.node) ? [one.check] : [])),
  };
}

/** Whether an instance with checks moves to an agent's loopback address, or one at such an address gets a new check. */
function aimsAtLoopback({ instances, checks }: LeasedRows, tables: ReadTables): boolean {
  const addressOf = (id: StoredName): string => tables.services.get(leasedNodeOf(id), id)?.address ?? '';
  const moved = instances.filter(({ id, address }) => address !== addressOf(id) && isOfAgent(address, tables));
  if (moved.length > 0 && checks.some(isRun)) return true;
  if (moved.some(({ id }) => tables.checks.ofInstance(leasedNodeOf(id), id).some(isRun))) return true;
  return checks.some((check) => isRun(check) && isNew(check, tables) && isOfAgent(addressOf(check.serviceId), tables));
}

const isRun = ({ definition }: Pick<HealthCheck, 'definition'>): boolean => Object.keys(definition).length > 0;

function isNew({ node, checkId, serviceId, definition }: Unindexed<HealthCheck>, { checks }: ReadTables): boolean {
  const before = checks.get(node, checkId);
  return before?.serviceId !== serviceId || !isDeepStrictEqual(before.definition, definition);
}

function isOfAgent(given: string, { nodes }: ReadTables): boolean {
  const value = isLoopback(given) ? IpAddress.parse(given)?.value : undefined;
  return value !== undefined && [...nodes.rows()].some(({ address }) => IpAddress.parse(address)?.value === value);
}
