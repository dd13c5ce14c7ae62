import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { agentFields, leavesOf, loadConfig, parseFlags } from './index';
import { debugConfigOf } from './debug-config';

/** What Consul 1.22 uses where a configuration says nothing, as it would stand in a file. Other keys are empty, 0 or false there. */
const CONSUL: Readonly<Record<string, string | number | boolean>> = {
  'acl.default_policy': 'allow',
  'acl.down_policy': 'extend-cache',
  'acl.policy_ttl': '30s',
  'acl.token_ttl': '30s',
  'autopilot.cleanup_dead_servers': true,
  'autopilot.last_contact_threshold': '200ms',
  'autopilot.max_trailing_logs': 250,
  'autopilot.server_stabilization_time': '10s',
  bind_addr: '0.0.0.0',
  'cache.entry_fetch_max_burst': 2,
  check_output_max_size: 4096,
  check_update_interval: '5m',
  client_addr: '127.0.0.1',
  'connect.enabled': true,
  datacenter: 'dc1',
  default_query_time: '300s',
  disable_host_node_id: true,
  disable_remote_exec: true,
  'dns_config.allow_stale': true,
  'dns_config.enable_additional_node_meta_txt': true,
  'dns_config.max_stale': '87600h',
  'dns_config.recursor_strategy': 'sequential',
  'dns_config.recursor_timeout': '2s',
  'dns_config.soa.expire': 86400,
  'dns_config.soa.refresh': 3600,
  'dns_config.soa.retry': 600,
  'dns_config.udp_answer_limit': 3,
  domain: 'consul.',
  enable_central_service_config: true,
  encrypt_verify_incoming: true,
  encrypt_verify_outgoing: true,
  'gossip_lan.gossip_interval': '200ms',
  'gossip_lan.gossip_nodes': 3,
  'gossip_lan.probe_interval': '1s',
  'gossip_lan.probe_timeout': '500ms',
  'gossip_lan.retransmit_mult': 4,
  'gossip_lan.suspicion_mult': 4,
  'gossip_wan.gossip_interval': '500ms',
  'gossip_wan.gossip_nodes': 3,
  'gossip_wan.probe_interval': '5s',
  'gossip_wan.probe_timeout': '3s',
  'gossip_wan.retransmit_mult': 4,
  'gossip_wan.suspicion_mult': 6,
  'http_config.idle_timeout': '120s',
  'http_config.read_header_timeout': '10s',
  'http_config.read_timeout': '15m',
  'http_config.use_cache': true,
  'http_config.write_timeout': '15m',
  // From 2.0.3 on.
  'limits.grpc_max_conns_per_client': 100,
  'limits.http_max_conns_per_client': 200,
  'limits.https_handshake_timeout': '5s',
  'limits.kv_max_value_size': 524288,
  'limits.request_limits.mode': 'disabled',
  'limits.request_limits.read_rate': -1,
  'limits.request_limits.write_rate': -1,
  'limits.rpc_client_timeout': '60s',
  'limits.rpc_handshake_timeout': '5s',
  'limits.rpc_max_burst': 1000,
  'limits.rpc_max_conns_per_client': 100,
  'limits.rpc_rate': -1,
  'limits.txn_max_req_len': 524288,
  log_level: 'info',
  log_rotate_duration: '24h',
  max_query_time: '600s',
  'peering.enabled': true,
  'performance.enable_xds_load_balancing': true,
  'performance.grpc_keepalive_interval': '30s',
  'performance.grpc_keepalive_timeout': '20s',
  'performance.leave_drain_time': '5s',
  'performance.raft_multiplier': 5,
  'performance.rpc_hold_timeout': '7s',
  'ports.dns': 8600,
  'ports.expose_max_port': 21755,
  'ports.expose_min_port': 21500,
  'ports.grpc': -1,
  'ports.http': 8500,
  'ports.https': -1,
  'ports.proxy_max_port': 20255,
  'ports.proxy_min_port': 20000,
  'ports.serf_lan': 8301,
  'ports.serf_wan': 8302,
  'ports.server': 8300,
  'ports.sidecar_max_port': 21255,
  'ports.sidecar_min_port': 21000,
  primary_gateways_interval: '30s',
  protocol: 2,
  raft_protocol: 3,
  raft_snapshot_interval: '30s',
  raft_snapshot_threshold: 16384,
  raft_trailing_logs: 10240,
  reconnect_timeout: '72h',
  reconnect_timeout_wan: '72h',
  retry_interval: '30s',
  retry_interval_wan: '30s',
  'rpc.enable_streaming': true,
  session_ttl_min: '10s',
  syslog_facility: 'LOCAL0',
  'telemetry.certificate.cache_duration': '5m',
  'telemetry.certificate.critical_threshold_days': 7,
  'telemetry.certificate.enabled': true,
  'telemetry.certificate.info_threshold_days': 90,
  'telemetry.certificate.warning_threshold_days': 30,
  'telemetry.filter_default': true,
  'telemetry.metrics_prefix': 'consul',
  'telemetry.retry_failed_connection': true,
  use_streaming_backend: true,
  'xds.update_max_per_second': 250,
};

/** Each has a line in docs/reference/compatibility.md that tells why. */
const DIFFERENT = [
  'http_config.read_header_timeout',
  'http_config.write_timeout',
  'http_config.idle_timeout',
  'limits.http_max_request_body_size',
  'performance.raft_multiplier',
];
/** They depend on other keys, or mean something of their own while they are unset. */
const DERIVED =
  /^(leave_on_terminate|skip_leave_on_interrupt|server_rejoin_age_max|acl\.enable_token_persistence|dns_config\.enable_truncate|connect\.enabled|ports\.grpc_tls|tls\..*)$/;
/** Consul does not know them. */
const OWN =
  /^(journal\.|stored_answers\.|leased_checks\.|kv_replication$|import_consul_state$|follow_consul$|max_cluster_level$|layout$|pieces\.|performance\.read_leases$|http_config\.allowed_hosts$)/;
/** Consul has no limit, which a file cannot say. */
const UNLIMITED = /^cache\.entry_fetch_rate/;

const EMPTY: Readonly<Record<string, unknown>> = {
  string: '',
  number: 0,
  duration: 0,
  'true or false': false,
  'list of strings': [],
  'list of objects': [],
  object: [],
  'object of strings': {},
  anything: null,
};

const leaves = leavesOf(agentFields).map(({ path, leaf }) => ({ key: path.join('.'), leaf }));
const isCompared = (key: string): boolean => ![DERIVED, OWN, UNLIMITED].some((pattern) => pattern.test(key));

test('every default is that of Consul, or has a reason', () => {
  const compared = leaves.filter(({ key, leaf }) => leaf.replacedBy === undefined && isCompared(key));
  const different = compared.filter(({ key, leaf }) => {
    const given = CONSUL[key];
    const theirs = given === undefined ? EMPTY[leaf.expects] : (leaf.read(given) as { readonly value: unknown }).value;
    return JSON.stringify(theirs) !== JSON.stringify(leaf.default);
  });
  expect(different.map(({ key }) => key)).toEqual(DIFFERENT);
  const reasons = readFileSync(join(__dirname, '../../../../docs/reference/compatibility.md'), 'utf8');
  for (const key of DIFFERENT) expect(reasons).toContain(`\`${key}\``);
});

test.each([
  ['', 168],
  ['cluster_ca = true', Infinity],
  ['cluster_ca = true server_rejoin_age_max = "9h"', 9],
])('with "%s", a server starts again after %d hours', (hcl, hours) => {
  const machine = { hostName: () => 'host-1', interfaces: () => [] };
  const config = loadConfig(parseFlags(['-data-dir=/d', '-bind=127.0.0.1', '-server', '-hcl', hcl]), machine);
  expect(config.rejoinAgeMaxMs).toBe(hours * 3_600_000);
});

test('every default of Consul has its key here', () => {
  const known = new Set(leaves.map(({ key }) => key));
  expect(Object.keys(CONSUL).filter((key) => !known.has(key))).toEqual([]);
});

test.each([
  ['-data-dir=/d', { LeaveOnTerm: true, SkipLeaveOnInt: false, ServerMode: 'client' }],
  ['-server', { LeaveOnTerm: false, SkipLeaveOnInt: true, ServerMode: 'server' }],
  ['-dev', { LeaveOnTerm: false, SkipLeaveOnInt: true, ServerMode: 'server' }],
])('what depends on other keys is as in Consul with %s', (flag, { ServerMode: mode, ...expected }) => {
  const machine = { hostName: () => 'host-1', interfaces: () => [] };
  const config = loadConfig(parseFlags(['-data-dir=/d', '-bind=127.0.0.1', flag]), machine);
  const protocol = { TLSMinVersion: 'TLSv1_2', VerifyIncoming: false, VerifyOutgoing: false };
  expect(config.mode).toBe(mode);
  expect(debugConfigOf(config)).toMatchObject({
    ...expected,
    ConnectEnabled: true,
    TLS: { GRPC: protocol, HTTPS: protocol, InternalRPC: { ...protocol, VerifyServerHostname: false } },
  });
});
