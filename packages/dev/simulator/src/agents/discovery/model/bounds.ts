/** The manual's time bounds in milliseconds, from "Within a datacenter" in `docs/reference/timing.md`. */
export const BOUNDS = {
  /** From a check's result, or a change at an agent, to the catalog. */
  sync: 1_000,
  /** From the catalog to DNS, stale reads, watches and proxies. */
  copy: 2_000,
  /** From a check to its alias. */
  alias: 2_000,
  /** From the deadline of a session, lock delay, lease, drain or token to its end. */
  expiry: 2_000,
  /** From the end of `DeregisterCriticalServiceAfter` to the removal. */
  reaping: 32_000,
  /** From a write to the catalog that an agent does not know, to its removal. */
  antiEntropy: 125_000,
  /** From the death of a machine to its critical `serfHealth`, in a cluster of up to ten agents. */
  failureDetection: 30_000,
  /** A component that runs apart may be away for this long. That also delays the failure of its whole node. */
  componentGrace: 30_000,
  /** From a restore, a removal's end, or the restart of one agent, until the other bounds apply again. */
  resync: 10_000,
  /** The same from the end of an outage or a partition. */
  recovery: 45_000,
} as const;

/** The same between datacenters, from "Between datacenters" on that page. */
export const WAN_BOUNDS = {
  /** From a change to the other datacenters' copies, imports, DNS and failover queries. */
  copy: 3_000,
  /** From a revocation to a secondary whose replication is broken: `acl.token_ttl`. */
  revocation: 30_000,
  /** From the end of a fault until these bounds apply again. */
  recovery: 90_000,
} as const;
