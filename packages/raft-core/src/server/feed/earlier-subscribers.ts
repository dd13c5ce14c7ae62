/**
 * Agents and datacenters of versions without tenants would take every row for one of the default tenant. Their anti-entropy would
 * remove the services of other namespaces, and a secondary datacenter would apply a team's policies to everything.
 */
import { PREPARED_QUERY } from '@tribune/model';
import { unavailable } from '@tribune/protocol';
import { decodeDeltas, encodeDeltas, tenantOfRow, type Delta } from '@tribune/state-store';
import { isDefaultTenant } from '@tribune/tenancy';

export const ofDefaultTenant = (deltas: readonly Delta[]): readonly Delta[] =>
  deltas
    .filter((delta) => isDefaultTenant(tenantOfRow(delta)))
    .map((delta) => (isQueryOfTenant(delta) ? ({ table: delta.table, op: 'delete', row: delta.row } as Delta) : delta));

const NAMES_TENANT = /"(?:Namespace|Partition)":"(?!default")[^"]|"SamenessGroup":"[^"]/;

/** Such an agent runs prepared queries itself, and would look for their services in the default tenant. So it learns that they are gone. */
const isQueryOfTenant = ({ table, row }: Delta): boolean =>
  table === 'entries' && row.kind === PREPARED_QUERY && namesTenant(row.value);

function namesTenant(value: string): boolean {
  // Metadata in a query can have members with the same names.
  const withoutMeta = (key: string, member: unknown): unknown => (key.endsWith('Meta') ? undefined : member);
  return NAMES_TENANT.test(value) && NAMES_TENANT.test(JSON.stringify(JSON.parse(value), withoutMeta));
}

/** The same for the encoded rows of a snapshot. */
export const rowsOfDefaultTenant = (rows: Uint8Array): Uint8Array =>
  encodeDeltas(ofDefaultTenant(decodeDeltas(rows)).filter(({ op }) => op === 'put'));

/** The whole state is what a backup is made of, and a backup must not lack rows. */
export const wholeStateRefused = (): Error =>
  unavailable('this cluster has namespaces, which this agent does not know: upgrade it to copy the whole state');
