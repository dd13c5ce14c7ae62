import { formatGoDuration, type Type } from '@tribune/http-api';
import { localName, tenantOf, type StoredName } from '@tribune/tenancy';
import { envoyExtension } from '../kinds/proxy-settings';
import { failoverPolicy, loadBalancer, prioritizeByLocality, subset } from '../kinds/service-resolver';
import { route } from '../kinds/service-router';
import { split } from '../kinds/service-splitter';
import { printedReferences } from '../tenancy/qualified-entry';
import type { ChainNode, DiscoveryChain, ResolverNode } from './chain';
import { type Target } from './target';

interface VirtualAddresses {
  readonly own: string;
  readonly chosen: readonly string[];
  /** Those of named ports. */
  readonly ports?: Readonly<Record<string, string>> | null;
}

/** The chain as Consul prints it. Members without a value are left out. */
export const chainJson = (
  chain: DiscoveryChain,
  virtualAddresses: VirtualAddresses | undefined,
  hasTenants: boolean,
): Record<string, unknown> => ({
  ServiceName: localName(chain.service),
  ...tenantJson(chain.service),
  Datacenter: chain.datacenter,
  CustomizationHash: given(chain.customizationHash),
  Default: given(chain.isDefault),
  Protocol: chain.protocol,
  ServiceMeta: chain.serviceMeta && Object.keys(chain.serviceMeta).length > 0 ? chain.serviceMeta : undefined,
  EnvoyExtensions:
    chain.extensions.length > 0 ? chain.extensions.map((one) => envoyExtension.print(one, false)) : undefined,
  StartNode: chain.start,
  Nodes: byKey(chain.nodes, (node) => nodeJson(node, chain.service, hasTenants)),
  Targets: byKey(chain.targets, targetJson),
  AutoVirtualIPs: virtualAddresses ? [virtualAddresses.own] : null,
  AutoPortVirtualIPs: virtualAddresses?.ports ?? null,
  ManualVirtualIPs: virtualAddresses?.chosen ?? null,
});

function tenantJson(name: StoredName): Record<string, string> {
  const { partition, namespace } = tenantOf(name);
  return { Namespace: namespace, Partition: partition };
}

const definitionJson = (type: Type<unknown>, definition: object, service: StoredName, hasTenants: boolean): unknown =>
  hasTenants ? printedReferences(type, definition, service) : type.print(definition, false);

const given = <T extends string | number | boolean>(value: T): T | undefined => value || undefined;
const durationJson = (ns: number): string | undefined => (ns === 0 ? undefined : formatGoDuration(ns));

const byKey = <T>(map: ReadonlyMap<string, T>, print: (one: T) => unknown): Record<string, unknown> =>
  Object.fromEntries([...map.keys()].sort().map((key) => [key, print(map.get(key)!)]));

const nodeJson = (node: ChainNode, service: StoredName, hasTenants: boolean): Record<string, unknown> => ({
  Type: node.type,
  Name: node.name,
  ...(node.type === 'router' && {
    Routes: node.routes.map(({ definition, next }) => ({
      Definition: definitionJson(route, definition, service, hasTenants),
      NextNode: next,
    })),
  }),
  ...(node.type === 'splitter' && {
    Splits: node.splits.map(({ definition, weight, next }) => ({
      Definition: definitionJson(split, definition, service, hasTenants),
      Weight: given(weight),
      NextNode: next,
    })),
  }),
  ...(node.type === 'resolver' && { Resolver: resolverJson(node) }),
  ...(node.type !== 'router' && node.loadBalancer && { LoadBalancer: loadBalancer.print(node.loadBalancer, false) }),
});

const resolverJson = (node: ResolverNode): Record<string, unknown> => ({
  ConnectTimeout: durationJson(node.connectTimeoutNs),
  Default: given(node.isDefault),
  RequestTimeout: given(node.requestTimeoutNs),
  Target: node.target,
  Failover:
    node.failover.length > 0
      ? {
          Targets: node.failover,
          ...(node.failoverPolicy && { Policy: failoverPolicy.print(node.failoverPolicy, false) }),
        }
      : undefined,
});

const targetJson = (target: Target): Record<string, unknown> => ({
  ConnectTimeout: durationJson(target.connectTimeoutNs),
  ID: target.id,
  Service: localName(target.service),
  ServiceSubset: given(target.subset),
  ...tenantJson(target.service),
  Datacenter: given(target.datacenter),
  Peer: given(target.peer),
  MeshGateway: { Mode: given(target.meshGatewayMode) },
  Subset: subset.print(target.filter, false),
  TransparentProxy: { DialedDirectly: given(target.isDialedDirectly) },
  External: given(target.isExternal),
  SNI: given(target.sni),
  Name: given(target.name),
  ...(target.prioritizeByLocality && {
    PrioritizeByLocality: prioritizeByLocality.print(target.prioritizeByLocality, false),
  }),
});
