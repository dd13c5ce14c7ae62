import { formatGoDuration } from '@tribune/http-api';
import { joinHostPort, type TlsSettings } from '@tribune/platform';
import type { AgentConfig, HostPort, ListenAddress } from './agent-config';
import { shownEntry } from './discovery-query';
import { taggedAddressesOf } from './tagged-addresses';

type Shown = Readonly<Record<string, unknown>>;
const HIDDEN = 'hidden';
const duration = (ms: number): string => formatGoDuration(ms * 1e6);
const printed = ({ host, port }: HostPort): string => joinHostPort(host, port);
const tcp = (address: HostPort): string => `tcp://${printed(address)}`;
const listener = (address: ListenAddress): string => ('path' in address ? `unix://${address.path}` : tcp(address));
const portOf = ([first]: readonly ListenAddress[]): number => (first && 'port' in first ? first.port : -1);

/**
 * `DebugConfig` of `/v1/agent/self`: the resolved configuration under the names of Consul 1.8 (agent/config/runtime.go), which
 * clients look up there, without secrets. What Tribune does not have is left out.
 */
export function debugConfigOf(config: AgentConfig): Shown {
  return {
    ...accessControl(config),
    ...addresses(config),
    ...transportSecurity(config),
    ...membership(config),
    ...consensus(config),
    ...services(config),
    ...dns(config),
  };
}

function accessControl({ accessControl: acl, ...config }: AgentConfig): Shown {
  return {
    ACLEnableKeyListPolicy: acl.enableKeyListPolicy,
    ACLInitialManagementToken: HIDDEN,
    ACLResolverSettings: {
      ACLDefaultPolicy: acl.defaultPolicy,
      ACLDownPolicy: acl.downPolicy,
      ACLPolicyTTL: duration(acl.policyTtlMs),
      ACLRoleTTL: duration(acl.roleTtlMs),
      ACLTokenTTL: duration(acl.tokenTtlMs),
      ACLsEnabled: acl.isEnabled,
      Datacenter: config.datacenter,
      EnterpriseMeta: {},
      NodeName: config.nodeName,
    },
    ACLTokenReplication: acl.replicateTokens,
    ACLTokens: {
      ACLAgentRecoveryToken: HIDDEN,
      ACLAgentToken: HIDDEN,
      ACLConfigFileRegistrationToken: HIDDEN,
      ACLDNSToken: HIDDEN,
      ACLDefaultToken: HIDDEN,
      ACLReplicationToken: HIDDEN,
      DataDir: config.keys.data_dir,
      EnablePersistence: acl.persistTokens,
      EnterpriseConfig: {},
    },
    ACLsEnabled: acl.isEnabled,
  };
}

function addresses(config: AgentConfig): Shown {
  const { serfLan, serfWan, serverRpc, advertiseHost, advertiseWanHost } = config;
  return {
    AdvertiseAddrLAN: advertiseHost,
    AdvertiseAddrWAN: advertiseWanHost,
    BindAddr: config.bindHost,
    ClientAddrs: config.clientHosts,
    GRPCAddrs: config.grpc.map(listener),
    GRPCPort: portOf(config.grpc),
    GRPCTLSAddrs: config.grpcTls.map(listener),
    GRPCTLSPort: portOf(config.grpcTls),
    HTTPAddrs: config.http.map(listener),
    HTTPBlockEndpoints: config.keys.http_config.block_endpoints,
    HTTPPort: portOf(config.http),
    HTTPResponseHeaders: config.keys.http_config.response_headers,
    HTTPSAddrs: config.https.map(listener),
    HTTPSPort: portOf(config.https),
    RPCAdvertiseAddr: tcp({ host: advertiseHost, port: serverRpc.port }),
    RPCBindAddr: tcp(serverRpc),
    SerfAdvertiseAddrLAN: tcp({ host: advertiseHost, port: serfLan.port }),
    SerfAdvertiseAddrWAN: serfWan ? tcp({ host: advertiseWanHost, port: serfWan.port }) : '',
    SerfBindAddrLAN: tcp(serfLan),
    SerfBindAddrWAN: serfWan ? tcp(serfWan) : '',
    SerfPortLAN: serfLan.port,
    SerfPortWAN: serfWan?.port ?? -1,
    ServerPort: serverRpc.port,
    TaggedAddresses: taggedAddressesOf(config),
  };
}

function transportSecurity({ tls }: AgentConfig): Shown {
  const protocol = (settings: TlsSettings): Shown => ({
    CAFile: settings.caFile,
    CAPath: settings.caPath,
    CertFile: settings.certFile,
    CipherSuites: settings.cipherSuites,
    KeyFile: HIDDEN,
    TLSMinVersion: settings.minVersion.replace(/^TLSv1$/, 'TLSv1.0').replace('.', '_'),
    VerifyIncoming: settings.verifyIncoming,
    VerifyOutgoing: settings.verifyOutgoing,
    VerifyServerHostname: settings.verifyServerHostname,
  });
  return { TLS: { GRPC: protocol(tls.grpc), HTTPS: protocol(tls.https), InternalRPC: protocol(tls.internalRpc) } };
}

function membership({ gossip, joinLan, joinWan, ...config }: AgentConfig): Shown {
  return {
    SegmentName: config.segment,
    Segments: config.segments.map(({ name, bind, advertiseHost, hasRpcListener }) => ({
      Advertise: tcp({ host: advertiseHost, port: bind.port }),
      Bind: tcp(bind),
      Name: name,
      RPCListener: hasRpcListener,
    })),
    EncryptKey: HIDDEN,
    EncryptVerifyIncoming: gossip.encryptVerifyIncoming,
    EncryptVerifyOutgoing: gossip.encryptVerifyOutgoing,
    ...knobs('GossipLAN', gossip.lan),
    ...knobs('GossipWAN', gossip.wan),
    LeaveDrainTime: duration(config.keys.performance.leave_drain_time),
    LeaveOnTerm: config.leaveOnTerminate,
    ReconnectTimeoutLAN: duration(gossip.reconnectTimeoutMs.lan),
    ReconnectTimeoutWAN: duration(gossip.reconnectTimeoutMs.wan),
    RejoinAfterLeave: config.keys.rejoin_after_leave,
    RetryJoinIntervalLAN: duration(joinLan.intervalMs),
    RetryJoinIntervalWAN: duration(joinWan.intervalMs),
    RetryJoinLAN: joinLan.addresses.map(shownEntry),
    RetryJoinMaxAttemptsLAN: joinLan.attemptsMax,
    RetryJoinMaxAttemptsWAN: joinWan.attemptsMax,
    RetryJoinWAN: joinWan.addresses.map(shownEntry),
    SkipLeaveOnInt: config.skipLeaveOnInterrupt,
  };
}

const knobs = (pool: string, of: AgentConfig['gossip']['lan']): Shown => ({
  [`${pool}GossipInterval`]: duration(of.gossip_interval),
  [`${pool}GossipNodes`]: of.gossip_nodes,
  [`${pool}ProbeInterval`]: duration(of.probe_interval),
  [`${pool}ProbeTimeout`]: duration(of.probe_timeout),
  [`${pool}RetransmitMult`]: of.retransmit_mult,
  [`${pool}SuspicionMult`]: of.suspicion_mult,
});

function consensus({ autopilot, ...config }: AgentConfig): Shown {
  return {
    AutopilotCleanupDeadServers: autopilot.cleanupDeadServers,
    AutopilotLastContactThreshold: duration(autopilot.lastContactThresholdMs),
    AutopilotMaxTrailingLogs: autopilot.maxTrailingLogs,
    AutopilotMinQuorum: autopilot.minQuorum,
    AutopilotServerStabilizationTime: duration(autopilot.serverStabilizationMs),
    Bootstrap: config.bootstrap,
    BootstrapExpect: config.bootstrapExpect,
    RPCHoldTimeout: duration(config.keys.performance.rpc_hold_timeout),
    RaftMultiplier: config.keys.performance.raft_multiplier,
    RaftReadLeases: config.keys.performance.read_leases,
    RaftSnapshotThreshold: config.keys.raft_snapshot_threshold,
    RaftTrailingLogs: config.keys.raft_trailing_logs,
  };
}

function services({ log, ...config }: AgentConfig): Shown {
  return {
    ConnectEnabled: config.certificateAuthority !== undefined,
    CheckOutputMaxSize: config.keys.check_output_max_size,
    CheckUpdateInterval: duration(config.keys.check_update_interval),
    DataDir: config.keys.data_dir,
    DefaultIntentionPolicy: config.defaultIntentionPolicy ?? '',
    DisableHTTPUnprintableCharFilter: config.keys.disable_http_unprintable_char_filter,
    DisableRemoteExec: config.keys.disable_remote_exec,
    DiscardCheckOutput: config.keys.discard_check_output,
    EnableLocalScriptChecks: config.scriptChecks === 'local',
    EnableRemoteScriptChecks: config.scriptChecks === 'on',
    EnableUI: false,
    Layout: config.keys.layout,
    Logging: {
      LogFilePath: log.file,
      LogJSON: log.json,
      LogLevel: log.level.toUpperCase(),
      LogRotateBytes: log.rotateBytes,
      LogRotateDuration: duration(log.rotateMs),
      LogRotateMaxFiles: log.rotateFilesMax,
    },
    NodeMeta: config.nodeMeta,
    PidFile: config.keys.pid_file,
    Telemetry: telemetry(config),
  };
}

type Telemetry = Pick<AgentConfig, 'metricsPush' | 'telemetry'>;

function telemetry({
  metricsPush,
  telemetry: { prefix, hostName, filter, retentionMs, hasHostMetrics },
}: Telemetry): Shown {
  const { statsd, statsite, dogstatsd } = metricsPush;
  return {
    AllowedPrefixes: filter.allowed,
    BlockedPrefixes: filter.blocked,
    DisableHostname: hostName === '',
    DogstatsdAddr: !dogstatsd ? '' : 'path' in dogstatsd ? `unix://${dogstatsd.path}` : printed(dogstatsd),
    DogstatsdTags: metricsPush.dogstatsdTags,
    EnableHostMetrics: hasHostMetrics,
    FilterDefault: filter.otherwise,
    MetricsPrefix: prefix,
    PrometheusRetentionTime: duration(retentionMs),
    StatsdAddr: statsd ? printed(statsd) : '',
    StatsiteAddr: statsite ? printed(statsite) : '',
  };
}

function dns(config: AgentConfig): Shown {
  const dnsConfig = config.keys.dns_config;
  const { soa } = dnsConfig;
  return {
    DNSARecordLimit: dnsConfig.a_record_limit,
    DNSAddrs: config.dns.flatMap((address) => [tcp(address), `udp://${printed(address)}`]),
    DNSAltDomain: config.keys.alt_domain,
    DNSDisableCompression: dnsConfig.disable_compression,
    DNSDomain: config.keys.domain,
    DNSEnableTruncate: dnsConfig.enable_truncate ?? false,
    DNSNodeMetaTXT: dnsConfig.enable_additional_node_meta_txt,
    DNSNodeTTL: duration(dnsConfig.node_ttl),
    DNSOnlyPassing: dnsConfig.only_passing,
    DNSPort: portOf(config.dns),
    DNSRecursorTimeout: duration(dnsConfig.recursor_timeout),
    DNSRecursors: config.dnsRecursors.map(printed),
    DNSSOA: { Expire: soa.expire, Minttl: soa.min_ttl, Refresh: soa.refresh, Retry: soa.retry },
    DNSServiceTTL: Object.fromEntries(Object.entries(config.dnsServiceTtlMs).map(([name, ms]) => [name, duration(ms)])),
    DNSUDPAnswerLimit: dnsConfig.udp_answer_limit,
  };
}
