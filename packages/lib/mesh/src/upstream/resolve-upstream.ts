import { ChainError, compileChain, type DiscoveryChain } from '@tribune/config-entry';
import { peeredUpstream, queriedUpstream } from './fixed-upstream';
import { connectTimeoutNs } from '../registration/settings';
import type { Surroundings } from '../surroundings';
import { upstreamOf } from './targets';
import type { Upstream, WantedUpstream } from './upstream';
import { denialOf } from './usable';

/** Throws a `ChainError` when the entries do not fit together, or the proxy may not read them. */
export function resolveUpstream(wanted: WantedUpstream, surroundings: Surroundings): Upstream {
  if (wanted.isQuery) return queriedUpstream(wanted, surroundings);
  return wanted.peer
    ? peeredUpstream(wanted, wanted.peer, surroundings)
    : upstreamOf(wanted, chainOf(wanted, surroundings), surroundings);
}

function chainOf(
  { service, datacenter, settings, gatewayMode, isExported }: WantedUpstream,
  { configuration, trust }: Surroundings,
): DiscoveryChain {
  if (!configuration.mayRead(service)) throw new ChainError(denialOf(service));
  const overrides = {
    protocol: settings.Protocol,
    connectTimeoutNs: connectTimeoutNs(settings),
    meshGatewayMode: gatewayMode,
  };
  const request = {
    service,
    datacenter,
    partition: configuration.partition,
    ignoresGroups: isExported,
    trustDomain: trust.trustDomain,
    overrides,
  };
  return configuration.once(`chain ${JSON.stringify(request)}`, () => compileChain(request, configuration.entries));
}
