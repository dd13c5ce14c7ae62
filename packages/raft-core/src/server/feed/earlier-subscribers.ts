/**
 * Agents and datacenters of versions without tenants would take every row for one of the default tenant. Their anti-entropy would
 * remove the services of other namespaces, and a secondary datacenter would apply a team's policies to everything.
 */
import { isDefaultTenant } from '@tribune/model';
import { unavailable } from '@tribune/protocol';
import { decodeDeltas, encodeDeltas, tenantOfRow, type Delta } from '@tribune/state-store';

export const ofDefaultTenant = (deltas: readonly Delta[]): readonly Delta[] =>
  deltas.filter((delta) => isDefaultTenant(tenantOfRow(delta)));

/** The same for the encoded rows of a snapshot. */
export const rowsOfDefaultTenant = (rows: Uint8Array): Uint8Array => encodeDeltas(ofDefaultTenant(decodeDeltas(rows)));

/** The whole state is what a backup is made of, and a backup must not lack rows. */
export const wholeStateRefused = (): Error =>
  unavailable('this cluster has namespaces, which this agent does not know: upgrade it to copy the whole state');
