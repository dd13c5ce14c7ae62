/**
 * In a cluster on one machine, servers run the checks of leased instances at their agents' loopback addresses. The guard cannot
 * tell who has registered an instance, so admission keeps the clients of other machines from using that exemption.
 */
import { leasedNodeOf } from '@tribune/model';
import { IpAddress, isLocalClient, isLoopback } from '@tribune/platform';
import type { ReadTables } from '@tribune/state-store';
import { hasNewCheck, isRun, leasedRowsOf, movedInstances, type LeasedRows } from './leased-rows';
import { refused, type Finding, type Write } from './write';

const REFUSAL = refused('only a client on this machine can have servers check a loopback address', false);

export function loopbackCheckRefusal(write: Write, tables: ReadTables): Finding {
  const { address } = write.by.origin;
  if (address === '' || isLocalClient(address) || (write.kind !== 'register' && write.kind !== 'txn')) return undefined;
  return aimsAtLoopback(leasedRowsOf(write.command), tables) ? REFUSAL : undefined;
}

/** Whether an instance with checks moves to an agent's loopback address, or one at such an address gets a new check. */
function aimsAtLoopback(rows: LeasedRows, tables: ReadTables): boolean {
  const isMeant = (address: string): boolean => isOfAgent(address, tables);
  const moved = movedInstances(rows, tables, isMeant);
  if (moved.length > 0 && rows.checks.some(isRun)) return true;
  if (moved.some(({ id }) => tables.checks.ofInstance(leasedNodeOf(id), id).some(isRun))) return true;
  return hasNewCheck(rows, tables, isMeant);
}

function isOfAgent(given: string, { nodes }: ReadTables): boolean {
  const value = isLoopback(given) ? IpAddress.parse(given)?.value : undefined;
  return value !== undefined && [...nodes.rows()].some(({ address }) => IpAddress.parse(address)?.value === value);
}
