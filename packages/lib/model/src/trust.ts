import type { CertificateRoot } from './certificate-authority';
import { trustDomainOf } from './identity';

/** Whom the services of a cluster trust. */
export interface Trust {
  readonly trustDomain: string;
  /** Certificates in PEM. */
  readonly roots: readonly string[];
  /** It changes when a forced rotation has removed the former roots, and with no other rotation. */
  readonly forcedGeneration?: number;
}

interface Row {
  readonly value: string;
  readonly createIndex: number;
}

/** That of this cluster, from the entries with its root certificates. */
export function ownTrust(rows: readonly Row[]): Trust {
  const roots = rows.map(({ value }) => JSON.parse(value) as CertificateRoot);
  const active = roots.find(({ isActive }) => isActive);
  const own = roots.filter(({ clusterId }) => clusterId === active?.clusterId);
  const forcedGeneration = active && Math.min(...own.map((root) => root.forcedGeneration ?? 0));
  return {
    trustDomain: active ? trustDomainOf(active) : '',
    roots: roots.map(({ certificate }) => certificate),
    ...(forcedGeneration ? { forcedGeneration } : {}),
  };
}

/**
 * The entries of those peered clusters whose services may call into the mesh. A trust domain belongs to the authority that had it
 * first: another one could give its services the identities of that one's.
 */
export function recognizedPeers<PeerRow extends Row>(own: Trust, rows: readonly PeerRow[]): readonly PeerRow[] {
  const owners = new Map([[own.trustDomain, own.roots]]);
  const recognized = new Set<PeerRow>();
  for (const row of [...rows].sort((a, b) => a.createIndex - b.createIndex)) {
    const { trustDomain, roots } = JSON.parse(row.value) as Trust;
    if (!owners.has(trustDomain)) owners.set(trustDomain, roots);
    if (isSameAuthority(owners.get(trustDomain)!, roots)) recognized.add(row);
  }
  return rows.filter((row) => recognized.has(row));
}

const isSameAuthority = (a: readonly string[], b: readonly string[]): boolean => textOf(a) === textOf(b);

const textOf = (roots: readonly string[]): string =>
  roots
    .map((pem) => pem.trim())
    .sort()
    .join();
