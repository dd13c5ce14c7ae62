import { keyOf, type DiscoveryChain, type ResolverNode } from './chain';
import { createTarget, type Target } from './target';

type Given = 'service' | 'datacenter' | 'peer' | 'connectTimeoutNs' | 'meshGatewayMode';

export interface FixedTarget extends Pick<Target, Given> {
  readonly protocol: string;
}

/** The chain of something that entries of this cluster do not concern, such as a service in a peered cluster. */
export function fixedChain({ protocol, ...given }: FixedTarget): DiscoveryChain {
  const target = { ...createTarget({ ...given, subset: '' }, ''), ...given };
  const node: ResolverNode = {
    type: 'resolver',
    name: target.id,
    target: target.id,
    isDefault: true,
    connectTimeoutNs: given.connectTimeoutNs,
    requestTimeoutNs: 0,
    loadBalancer: null,
    failover: [],
  };
  return {
    service: given.service,
    datacenter: given.datacenter,
    protocol,
    isDefault: true,
    customizationHash: '',
    serviceMeta: null,
    extensions: [],
    start: keyOf(node),
    nodes: new Map([[keyOf(node), node]]),
    targets: new Map([[target.id, target]]),
  };
}
