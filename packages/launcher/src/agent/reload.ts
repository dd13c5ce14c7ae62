import { isDeepStrictEqual } from 'node:util';
import type { AgentConfig } from '../config/agent-config';

/** The configuration that is in force after a reload: what a running agent does not take over stays as it is. */
export function takenOver(running: AgentConfig, next: AgentConfig): AgentConfig {
  const { nodeMeta, services, checks, watches, telemetry, tls } = next;
  const { dnsConfig, dnsServiceTtlMs, dnsRecursors } = next;
  const { enableDebug, configEntries, discardCheckOutput } = next;
  const { http_max_conns_per_client, grpc_max_conns_per_client, rpc_max_conns_per_client } = next.limits;
  const connections = { http_max_conns_per_client, grpc_max_conns_per_client, rpc_max_conns_per_client };
  const { request_limits, rpc_rate, rpc_max_burst } = next.limits;
  const limits = { ...running.limits, ...connections, request_limits, rpc_rate, rpc_max_burst };
  const { snapshotThreshold, trailingLogs } = next.raft;
  const raft = { ...running.raft, snapshotThreshold, trailingLogs };
  return {
    ...running,
    ...{ nodeMeta, services, checks, watches, telemetry, tls, dnsConfig, dnsServiceTtlMs, dnsRecursors },
    ...{ enableDebug, configEntries, discardCheckOutput, limits, raft },
    log: { ...running.log, level: next.log.level },
    accessControl: { ...running.accessControl, tokens: next.accessControl.tokens },
  };
}

/** The keys of the files whose new values are in force only after a restart. */
export function keysForRestart(running: AgentConfig, next: AgentConfig): readonly string[] {
  const keys = Object.keys(KEYS) as (keyof typeof KEYS)[];
  return keys.flatMap((key) => {
    if (isDeepStrictEqual(running[key], next[key])) return [];
    return key === 'limits' || key === 'httpConfig' ? changedMembers(KEYS[key], running[key], next[key]) : [KEYS[key]];
  });
}

const changedMembers = (name: string, running: object, next: object): string[] =>
  Object.entries(next)
    .filter(([member, value]) => !isDeepStrictEqual(value, running[member as keyof typeof running]))
    .map(([member]) => `${name}.${member}`);

type Derived = 'isDev' | 'nodeId' | 'taggedAddresses' | 'warnings' | 'metricsPush' | 'autoConfig';

const KEYS: Readonly<Record<Exclude<keyof AgentConfig, Derived>, string>> = {
  mode: 'server',
  layout: 'layout',
  pieces: 'pieces',
  nodeName: 'node_name',
  nodeIdFromHost: 'disable_host_node_id',
  nodeMeta: 'node_meta',
  locality: 'locality',
  datacenter: 'datacenter',
  primaryDatacenter: 'primary_datacenter',
  gatewayFederation: 'primary_gateways',
  virtualNetwork: 'connect',
  dataDir: 'data_dir',
  pidFile: 'pid_file',
  autoReload: 'auto_reload_config',
  importsConsulState: 'import_consul_state',
  importsPartially: 'import_partial',
  bindHost: 'bind_addr',
  advertiseHost: 'advertise_addr',
  advertiseWanHost: 'advertise_addr_wan',
  clientHosts: 'client_addr',
  translatesWanAddresses: 'translate_wan_addrs',
  tls: 'tls',
  http: 'ports.http',
  https: 'ports.https',
  dns: 'ports.dns',
  grpc: 'ports.grpc',
  grpcTls: 'ports.grpc_tls',
  serfLan: 'ports.serf_lan',
  serfWan: 'ports.serf_wan',
  segment: 'segment',
  segments: 'segments',
  serverRpc: 'ports.server',
  unixSockets: 'unix_sockets',
  isReadReplica: 'read_replica',
  bootstrap: 'bootstrap',
  bootstrapExpect: 'bootstrap_expect',
  leaveOnTerminate: 'leave_on_terminate',
  skipLeaveOnInterrupt: 'skip_leave_on_interrupt',
  rejoinAfterLeave: 'rejoin_after_leave',
  joinLan: 'retry_join',
  joinWan: 'retry_join_wan',
  gossip: 'encrypt, gossip_lan, gossip_wan',
  raft: 'performance.raft_multiplier, raft_trailing_logs, raft_snapshot_threshold',
  journal: 'journal',
  autopilot: 'autopilot',
  featureGates: 'feature_gates',
  accessControl: 'acl',
  keyRules: 'kv_replication',
  certificateAuthority: 'connect',
  defaultIntentionPolicy: 'default_intention_policy',
  autoEncrypt: 'auto_encrypt',
  configEntries: 'config_entries',
  rejoinAgeMaxMs: 'server_rejoin_age_max',
  leaveDrainMs: 'performance.leave_drain_time',
  rpcHoldTimeoutMs: 'performance.rpc_hold_timeout',
  httpConfig: 'http_config',
  limits: 'limits',
  enableDebug: 'enable_debug',
  isPeeringEnabled: 'peering',
  grpcKeepalive: 'performance.grpc_keepalive_interval, performance.grpc_keepalive_timeout',
  telemetry: 'telemetry',
  ui: 'ui_config',
  defaultQueryTimeMs: 'default_query_time',
  maxQueryTimeMs: 'max_query_time',
  discoveryMaxStaleMs: 'discovery_max_stale',
  centralServiceConfig: 'enable_central_service_config',
  sessionTtlMinMs: 'session_ttl_min',
  disableHttpUnprintableCharFilter: 'disable_http_unprintable_char_filter',
  disableKvKeyValidation: 'disable_kv_key_validation',
  dnsDomain: 'domain',
  dnsAltDomain: 'alt_domain',
  dnsRecursors: 'recursors',
  dnsConfig: 'dns_config',
  dnsServiceTtlMs: 'dns_config.service_ttl',
  checkUpdateIntervalMs: 'check_update_interval',
  checksUseTls: 'enable_agent_tls_for_checks',
  checkOutputBytesMax: 'check_output_max_size',
  discardCheckOutput: 'discard_check_output',
  scriptChecks: 'enable_script_checks',
  services: 'services',
  checks: 'checks',
  watches: 'watches',
  sidecarPorts: 'ports.sidecar_min_port, ports.sidecar_max_port',
  exposePorts: 'ports.expose_min_port, ports.expose_max_port',
  remoteExec: 'disable_remote_exec',
  snapshotAgent: 'snapshot_agent',
  log: 'log_file, log_json, enable_syslog',
  audit: 'audit',
};
