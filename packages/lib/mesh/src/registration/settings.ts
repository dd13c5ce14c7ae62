import { passiveHealthCheck, upstreamLimits } from '@tribune/config-entry';
import { bool, int, map, optional, record, text, uint32, type ValueOf } from '@tribune/http-api';
import { messageText } from './message-text';

const address = record('ServiceAddress', { Address: text, Port: int });

/** The `Config` of a proxy or gateway. Names match without case and underscores: `envoy_public_listener_json`. */
export const proxySettings = record(
  'ProxyConfig',
  {
    EnvoyPublicListenerJSON: messageText,
    EnvoyListenerTracingJSON: messageText,
    EnvoyLocalClusterJSON: messageText,
    LocalConnectTimeoutMs: int,
    LocalRequestTimeoutMs: optional(int),
    LocalIdleTimeoutMs: optional(int),
    Protocol: text,
    BindAddress: text,
    BindPort: int,
    MaxInboundConnections: int,
    BalanceInboundConnections: text,
    MaxRequestHeadersKB: optional(uint32),
    /** Without headers such as `x-envoy-upstream-service-time`. */
    EnvoySuppressEnvoyHeaders: bool,
    /** What the header `server` says of answers, in the place of `envoy`. */
    EnvoyServerHeaderName: text,
    /** How long Envoy waits for a resource that it has asked for. Null: as long as it decides itself. */
    XdsFetchTimeoutMs: optional(int),
    /** The others are for gateways. */
    ConnectTimeoutMs: int,
    EnvoyGatewayBindTaggedAddresses: bool,
    EnvoyGatewayBindAddresses: map(address),
    EnvoyGatewayNoDefaultBind: bool,
    /** `strict_dns`: all addresses of a name are used, not only the first. */
    EnvoyDnsDiscoveryType: text,
    EnvoyGatewayRemoteTcpEnableKeepalive: bool,
    EnvoyGatewayRemoteTcpKeepaliveTime: int,
    EnvoyGatewayRemoteTcpKeepaliveInterval: int,
    EnvoyGatewayRemoteTcpKeepaliveProbes: int,
  },
  {
    aliases: {
      EnvoyMeshGatewayBindTaggedAddresses: 'EnvoyGatewayBindTaggedAddresses',
      EnvoyMeshGatewayBindAddresses: 'EnvoyGatewayBindAddresses',
      EnvoyMeshGatewayNoDefaultBind: 'EnvoyGatewayNoDefaultBind',
    },
  },
);
export type ProxySettings = ValueOf<typeof proxySettings>;

/** The `Config` of an upstream. */
export const upstreamSettings = record('UpstreamConfig', {
  EnvoyListenerJSON: messageText,
  EnvoyClusterJSON: messageText,
  Protocol: text,
  ConnectTimeoutMs: int,
  Limits: optional(upstreamLimits),
  PassiveHealthCheck: optional(passiveHealthCheck),
  BalanceOutboundConnections: text,
});
export type UpstreamSettings = ValueOf<typeof upstreamSettings>;

const NS_PER_MS = 1e6;

export const connectTimeoutNs = ({ ConnectTimeoutMs }: UpstreamSettings, usualMs = 0): number =>
  (ConnectTimeoutMs || usualMs) * NS_PER_MS;
