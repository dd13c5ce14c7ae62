import type { ClusterCa } from './cluster-ca';

/** The kind of the entries that hold an {@link Invitation}, under its ID. */
export const INVITATION = 'invitation';

export type InvitedRole = 'server' | 'client';

/** Lets machines join a cluster with `cluster_ca`. One for a server works once, and one for clients until it expires. */
export interface Invitation {
  readonly role: InvitedRole;
  /** The server founds this secondary datacenter, instead of joining the one that invites it. */
  readonly newDatacenter?: string;
  /** SHA-256, in hexadecimal. */
  readonly secretHash: string;
  /** Of the CA that the invitation names. It is revoked when the cluster no longer trusts that CA. */
  readonly pin: string;
  /** Unix time in milliseconds. */
  readonly expiresMs: number;
  readonly uses: number;
  /** The last machine that has used it, and the hash by which that machine is recognized when it asks again. */
  readonly last?: { readonly node: string; readonly claimHash: string };
}

/** What the servers tell a machine that joins. Secret. */
export interface Welcome {
  readonly role: InvitedRole;
  readonly datacenter: string;
  readonly primaryDatacenter: string;
  readonly domain: string;
  /** The gossip addresses of the datacenter's servers. Without any, the machine is its first server. */
  readonly servers: readonly string[];
  /** For a server of a secondary datacenter: the WAN addresses of the primary's servers. */
  readonly primaryServers: readonly string[];
  /** The port at which a client agent asks the servers for its certificate. */
  readonly serverPort: number;
  readonly gossipKey: string;
  /** The secret of the agent's token; '' if it has one already, or creates its own as the first server. */
  readonly agentToken: string;
  /** All agents share it, because only a global token finds the services of other datacenters. */
  readonly dnsToken: string;
  /** For a server of a secondary datacenter; '' otherwise. */
  readonly replicationToken: string;
  /** Only servers get it. */
  readonly ca?: ClusterCa;
}

/** While this file is in its data directory, a server founds a datacenter. It holds a {@link Founding}. */
export const FOUNDING_FILE = 'founding.json';
/** The backup that the server restores first, if there is one. */
export const FOUNDING_SNAPSHOT_FILE = 'founding.snap';

/** What the first server of a datacenter stores once it leads. Secret. */
export interface Founding {
  /** These two are '' in a secondary datacenter, which has the primary's global tokens. */
  readonly managementToken: string;
  readonly dnsToken: string;
  readonly agentToken: string;
  readonly invitations: readonly Invitation[];
}
