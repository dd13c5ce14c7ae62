import { isHttpLike } from '@tribune/config-entry';
import type { CommonState, Upstream } from '@tribune/mesh';
import { functionCluster } from '../extensions/aws-lambda';
import { ownResource, seconds, typed, type Message } from '../message';
import { upstreamTls } from '../tls';
import { adsSource } from './ads';
import { resolverClusters, type ResolverCluster, type TargetCluster } from './chain-clusters';
import { loadBalancing } from './load-balancer';
import { ONLY_HTTP2, speaksHttp2 } from './http-options';
import { foundByName, hasNames } from './named-endpoints';
import { circuitBreakers, gatewayDetection, outlierDetection } from './outlier-detection';

/** The clusters that a discovery chain leads to. */
export function upstreamClusters(upstream: Upstream, state: CommonState): readonly Message[] {
  const context = { upstream, state };
  const clusters = resolverClusters(upstream, state).flatMap((resolver) => [
    ...(resolver.hasFailover ? [aggregateCluster(resolver)] : []),
    ...resolver.members
      .map((member) => targetCluster(member, resolver, context))
      .map((cluster) => (upstream.function ? functionCluster(cluster, upstream.function) : cluster)),
  ]);
  const own = ownCluster(upstream);
  return own ? [{ ...own, transportSocket: clusters[0]!.transportSocket }] : clusters;
}

/** The cluster that a user wrote in the place of the usual one. It counts only without a discovery chain. */
export const ownCluster = ({ settings, chain }: Upstream): Message | undefined =>
  chain.isDefault && settings.EnvoyClusterJSON ? ownResource(settings.EnvoyClusterJSON) : undefined;

/** Envoy goes through the members until it finds one with healthy instances. */
const aggregateCluster = ({ name, node, members }: ResolverCluster): Message => ({
  name,
  altStatName: name,
  connectTimeout: seconds(node.connectTimeoutNs),
  lbPolicy: 'CLUSTER_PROVIDED',
  clusterType: {
    name: 'envoy.clusters.aggregate',
    typedConfig: typed('envoy.extensions.clusters.aggregate.v3.ClusterConfig', {
      clusters: members.map((member) => member.name),
    }),
  },
});

interface Context {
  readonly upstream: Upstream;
  readonly state: CommonState;
}

function targetCluster(
  { name, target }: TargetCluster,
  { node }: ResolverCluster,
  { upstream, state }: Context,
): Message {
  const { settings, protocol, peer, isQuery, isExported } = upstream;
  const { endpoints = [], limits = settings } = target;
  const isPassedOn = isExported && !isHttpLike(protocol);
  return {
    name,
    altStatName: peer || isQuery ? undefined : name,
    ...(hasNames(endpoints)
      ? foundByName(name, endpoints, state)
      : { type: 'EDS', edsClusterConfig: { edsConfig: adsSource(state) } }),
    connectTimeout: seconds(node.connectTimeoutNs),
    // Without it, Envoy sends requests to unhealthy instances when most of them are.
    commonLbConfig: isQuery ? undefined : { healthyPanicThreshold: {} },
    circuitBreakers: circuitBreakers(limits.Limits),
    outlierDetection: (peer ? gatewayDetection : outlierDetection)(limits.PassiveHealthCheck),
    ...loadBalancing(node.loadBalancer),
    typedExtensionProtocolOptions: speaksHttp2(protocol) ? ONLY_HTTP2 : undefined,
    // The gateway passes connections on as they come, unless it sees single requests.
    transportSocket: isPassedOn ? undefined : upstreamTls(target, state, protocol),
  };
}
