import { isHashBased, type LoadBalancer } from '@tribune/config-entry';
import type { Endpoint, GatewayState, MaybeKnown } from '@tribune/mesh';
import { adsSource } from '../cluster/ads';
import { loadBalancing } from '../cluster/load-balancer';
import { foundByName, hasNames } from '../cluster/named-endpoints';
import { milliseconds, seconds, type Message } from '../message';

const CONNECT_TIMEOUT_MS = 5_000;

export interface GatewayClusterOptions {
  readonly name: string;
  readonly endpoints: MaybeKnown<readonly Endpoint[]>;
  /** 0: as the gateway's settings say. */
  readonly connectTimeoutNs: number;
  readonly loadBalancer: LoadBalancer | null;
  /** The instances are outside of this datacenter's mesh. */
  readonly isRemote: boolean;
}

/** Instances that a gateway passes connections on to, as they come. */
export function gatewayCluster(options: GatewayClusterOptions, state: GatewayState): Message {
  const { name, endpoints, connectTimeoutNs, loadBalancer, isRemote } = options;
  return {
    name,
    connectTimeout: connectTimeoutNs > 0 ? seconds(connectTimeoutNs) : defaultConnectTimeout(state),
    outlierDetection: {},
    upstreamConnectionOptions: isRemote ? keepalive(state) : undefined,
    ...(endpoints && hasNames(endpoints)
      ? foundByName(name, endpoints, state, state.settings.EnvoyDnsDiscoveryType)
      : foundByEnvoy(state)),
    ...loadBalancing(loadBalancer),
  };
}

export const defaultConnectTimeout = ({ settings }: GatewayState): string =>
  milliseconds(settings.ConnectTimeoutMs < 1 ? CONNECT_TIMEOUT_MS : settings.ConnectTimeoutMs);

const foundByEnvoy = (state: GatewayState): Message => ({
  type: 'EDS',
  edsClusterConfig: { edsConfig: adsSource(state) },
});

function keepalive({ settings }: GatewayState): Message | undefined {
  if (!settings.EnvoyGatewayRemoteTcpEnableKeepalive) return undefined;
  return {
    tcpKeepalive: {
      keepaliveTime: settings.EnvoyGatewayRemoteTcpKeepaliveTime || undefined,
      keepaliveInterval: settings.EnvoyGatewayRemoteTcpKeepaliveInterval || undefined,
      keepaliveProbes: settings.EnvoyGatewayRemoteTcpKeepaliveProbes || undefined,
    },
  };
}

/** A gateway that sees no requests cannot hash them. */
export const withoutHashing = (balancer: LoadBalancer | null): LoadBalancer | null =>
  balancer && isHashBased(balancer) ? null : balancer;
