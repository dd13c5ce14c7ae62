import { fixedChain } from '@tribune/config-entry';
import { queryServerName, serviceIdentity, type CheckServiceNode } from '@tribune/model';
import { endpointOf } from '../endpoint/endpoint';
import { importedService } from '../peering/peer-target';
import { identityOf } from '../registration/registration';
import { connectTimeoutNs } from '../registration/settings';
import type { Surroundings } from '../surroundings';
import { upstreamOf } from './targets';
import type { Upstream, UpstreamTarget, WantedUpstream } from './upstream';

const CONNECT_TIMEOUT_MS = 5_000;

/** Only the other cluster knows which protocol its services speak. */
export function peeredUpstream(wanted: WantedUpstream, peer: string, surroundings: Surroundings): Upstream {
  const { id, service, gatewayMode, settings } = wanted;
  const chain = fixedChain({
    ...{ service, peer, datacenter: '', meshGatewayMode: gatewayMode },
    protocol: importedService({ service, peer }, surroundings)?.exported.protocol ?? 'tcp',
    connectTimeoutNs: connectTimeoutNs(settings, CONNECT_TIMEOUT_MS),
  });
  return { ...upstreamOf({ id, settings: { ...settings, Protocol: '' } }, chain, surroundings), peer };
}

export function queriedUpstream(wanted: WantedUpstream, surroundings: Surroundings): Upstream {
  const { id, service, datacenter, settings } = wanted;
  const protocol = settings.Protocol.toLowerCase() || 'tcp';
  const given = { service, datacenter, peer: '', meshGatewayMode: '', protocol };
  const chain = fixedChain({ ...given, connectTimeoutNs: connectTimeoutNs(settings, CONNECT_TIMEOUT_MS) });
  const [target] = chain.targets.keys();
  return { id, protocol, settings, chain, isQuery: true, targets: new Map([[target!, found(wanted, surroundings)]]) };
}

/** Instances can be of several services and datacenters. */
function found({ service, datacenter }: WantedUpstream, { catalog, trust, sources }: Surroundings): UpstreamTarget {
  const { trustDomain, roots } = trust;
  const name = queryServerName(service, datacenter, trustDomain);
  const instances = catalog.queriedInstances(datacenter, service);
  const datacenterOf = ({ node }: CheckServiceNode): string => node.datacenter || datacenter;
  const identities = instances?.map((one) => serviceIdentity(trustDomain, datacenterOf(one), identityOf(one.service)));
  return {
    ...{ name, sni: name, trustDomain, roots },
    spiffeIds: [...new Set(identities)].sort(),
    endpoints: instances?.map((one) => endpointOf(one, { isRemote: datacenterOf(one) !== sources.datacenter })),
  };
}
