import { unscoped, type StoredName } from '@tribune/tenancy';

/** The entry with the {@link ClusterCa}. Only servers hold it. */
export const CLUSTER_CA = { kind: 'cluster-ca', name: unscoped('active') } as const;

/** The file in the data directory with the certificates that an agent with `cluster_ca` trusts. */
export const CLUSTER_CA_FILE = 'ca.pem';

/**
 * The authority of the agents' certificates in a cluster with `cluster_ca`. It is separate from the mesh's, which `operator:write` can
 * replace. Secret.
 */
export interface ClusterCa {
  /** Stays the same through rotations, and so tells it from the authority in the backup of another cluster. */
  readonly id: string;
  /** Rises with each change. Of two copies, the one with the higher version counts. */
  readonly version: number;
  /** PEM, signed with its own key. */
  readonly certificate: string;
  /** PEM. */
  readonly privateKey: string;
  /** The authorities before this one that are still trusted, the latest first. */
  readonly former: readonly FormerCa[];
  /** PEM: the cross-signatures of the authorities that were retired last. They lead an agent that was off meanwhile to this one. */
  readonly bridge?: string | undefined;
  /** The primary gossip key, so that a snapshot is all that a rebuild needs. Base64; empty if there is none. */
  readonly gossipKey: string;
}

export interface FormerCa {
  /** PEM. */
  readonly certificate: string;
  /** PEM: the certificate of its successor, signed by it. */
  readonly crossSignature: string;
  /** When its successor took over. Unix time in milliseconds. */
  readonly replacedAtMs: number;
}

/** The certificates that agents trust, the active one first. PEM. */
export const trustedCertificates = ({ certificate, former }: ClusterCa): readonly string[] => [
  certificate,
  ...former.map((one) => one.certificate),
];

interface WithEntries {
  readonly entries: { get(kind: string, name: StoredName): { readonly value: string } | undefined };
}

export function clusterCaIn({ entries }: WithEntries): ClusterCa | undefined {
  const row = entries.get(CLUSTER_CA.kind, CLUSTER_CA.name);
  return row && (JSON.parse(row.value) as ClusterCa);
}
