import type { Member } from '@tribune/model';

/** What a server and the owner of its node tell each other, if its components run apart. */
export interface ServerStanding {
  readonly hasLeader: boolean;
  /** The ID of the cluster whose log this server has. It is empty until the server knows it. */
  readonly clusterId: string;
  /** The other servers of this cluster that gossip shows as alive. */
  liveServers(): readonly Member[];
  /** These components of this server are missing. Gossip may be among them, and then cannot say so. */
  noteMissing(kinds: readonly string[]): void;
}
