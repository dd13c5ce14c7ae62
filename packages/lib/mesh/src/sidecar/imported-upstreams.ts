import { PEER_ADDRESS, peerAddressName } from '@tribune/model';
import { inPartition } from '@tribune/tenancy';
import type { Configuration } from '../configuration';
import { peersIn } from '../peering/peers';
import type { Registration } from '../registration/registration';
import { upstreamSettings } from '../registration/settings';
import type { WantedUpstream } from '../upstream/upstream';
import { registeredFor, upstreamIdOf } from '../upstream/upstreams';

/** All services of peered clusters, as a transparent proxy reaches them. Only the other cluster knows who may connect to them. */
export const importedUpstreams = (
  registration: Registration,
  configuration: Configuration,
): readonly (WantedUpstream & { readonly addresses: readonly string[] })[] =>
  peersIn(configuration).flatMap(({ name: peer, services }) =>
    services.flatMap(({ name: service }) => {
      const row = configuration.row(PEER_ADDRESS, peerAddressName(inPartition(configuration.partition, peer), service));
      if (!row) return [];
      const given = registeredFor(service, registration, peer);
      return {
        id: upstreamIdOf(service, { peer }),
        ...{ service, peer, datacenter: '' },
        settings: (given ?? registeredFor('*', registration))?.Config ?? upstreamSettings.zero,
        gatewayMode: given?.MeshGateway.Mode ?? '',
        addresses: [JSON.parse(row.value) as string],
      };
    }),
  );
