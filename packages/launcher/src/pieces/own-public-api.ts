import { createPublicApi, publicApiDefaults, type Watches } from '@tribune/catalog-api';
import type { Peers, RemoteCatalogs } from '@tribune/federation';
import { latest, type MembershipApi, type PublicClient } from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import type { StatePiece } from './piece';

export interface PublicApiNeeds {
  readonly state: StatePiece;
  readonly membership: MembershipApi;
  readonly remote: RemoteCatalogs | undefined;
  readonly peers: () => Peers;
  readonly watches: Watches;
}

/** `catalog.v1`, `kv.v1` and `lease.v1`: from the state that this process has, or from the servers. */
export function ownPublicApi(
  { config, ports }: CompositionInput,
  { state, membership, remote, peers, watches }: PublicApiNeeds,
): PublicClient {
  const { data, clients } = state;
  const { publicApi, asksServers } = clients;
  if (publicApi && !asksServers) return publicApi;
  const { datacenter, nodeName, segment } = config;
  const leaderHoldMs = config.keys.performance.rpc_hold_timeout;
  const options = { ...publicApiDefaults, datacenter, nodeName, segment, leaderHoldMs };
  const own = createPublicApi(options, { ...ports, ...data, remote, peers: peers(), watches, membership });
  return publicApi && asksServers ? eitherApi(own, publicApi, asksServers) : own;
}

/** The API of this agent, or that of the servers while `asksServers`. */
const eitherApi = (own: PublicClient, servers: PublicClient, asksServers: () => boolean): PublicClient => ({
  catalogFor: (...caller) => latest(() => (asksServers() ? servers : own).catalogFor(...caller)),
  kvFor: (...caller) => latest(() => (asksServers() ? servers : own).kvFor(...caller)),
  // A client agent's copy of the state does not have all leases.
  leasesFor: (...caller) => servers.leasesFor(...caller),
  close: () => own.close(),
});
