import { createPublicApi, type PublicApi, type Watches } from '@tribune/catalog-api';
import type { RemoteCatalogs } from '@tribune/federation';
import type { MembershipApi } from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import { publicApiOptionsOf } from '../options/public-api-options';
import type { StatePiece } from './piece';

export interface PublicApiNeeds {
  readonly state: StatePiece;
  readonly membership: MembershipApi;
  readonly remote: RemoteCatalogs | undefined;
  readonly watches: Watches;
  /** Asks the primary datacenter for a token that is unknown here. */
  readonly findToken: (secret: string) => Promise<void> | undefined;
}

/** The public gRPC services: from the state that this process has, or from the servers. */
export function ownPublicApi(
  { config, ports }: CompositionInput,
  { state: { data, clients }, findToken, ...needs }: PublicApiNeeds,
): PublicApi {
  const { datacenter, primaryDatacenter, mode } = config;
  return createPublicApi(publicApiOptionsOf(config), {
    ...ports,
    ...data,
    ...needs,
    access: data.access ?? clients.access,
    servers: clients.publicApi,
    permits: clients.permits,
    stored: clients.stored,
    findToken: mode === 'server' && primaryDatacenter !== datacenter ? findToken : undefined,
  });
}
