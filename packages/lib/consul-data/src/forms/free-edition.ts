/**
 * Consul knows settings for near instances and regions, but follows them only in Consul Enterprise: others that have them give their proxies no
 * instances at all. So what Consul's proxies are made from is sent without them.
 */

interface Target {
  readonly PrioritizeByLocality?: unknown;
}
interface WithPolicy {
  readonly Policy?: unknown;
}
interface ChainNode {
  readonly Resolver?: { readonly Failover?: WithPolicy };
}
interface ChainAnswer {
  readonly Chain: {
    readonly Targets: Readonly<Record<string, Target>>;
    readonly Nodes: Readonly<Record<string, ChainNode>>;
  };
}
interface Entry {
  readonly Kind: string;
  readonly PrioritizeByLocality?: unknown;
  readonly FailoverPolicy?: unknown;
  readonly Failover?: Readonly<Record<string, WithPolicy>>;
}

/** A discovery chain for an agent. */
export const freeChain = ({ Chain }: ChainAnswer): object => ({
  Chain: { ...Chain, Targets: mapped(Chain.Targets, withoutLocality), Nodes: mapped(Chain.Nodes, freeNode) },
});

/** A configuration entry for the servers of another datacenter. */
export function freeEntry<E extends Entry>(entry: E): E {
  const { FailoverPolicy: _policy, Failover, ...others } = withoutLocality(entry);
  return { ...others, ...(Failover && { Failover: mapped(Failover, withoutPolicy) }) } as E;
}

const mapped = <T>(all: Readonly<Record<string, T>>, change: (one: T) => T): Readonly<Record<string, T>> =>
  Object.fromEntries(Object.entries(all).map(([name, one]) => [name, change(one)]));

const withoutLocality = <T extends Target>({ PrioritizeByLocality: _locality, ...others }: T): T => others as T;
const withoutPolicy = <T extends WithPolicy>({ Policy: _policy, ...others }: T): T => others as T;

function freeNode(node: ChainNode): ChainNode {
  const failover = node.Resolver?.Failover;
  return failover ? { ...node, Resolver: { ...node.Resolver, Failover: withoutPolicy(failover) } } : node;
}
