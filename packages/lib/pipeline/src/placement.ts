import { serverError } from '@tribune/platform/http-error';
import { DATACENTERS_MAX } from './forwarding';
import type { Operation } from './operation';
import { Forward, TO_SERVER } from './outcome';
import type { Parts } from './stage';

export const NO_PATH = 'No path to datacenter';

/** Returns who must answer an operation by its description, or undefined if this agent may try. */
export function destinationOf(operation: Operation, parts: Parts): Forward | undefined {
  const wanted = otherDatacenterOf(operation, parts);
  if (wanted === undefined) return needsServer(operation, parts) ? TO_SERVER : undefined;
  if (operation.hops < (isOfPrimary(operation, parts) ? DATACENTERS_MAX : 1) && parts.reaches?.(wanted))
    return new Forward('datacenter', wanted);
  if (parts.asksServers) return new Forward('server', wanted);
  throw serverError(NO_PATH);
}

/** Returns whether a process that has the whole state leaves the operation to another one. */
export const isForAnother = (operation: Operation, parts: Parts): boolean =>
  otherDatacenterOf(operation, parts) !== undefined;

function otherDatacenterOf(operation: Operation, parts: Parts): string | undefined {
  const { datacenter: own, primaryDatacenter: primary = own } = parts;
  const wanted = isOfPrimary(operation, parts) ? primary : operation.datacenter;
  return wanted === '' || wanted === own || !operation.reach.dc ? undefined : wanted;
}

const isOfPrimary = ({ shared }: Operation, { datacenter, primaryDatacenter = datacenter }: Parts): boolean =>
  shared === 'configuration' || (shared === 'access' && primaryDatacenter !== datacenter);

function needsServer(operation: Operation, { asksServers, permits, stored }: Parts): boolean {
  if (operation.reach.answeredBy === 'agent' || !asksServers) return false;
  const atAgent = permits && operation.atAgent;
  // Only a server's response tells whether a rebuilt cluster still lacks such an answer.
  if (atAgent === 'withoutAcls')
    return !permits!.areUnrestricted || (operation.reach.isDiscovery && stored?.former !== undefined);
  return !(atAgent === 'replica' || (atAgent === 'proposal' && permits!.areServed));
}
