import type { ResolverNode } from '@tribune/config-entry';
import { failoverOrder, type CommonState, type Upstream, type UpstreamTarget } from '@tribune/mesh';

export const FAILOVER_PREFIX = 'failover-target~';

/** The Envoy cluster of one target. */
export interface TargetCluster {
  readonly name: string;
  readonly target: UpstreamTarget;
}

/** What one resolver of a discovery chain becomes. Routes lead to `name`. */
export interface ResolverCluster {
  readonly name: string;
  readonly node: ResolverNode;
  /** With failover, the targets in their order. Then `name` stands for all of them. Otherwise the only one. */
  readonly members: readonly TargetCluster[];
  readonly hasFailover: boolean;
}

/** A discovery chain, with the names of its targets' clusters. */
export type NamedChain = Pick<Upstream, 'chain' | 'isExported'> & {
  readonly targets: ReadonlyMap<string, Pick<UpstreamTarget, 'name'>>;
};

/** The name of a target's cluster. Chains that the upstream's own settings have changed have clusters of their own. */
export function clusterName({ chain, targets, isExported }: NamedChain, targetId: string): string {
  const { name } = targets.get(targetId)!;
  const customized = chain.customizationHash === '' ? name : `${chain.customizationHash}~${name}`;
  return isExported ? `exported~${customized}` : customized;
}

/** @param state of the proxy that uses them. Only the order of the members depends on it */
export const resolverClusters = (
  upstream: Upstream,
  { locality }: Pick<CommonState, 'locality'> = { locality: null },
): readonly ResolverCluster[] =>
  [...upstream.chain.nodes.values()]
    .filter((node) => node.type === 'resolver')
    .map((node) => {
      const name = clusterName(upstream, node.target);
      // Peered clusters use what they have instead.
      const others = upstream.isExported ? [] : failoverOrder(upstream, node, locality);
      const hasFailover = others.length > 0;
      const members = (hasFailover && node.skipsTarget ? others : [node.target, ...others]).map((id, place) => ({
        name: hasFailover ? `${FAILOVER_PREFIX}${place}~${name}` : name,
        target: upstream.targets.get(id)!,
      }));
      return { name, node, members, hasFailover };
    });
