/** What tells the data of one cluster from that of another one with the same datacenter name. Reading it needs no permission. */
export interface Identity {
  /** Consul has no such ID. It is empty before the first leader has stored one, and up to 0.2.0. */
  readonly cluster?: string | undefined;
  /** The cluster has restored a backup. */
  readonly isRestored?: boolean | undefined;
  /** When the anonymous token was created, in seconds since the Unix epoch. Backups and migrations keep it. */
  readonly aclsSince?: number | undefined;
  /** The mesh's cluster ID. They keep it too, but `connect.ca_config.cluster_id` also gives it to an empty cluster. */
  readonly trustDomain?: string | undefined;
}

/** Whether the cluster that responds now has the data of the known one, if only from a backup or a migration. */
export function continues(known: Identity, now: Identity): boolean {
  if (known.cluster && now.cluster === known.cluster) return true;
  if (known.cluster && now.cluster !== undefined && !now.isRestored) return false;
  return (['aclsSince', 'trustDomain'] as const).every(
    (mark) => known[mark] === undefined || known[mark] === now[mark],
  );
}
