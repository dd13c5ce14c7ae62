import { CERTIFICATE_ROOT, ownTrust, PEER_MESH, type Trust } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { displayName, type StoredName } from '@tribune/tenancy';

/** The trust domain in the name of a server, as peered clusters know it; undefined for other names. */
export const trustDomainIn = (serverName: string): string | undefined => /\.peering\.(.+)$/.exec(serverName)?.[1];

/** Who else has the trust domain of a peer: this cluster, or another peer. */
export function otherWithDomain({ entries }: ReadTables, domain: string, peer: string): string | undefined {
  if (ownTrust(entries.ofKind(CERTIFICATE_ROOT)).trustDomain === domain) return 'this cluster';
  const other = entries.ofKind(PEER_MESH).find(({ name, value }) => name !== peer && domainOf(value) === domain);
  return other && `the peer ${JSON.stringify(displayName(other.name))}`;
}

/** Throws if a peer changes to a trust domain that is in use: it would take it from a peer that came later. */
export function checkKeepsDomain(tables: ReadTables, domain: string, peer: StoredName): void {
  const row = tables.entries.get(PEER_MESH, peer);
  const other = row && domainOf(row.value) !== domain ? otherWithDomain(tables, domain, peer) : undefined;
  if (other !== undefined)
    throw new Error(
      `the peer has changed to the trust domain ${domain}, which is that of ${other}: delete the peering, and use a new token`,
    );
}

const domainOf = (mesh: string): string => (JSON.parse(mesh) as Trust).trustDomain;
