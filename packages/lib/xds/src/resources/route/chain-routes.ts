import type { ChainNode, ChainRoute, ResolverNode, RouterNode, SplitterNode } from '@tribune/config-entry';
import type { CommonState, Upstream } from '@tribune/mesh';
import { clusterName, type NamedChain } from '../cluster/chain-clusters';
import { seconds, type Message } from '../message';
import { hashPolicies } from './hash-policy';
import { headerChanges } from './headers';
import { retryPolicy } from './retry-policy';
import { ALL_REQUESTS, routeMatch } from './route-match';
import { literally } from './string-match';

type RoutedUpstream = Pick<Upstream, 'id'> & NamedChain;

/** The routes of an upstream, under the name by which its listener asks for them. */
export const upstreamRoutes = (upstream: Upstream, state: CommonState): Message => ({
  name: upstream.id,
  virtualHosts: [virtualHost(upstream, ['*'])],
  validateClusters: validatesClusters(state),
});

/** Envoy then refuses routes to clusters that it does not know. */
export const validatesClusters = ({ mesh }: CommonState): true | undefined => mesh?.ValidateClusters || undefined;

/** Further members of a route. */
type More = (route: ChainRoute) => Message;

/** Requests for these domains follow the discovery chain of the upstream. */
export const virtualHost = (
  upstream: RoutedUpstream,
  domains: readonly string[],
  more: More = () => ({}),
): Message => ({
  name: upstream.id,
  domains,
  routes: new ChainRoutes(upstream, more).all(),
});

class ChainRoutes {
  constructor(
    private readonly upstream: RoutedUpstream,
    private readonly more: More,
  ) {}

  all(): readonly Message[] {
    const start = this.node(this.upstream.chain.start);
    if (start.type === 'router') return start.routes.map((route) => this.route(route));
    const timeout = start.type === 'resolver' ? timeoutOf(start.requestTimeoutNs) : undefined;
    return [{ match: ALL_REQUESTS, route: { ...this.action(start), timeout } }];
  }

  private node(key: string): ChainNode {
    return this.upstream.chain.nodes.get(key)!;
  }

  private route({ definition, next }: RouterNode['routes'][number]): Message {
    const match = routeMatch(definition);
    const node = this.node(next);
    const { Destination } = definition;
    if (!Destination) return { match, route: this.action(node) };
    const route = {
      ...this.action(node),
      ...rewrite(Destination.PrefixRewrite, match),
      timeout: timeoutOf(Destination.RequestTimeout),
      idleTimeout: timeoutOf(Destination.IdleTimeout),
      retryPolicy: retryPolicy(Destination, this.hasFailover(node)),
    };
    return { match, route, ...headerChanges(Destination), ...this.more(definition) };
  }

  private action(node: ChainNode): Message {
    if (node.type === 'router') throw new Error('a router leads to no other router');
    const target = node.type === 'resolver' ? { cluster: this.clusterOf(node) } : this.weightedClusters(node);
    return { ...target, ...hashPolicies(node.loadBalancer) };
  }

  private weightedClusters({ splits }: SplitterNode): Message {
    const clusters = splits.map(({ definition, weight, next }) => ({
      name: this.clusterOf(this.node(next) as ResolverNode),
      weight: hundredths(weight),
      ...headerChanges(definition),
    }));
    return { weightedClusters: { clusters } };
  }

  private clusterOf({ target }: ResolverNode): string {
    return clusterName(this.upstream, target);
  }

  /** Of one part of a split at least. */
  private hasFailover(node: ChainNode): boolean {
    return (
      node.type === 'splitter' && node.splits.some(({ next }) => (this.node(next) as ResolverNode).failover.length > 0)
    );
  }
}

/** Of per cent: Envoy's weights are whole numbers. */
const hundredths = (weight: number): number => Math.trunc(Math.fround(Math.fround(weight) * 100));

/** A negative duration switches the timeout off, which Envoy calls 0. */
const timeoutOf = (ns: number): string | undefined => (ns === 0 ? undefined : seconds(Math.max(ns, 0)));

/** The prefix that a route matches is replaced. With `/`, there would be two slashes, or none, unless the whole path is matched. */
function rewrite(prefix: string, match: Message): Message {
  if (prefix !== '/' || match.prefix === undefined) return { prefixRewrite: prefix || undefined };
  const matched = literally(String(match.prefix));
  const flags = match.caseSensitive === false ? '(?i)' : '';
  return { regexRewrite: { pattern: { regex: `${flags}^${matched}(/?)(.*)` }, substitution: '/\\2' } };
}
