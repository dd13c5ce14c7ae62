import { ConfigError, loadConfig, parseFlags, problemLine, type AgentConfig } from '@tribune/config';
import { testMachine } from '@tribune/config/testing';
import { gossipOptionsOf } from './gossip-options';
import { healthOptionsOf } from './health-options';
import { httpOptionsOf } from './http-options';
import { raftOptionsOf } from './raft-options';

const machine = testMachine('eth0 10.1.2.3/16');
const load = (...argv: string[]): AgentConfig => loadConfig(parseFlags(['-data-dir=/d', ...argv]), machine);
const warningsOf = (...argv: string[]): readonly string[] => load(...argv).warnings;

function problemsOf(hcl: string): readonly string[] {
  try {
    load('-hcl', hcl);
    return [];
  } catch (error) {
    if (error instanceof ConfigError) return error.detail.problems.map(problemLine);
    throw error;
  }
}

describe('configuration that Consul accepts', () => {
  test.each<[string, string[]]>([
    ['ui = true', ["The 'ui' field is deprecated. Use the 'ui_config.enabled' field instead."]],
    ['ui_dir = "/ui"', ["The 'ui_dir' field is deprecated. Use the 'ui_config.dir' field instead."]],
    [
      'start_join = ["a"] start_join_wan = ["b"]',
      [
        "The 'start_join' field is deprecated. Use the 'retry_join' field instead.",
        "The 'start_join_wan' field is deprecated. Use the 'retry_join_wan' field instead.",
      ],
    ],
    ['primary_datacenter = "dc0"', []],
    ['server = true primary_datacenter = "dc0" acl { policy_ttl = "5s" }', []],
    [
      'acl { policy_ttl = "1m" role_ttl = "1m" }',
      [
        'acl.policy_ttl, acl.role_ttl: ignored, policies and roles are cached only with their tokens, for acl.token_ttl',
      ],
    ],
    [
      'telemetry { disable_compat_1_9 = true } acl { disabled_ttl = "2m" }',
      [
        'telemetry.disable_compat_1_9, acl.disabled_ttl: ignored, later versions of Consul do not have it and reject it',
      ],
    ],
    [
      'raft_logstore { backend = "wal" } raft_boltdb { NoFreelistSync = true }',
      ['raft_logstore, raft_boltdb: ignored, the log of the servers has a format of its own'],
    ],
    [
      'telemetry { circonus_api_token = "t" prefix_filter = ["+a", "b"] statsd_address = "s:x" }',
      [
        'telemetry.statsd_address: ignored, "s:x" is not host:port',
        `Filter rule must begin with either '+' or '-': "b"`,
        'telemetry.circonus_api_token: ignored, metrics are not sent to Circonus; use statsd, or scrape GET /metrics',
      ],
    ],
    [
      'ports { https = 8501 grpc_tls = 8503 }',
      ['ports.https: ignored, tls.https has no certificate', 'ports.grpc_tls: ignored, tls.grpc has no certificate'],
    ],
    [
      'ca_file = "ca.pem" verify_server_hostname = true tls_min_version = "tls12" tls_prefer_server_cipher_suites = true',
      [
        "'tls_min_version' value 'tls12' is deprecated, please specify 'TLSv1_2' instead",
        "The 'tls_prefer_server_cipher_suites' field is deprecated and will be ignored.",
        "The 'ca_file' field is deprecated. Use the 'tls.defaults.ca_file' field instead.",
        "The 'tls_min_version' field is deprecated. Use the 'tls.defaults.tls_min_version' field instead.",
        "The 'verify_server_hostname' field is deprecated. Use the 'tls.internal_rpc.verify_server_hostname' field instead.",
      ],
    ],
    ['acl_token = "t"', ["The 'acl_token' field is deprecated. Use the 'acl.tokens.default' field instead."]],
    [
      'acl_enforce_version_8 = false',
      ['acl_enforce_version_8: ignored, it has had no effect since Consul 1.4 and should be removed'],
    ],
    ['license_path = "/l"', ['license_path: ignored, this is a feature of Consul Enterprise']],
    [
      'advertise_addr = "{{ GetInterfaceIP \\"eth9\\" }}"',
      ['advertise_addr: ignored, "{{ GetInterfaceIP \\"eth9\\" }}" matches no address of this machine'],
    ],
    ['server = true bootstrap_expect = 3', []],
    [
      'server = true bootstrap_expect = 1 bootstrap = true',
      [
        'BootstrapExpect is set to 1; this is the same as Bootstrap mode.',
        'bootstrap = true: do not enable unless necessary',
      ],
    ],
    [
      'datacenter = "my_dc"',
      [
        'Datacenter : "my_dc" will not be PKI X.509 compatible due to invalid characters. Valid characters include lowercase alphanumeric characters with dashes in between.',
      ],
    ],
    [
      'client_addr = ""',
      ['client_addr is empty, client services (DNS, HTTP, gRPC) will not be listening for connections'],
    ],
    [
      'version = "1.9" consul { raft { election_timeout = "1s" } } segment_limit = 3',
      ['consul, segment_limit, version: ignored, this tunes an internal detail of Consul'],
    ],
  ])('gives a warning where a feature is missing: %s', (hcl, warnings) => {
    expect(warningsOf('-hcl', hcl)).toEqual(warnings);
  });

  test.each([
    'acl { enabled = false default_policy = "deny" tokens { } }',
    'connect { enabled = false } ui_config { enabled = false } peering { enabled = false }',
    'auto_encrypt { tls = false } tls { defaults { verify_outgoing = false } }',
    'ports { https = -1 grpc_tls = 0 dns = -5 }',
    'disable_update_check = true enable_syslog = false disable_remote_exec = true encrypt = "" raft_protocol = 3',
    'http_config { read_timeout = "1m" idle_timeout = "2m" } log_level = "ERR"',
  ])('gives no warning where nothing is missing: %s', (hcl) => {
    expect(warningsOf('-hcl', hcl)).toEqual([]);
  });

  test('the development profile gives none', () => expect(warningsOf('-dev')).toEqual([]));

  test('an older flag is named with the new one', () => {
    expect(warningsOf('-join=a')).toEqual(["The flag '-join' is deprecated. Use the '-retry-join' flag instead."]);
  });

  test('a later source can switch a feature off again', () => {
    const connect = (enabled: boolean): string => `connect { enabled = ${enabled} }`;
    expect(warningsOf('-hcl', connect(true), '-hcl', connect(false))).toEqual([]);
  });

  test.each<[string, Partial<Record<keyof AgentConfig, unknown>>]>([
    ['ports { http = 0 dns = 0 grpc = 0 }', { http: [], dns: [], grpc: [] }],
    ['server = true data_dir = "/tmp/x" ports { serf_wan = 0 }', { serfWan: undefined }],
    ['Datacenter = "east" PORTS { Http = 1 }', { datacenter: 'east', http: [{ host: '127.0.0.1', port: 1 }] }],
    ['datacenter = ["east"] ports = [{ http = 1.9 }]', { datacenter: 'east', http: [{ port: 1 }] }],
    ['client_addr = "[::]" bind_addr = "10.1.2.3"', { http: [{ host: '::' }] }],
    ['limits { http_max_conns_per_client = -1 }', { keys: { limits: { http_max_conns_per_client: -1 } } }],
    [
      'advertise_addr = "10.1.2.3" advertise_addr_ipv6 = "fd00::1"',
      { advertiseHost: '10.1.2.3', taggedAddresses: { lan_ipv6: 'fd00::1' } },
    ],
    [
      'bind_addr = "10.1.2.3" advertise_addr_ipv6 = "fd00::1" advertise_addr_wan_ipv6 = "2001:db8::1"',
      { advertiseHost: '10.1.2.3', advertiseWanHost: '10.1.2.3', taggedAddresses: { wan_ipv6: '2001:db8::1' } },
    ],
    ['bind_addr = "0.0.0.0" advertise_addr_ipv6 = "fd00::1"', { advertiseHost: '10.1.2.3' }],
    ['bind_addr = "fd00::1" advertise_addr_ipv4 = "10.1.2.3"', { advertiseHost: 'fd00::1' }],
    ['bind_addr = "::" advertise_addr_ipv6 = "fd00::1"', { advertiseHost: 'fd00::1' }],
    ['client_addr = "0.0.0.0 ::1"', { http: [{ host: '0.0.0.0' }] }],
    ['reconnect_timeout = "8h"', { gossip: { reconnectTimeoutMs: { lan: 28_800_000, wan: 259_200_000 } } }],
    ['start_join = ["a"] retry_join = ["b"]', { joinLan: { addresses: ['b', 'a'] } }],
    ['retry_join = ["provider=aws tag_key=x"]', { joinLan: { addresses: ['provider=aws tag_key=x'] } }],
    ['recursors = ["dns.example.com:5353"]', { dnsRecursors: [{ host: 'dns.example.com', port: 5353 }] }],
    ['recursors = ["{{ GetPrivateIP }}"]', { dnsRecursors: [{ host: '10.1.2.3', port: 53 }] }],
    ['{"node_name": "a,}", "dns_config": {"enable_truncate": true,},}', { nodeName: 'a,}' }],
    ['check { id = "mem" ttl = "1s" }', { checks: [{ checkId: 'mem', name: '' }] }],
    [
      'service { name = "a" address = "0.0.0.0" check { ttl = "1s" status = "ok" } }',
      { services: [{ service: { address: '' }, checks: [{ status: '' }] }] },
    ],
    [
      'service { name = "a" kind = "mesh-gateway" port = 1 meta { consul-wan-federation = "1" } }',
      { services: [{ service: { meta: { 'consul-wan-federation': '1' } } }] },
    ],
    [
      `server = true connect { enabled = true enable_mesh_gateway_wan_federation = true }
       primary_datacenter = "dc0" primary_gateways = ["g:443"]`,
      { gatewayFederation: { primaryGateways: ['g:443'], join: ['*.dc0/192.0.2.2'] } },
    ],
    ['bind_addr = "10.0.0.1"', { virtualNetwork: '240.0.0.0/4' }],
    ['bind_addr = "fd00::1" connect { virtual_ip_cidr_v4 = "" }', { virtualNetwork: '2000::/3' }],
    ['bind_addr = "10.0.0.1" connect { virtual_ip_cidr_v4 = "10.7.9.9/16" }', { virtualNetwork: '10.7.0.0/16' }],
    ['retry_interval = "0s" retry_max = -1', { joinLan: { intervalMs: 1_000, attemptsMax: -1 } }],
    ['http_config { response_headers { a = ["b"] } }', { keys: { http_config: { response_headers: { a: 'b' } } } }],
    ['unix_sockets { group = "root" mode = "x" } syslog_facility = "x"', { log: { syslogFacility: undefined } }],
    ['service { id = "a" name = "x" } services { id = "a" name = "y" }', { services: [{ service: { service: 'y' } }] }],
  ])('is read as Consul reads it: %s', (hcl, config) => {
    expect(load('-hcl', hcl)).toMatchObject(config);
  });
});

describe('limits and protections reach the services that enforce them', () => {
  const identity = { nodeId: 'n', dataPath: '/d' };
  const http = (hcl: string) => httpOptionsOf(load('-hcl', hcl), identity);
  const raft = (hcl: string) => raftOptionsOf(load('-hcl', hcl), identity);

  test('peering', () => {
    expect(http('ports { grpc = 7 }').peering).toMatchObject({ isEnabled: true, grpcPort: 7 });
    expect(http('peering { enabled = false }').peering).toMatchObject({ isEnabled: false, grpcPort: 0 });
  });

  test('the ports that proxies ask for, also of a client agent', () => {
    expect(http('ports { grpc = 7 }').grpcPorts).toEqual({ plaintext: 7, tls: -1 });
    expect(http('').grpcPorts).toEqual({ plaintext: -1, tls: -1 });
  });

  test('HTTP', () => {
    const limits = {
      ...{ httpMaxConnsPerClient: 200, kvMaxValueSize: 524288, requestMs: 900_000, txnMaxReqLen: 524288 },
      bodyBytesMax: 1_048_576,
    };
    expect(http('').limits).toEqual(limits);
    const hcl = `limits { rpc_rate = 5 rpc_max_burst = 7 } http_config { read_timeout = "1m" read_header_timeout = "2s"
      idle_timeout = "20s" write_timeout = "3s" max_header_bytes = 9000 allow_write_http_from = ["10.0.0.0/8"] }`;
    expect(http(hcl)).toMatchObject({
      allowWriteFrom: ['10.0.0.0/8'],
      limits: {
        rpcRate: { perSecond: 5, burst: 7 },
        ...{ requestMs: 60_000, headersMs: 2_000, idleMs: 20_000, stalledReaderMs: 3_000, headerBytesMax: 9_000 },
      },
    });
  });

  test('servers', () => {
    expect(raft('')).toMatchObject({ rpcConnectionsPerClientMax: 100, requestLimits: undefined });
    const limits = 'request_limits { mode = "enforcing" write_rate = 3 } rpc_max_conns_per_client = 8';
    expect(raft(`limits { ${limits} }`)).toMatchObject({
      rpcConnectionsPerClientMax: 8,
      requestLimits: { mode: 'enforcing', writeRate: 3 },
    });
  });

  test('gossip', () => {
    const config = load('-hcl', 'serf_lan_allowed_cidrs = ["10.0.0.0/8"] advertise_reconnect_timeout = "15m"');
    expect(gossipOptionsOf(config, identity)).toMatchObject({
      lan: { allowedNetworks: ['10.0.0.0/8'] },
      tags: { rc_tm: '15m0s' },
    });
  });

  test('sidecar ports', () => {
    const ports = (hcl: string) => healthOptionsOf(load('-hcl', `ports { ${hcl} }`), identity).sidecarPorts;
    expect(ports('sidecar_min_port = 5000 sidecar_max_port = 5010')).toEqual({ min: 5000, max: 5010 });
    expect(ports('sidecar_min_port = 0 sidecar_max_port = 0')).toEqual({ min: 0, max: 0 });
    expect(problemsOf('ports { sidecar_min_port = 30000 }')).toEqual([
      '-hcl: ports.sidecar_min_port: must be less than sidecar_max_port. To disable, set both to zero.',
    ]);
  });
});

test.each([
  ['connect { enabled = true enable_mesh_gateway_wan_federation = true }', "requires 'server = true'"],
  [
    'server = true retry_join_wan = ["a"] connect { enabled = true enable_mesh_gateway_wan_federation = true }',
    "is incompatible with 'connect.enable_mesh_gateway_wan_federation = true'",
  ],
  ['server = true primary_gateways = ["a:1"]', 'should only be configured in a secondary datacenter'],
])('servers behind mesh gateways: %s', (hcl, problem) => {
  expect(problemsOf(hcl)).toEqual([expect.stringContaining(problem)]);
});

test.each([
  ['virtual_ip_cidr_v4 = "10.0.0.0/31"', 4],
  ['virtual_ip_cidr_v4 = "fd00::/64"', 4],
  ['virtual_ip_cidr_v6 = "fd00::"', 6],
])('a network that virtual addresses cannot be from: %s', (hcl, family) => {
  expect(problemsOf(`connect { ${hcl} }`)).toEqual([expect.stringContaining(`must be an IPv${family} network`)]);
});
