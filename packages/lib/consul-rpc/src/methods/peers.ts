import { forbidden } from '@tribune/acl';
import { namesOtherTenant } from '@tribune/consul-data/forms';
import { PEER_ADDRESS } from '@tribune/model';
import { latestEntryIndex } from '@tribune/state-store';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import { dcSpecificRequest, indexedServiceList } from '../structures/catalog';
import {
  indexedExportedServiceList,
  indexedPeeredServiceList,
  partitionSpecificRequest,
  serviceDumpRequest,
} from '../structures/mesh';
import { entriesOfKind } from './local-state';
import { method, read, type Methods } from './method';

interface Named {
  readonly Name: string;
}
interface Exported {
  readonly Service: string;
  readonly Consumers: { readonly Peers?: readonly string[] };
}

/** The services for each peer. */
function byPeer(exported: readonly Exported[]): Readonly<Record<string, readonly Named[]>> {
  const services = new Map<string, Named[]>();
  for (const { Service: Name, Consumers } of exported)
    for (const peer of Consumers.Peers ?? []) services.set(peer, [...(services.get(peer) ?? []), { Name }]);
  return Object.fromEntries(services);
}

/** What mesh gateways and transparent proxies need to know of peered clusters. */
export const peerMethods: Methods = {
  'Internal.ExportedPeeredServices': read(
    dcSpecificRequest,
    indexedExportedServiceList,
    () => ({ path: ['exported-services'] }),
    (exported: readonly Exported[] | null) => ({
      Services: byPeer((exported ?? []).filter((one) => !namesOtherTenant(one))),
    }),
  ),
  'Internal.ExportedServicesForPeer': read(
    serviceDumpRequest,
    indexedServiceList,
    ({ PeerName }) => ({ path: ['internal', 'ui', 'exported-services'], query: { peer: PeerName } }),
    (services: readonly Named[] | null) => ({ Services: (services ?? []).filter((one) => !namesOtherTenant(one)) }),
  ),
  'Internal.PeeredUpstreams': method(
    partitionSpecificRequest,
    indexedPeeredServiceList,
    async (request, { state, signal }) => {
      const { value, ...meta } = await state.read(request, signal, (tables, { authorizer }) => {
        if (!authorizer.allowsAny('service', 'write', DEFAULT_TENANT)) throw forbidden();
        return {
          index: Math.max(1, latestEntryIndex(tables, [PEER_ADDRESS])),
          watch: [`entries/${PEER_ADDRESS}`],
          value: entriesOfKind(tables, PEER_ADDRESS).map(({ name }) => name),
        };
      });
      const Services = value.map((name) => {
        const slash = name.indexOf('/');
        return { Peer: name.slice(0, slash), ServiceName: { Name: name.slice(slash + 1) } };
      });
      return { Services, ...meta };
    },
  ),
};
