import { createPublicApi, publicApiDefaults, type PublicApi, type Watches } from '@tribune/catalog-api';
import type { Peers, RemoteCatalogs } from '@tribune/federation';
import type { MembershipApi } from '@tribune/protocol';
import { sizeLimitsOf } from '@tribune/config';
import type { CompositionInput } from '../composition/composition';
import { checkNetworksOf } from '../options/check-networks';
import type { StatePiece } from './piece';

export interface PublicApiNeeds {
  readonly state: StatePiece;
  readonly membership: MembershipApi;
  readonly remote: RemoteCatalogs | undefined;
  readonly peers: () => Peers;
  readonly watches: Watches;
  /** Asks the primary datacenter for a token that is unknown here. */
  readonly findToken: (secret: string) => Promise<void> | undefined;
}

/** The public gRPC services: from the state that this process has, or from the servers. */
export function ownPublicApi(
  { config, ports }: CompositionInput,
  { state: { data, clients }, peers, findToken, ...needs }: PublicApiNeeds,
): PublicApi {
  const { datacenter, primaryDatacenter, nodeName, segment, mode } = config;
  const { performance, limits } = config.keys;
  const options = { datacenter, nodeName, segment, leaderHoldMs: performance.rpc_hold_timeout };
  return createPublicApi(
    {
      ...publicApiDefaults,
      ...options,
      valueBytesMax: sizeLimitsOf(limits).kvMaxValueSize,
      sessionTtlMinNs: config.keys.session_ttl_min * 1e6,
      checkNetworks: checkNetworksOf(config),
    },
    {
      ...ports,
      ...data,
      ...needs,
      access: data.access ?? clients.access,
      peers: peers(),
      servers: clients.publicApi,
      permits: clients.permits,
      findToken: mode === 'server' && primaryDatacenter !== datacenter ? findToken : undefined,
    },
  );
}
