import { DATACENTERS_MAX } from '../forwarding';
import { serverError } from '@tribune/platform/http-error';
import type { Operation } from '../operation';
import { Forward, TO_SERVER } from '../outcome';
import type { Parts, Stage } from '../stage';

export const NO_PATH = 'No path to datacenter';

/** Leaves a request to another datacenter or to a server, unless this agent can answer it. */
export const forwarding: Stage<Operation> = (parts, next) => (operation) =>
  destinationOf(operation, parts) ?? next(operation);

function destinationOf(operation: Operation, parts: Parts): Forward | undefined {
  if (parts.isBesideServers && operation.needsServers) return TO_SERVER;
  const { datacenter: own, primaryDatacenter: primary = own } = parts;
  const { shared, reach } = operation;
  const isOfPrimary = shared === 'configuration' || (shared === 'access' && primary !== own);
  const wanted = isOfPrimary ? primary : operation.datacenter;
  if (wanted === '' || wanted === own || !reach.dc) return needsServer(operation, parts) ? TO_SERVER : undefined;
  if (operation.hops < (isOfPrimary ? DATACENTERS_MAX : 1) && parts.reaches?.(wanted))
    return new Forward('datacenter', wanted);
  if (parts.asksServers) return new Forward('server', wanted);
  throw serverError(NO_PATH);
}

function needsServer(operation: Operation, { asksServers, permits, stored }: Parts): boolean {
  if (operation.reach.answeredBy === 'agent' || !asksServers) return false;
  const atAgent = permits && operation.atAgent;
  // Only a server's response tells whether a rebuilt cluster still lacks such an answer.
  if (atAgent === 'withoutAcls')
    return !permits!.areUnrestricted || (operation.reach.isDiscovery && stored?.former !== undefined);
  return !(atAgent === 'replica' || (atAgent === 'proposal' && permits!.areServed));
}
