import { AccessError, secretName, type Authorizer, type Grant } from '@tribune/acl';
import { isExported } from '@tribune/config-entry';
import { EXPORT_KINDS, StoredEntries } from '@tribune/config-entry/stored-entries';
import { PEERING } from '@tribune/model';
import { latestEntryIndex, type ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, isQualified, NO_NAME, qualify } from '@tribune/tenancy';
import { peeringOf, type Peering } from './peering';

/** The peering with this secret. There are few of them. Hashes are compared, so that the time tells nothing about a secret. */
export function peeringWithSecret({ entries }: ReadTables, secret: string): Peering | undefined {
  if (secret === '') return undefined;
  const given = secretName(secret);
  return entries
    .ofKind(PEERING)
    .map(peeringOf)
    .find((one) => one.State !== 'TERMINATED' && !isQualified(one.Name) && secretName(one.secret) === given);
}

/** A peer may read the services that are exported to it, wherever they run, and nothing else. */
export function grantForPeer(tables: ReadTables, secret: string): Grant {
  const peering = peeringWithSecret(tables, secret);
  if (!peering) throw new AccessError({ code: 'UNKNOWN_TOKEN' }, 'this cluster is not peered with yours');
  return { accessor: `peer ${peering.Name}`, authorizer: authorizerFor(peering.Name, tables), isCurrent: true };
}

/** Peers of earlier versions know no tenants, and read only in the default one. */
function authorizerFor(peer: string, tables: ReadTables): Authorizer {
  const entries = new StoredEntries(tables);
  // Its sidecar proxy comes with a service.
  const reads = (name: string): boolean =>
    isExported(entries, qualify(DEFAULT_TENANT, name.replace(/-sidecar-proxy$/, '')), { peer });
  return {
    id: `peer ${peer} ${latestEntryIndex(tables, EXPORT_KINDS)}`,
    isUnlimited: false,
    allows: (resource, permission, name = NO_NAME) =>
      permission === 'read' && !isQualified(name) && (resource === 'node' || (resource === 'service' && reads(name))),
    allowsAll: () => false,
    allowsAny: () => false,
    allowsKeyTree: () => false,
    explain: () => ({ isAllowed: false }),
  };
}
