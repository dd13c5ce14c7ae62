import { catalogApiDefaults, type CatalogApiSettings } from '@tribune/catalog-api';
import { debugConfigOf, grpcPortsOf, sizeLimitsOf, telemetryOptionsOf, type AgentConfig } from '@tribune/config';
import type { AgentIdentity } from './identity';
import { CONSUL_VERSION } from '@tribune/platform';
import { checkNetworksOf } from './check-networks';
import { dnsOptionsOf } from './dns-options';
import { rpcRateOf } from './rpc-rate';

export function httpOptionsOf(config: AgentConfig, { nodeId }: AgentIdentity): CatalogApiSettings {
  const { limits, http_config: httpConfig } = config.keys;
  const { worker } = config.pieces;
  const rpcRate = rpcRateOf(config);
  const { domain, altDomain } = dnsOptionsOf(config);
  return {
    http: config.http,
    datacenter: config.datacenter,
    primaryDatacenter: config.primaryDatacenter,
    translatesWanAddresses: config.keys.translate_wan_addrs,
    dnsDomains: [domain, altDomain].filter((one) => one !== ''),
    nodeName: config.nodeName,
    locality: config.locality,
    segment: config.segment,
    partition: config.partition,
    nodeId,
    server: config.mode === 'server',
    grpcPorts: grpcPortsOf(config),
    dataDir: config.keys.data_dir || undefined,
    isReplica: config.pieces.node.isReplica,
    downPolicy: config.accessControl.downPolicy,
    aclCopyTtlMs: Math.min(config.keys.acl.token_ttl, config.keys.acl.policy_ttl, config.keys.acl.role_ttl || Infinity),
    replicatesTokens: config.accessControl.replicateTokens,
    keyRules: config.kvReplication,
    copy: worker,
    dev: config.isDev,
    connect: config.certificateAuthority !== undefined,
    defaultIntentionPolicy: config.defaultIntentionPolicy,
    aclDefaultPolicy: config.accessControl.defaultPolicy,
    centralServiceConfig: config.keys.enable_central_service_config,
    version: CONSUL_VERSION,
    limits: {
      httpMaxConnsPerClient: limits.http_max_conns_per_client,
      ...sizeLimitsOf(limits),
      bodyBytesMax: limits.http_max_request_body_size,
      ...(rpcRate && { rpcRate }),
      ...given({
        headersMs: httpConfig.read_header_timeout,
        requestMs: httpConfig.read_timeout,
        idleMs: httpConfig.idle_timeout,
        stalledReaderMs: httpConfig.write_timeout,
        headerBytesMax: httpConfig.max_header_bytes > 0 ? httpConfig.max_header_bytes : undefined,
      }),
    },
    telemetry: telemetryOptionsOf(config),
    defaultQueryTimeMs: config.keys.default_query_time,
    maxQueryTimeMs: config.keys.max_query_time,
    leaderHoldMs: config.keys.performance.rpc_hold_timeout,
    discoveryMaxStaleMs: config.keys.discovery_max_stale,
    sessionTtlMinNs: config.keys.session_ttl_min * 1e6,
    disableHttpUnprintableCharFilter: config.keys.disable_http_unprintable_char_filter,
    disableKvKeyValidation: config.keys.disable_kv_key_validation,
    history: { isEnabled: config.journal.isEnabled, excludedPrefixes: config.keys.journal.exclude_prefixes },
    ui: config.ui,
    blockEndpoints: httpConfig.block_endpoints,
    responseHeaders: httpConfig.response_headers,
    peering: {
      ...catalogApiDefaults.peering,
      isEnabled: config.keys.peering.enabled,
      allowsUnencrypted: config.keys.peering.allow_unencrypted,
      grpcPort: peeringPort(config),
    },
    allowedHosts: httpConfig.allowed_hosts,
    allowWriteFrom: httpConfig.allow_write_http_from,
    checkNetworks: checkNetworksOf(config),
    enableDebug: config.keys.enable_debug,
    debugConfig: debugConfigOf(config),
  };
}

/** Without what is undefined, so that the defaults apply. */
const given = (limits: Readonly<Record<string, number | undefined>>): CatalogApiSettings['limits'] =>
  Object.fromEntries(Object.entries(limits).filter(([, value]) => value !== undefined));

/** Peered clusters use TLS if a gRPC listener has it. 0: there is none. */
function peeringPort({ grpc, grpcTls }: AgentConfig): number {
  const address = grpcTls[0] ?? grpc[0];
  return address && 'port' in address ? address.port : 0;
}
