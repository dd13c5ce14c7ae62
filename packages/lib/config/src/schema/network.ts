import { isNetwork } from '@tribune/platform';
import {
  bool,
  choice,
  duration,
  float,
  int,
  optionalDuration,
  optionalPort,
  port,
  text,
  textMap,
  texts,
  type LeafOptions,
} from './kinds';
import { group, ignored, inert, reloadable } from './field';

const OWN_RPC = 'the RPC between agents has limits of its own';
const STREAMS = 'changes are always streamed';

export const networks = (options: LeafOptions = {}) =>
  texts(options, (given) => (isNetwork(given) ? undefined : 'invalid cidr'));

/** Where this agent listens and which addresses it advertises. Addresses may be go-sockaddr templates. */
export const networkFields = {
  bind_addr: text('0.0.0.0', { flag: 'bind', help: 'Sets the bind address for cluster communication.' }),
  client_addr: text('127.0.0.1', {
    flag: 'client',
    help: 'Sets the address to bind for client access. This includes DNS, HTTP and gRPC.',
  }),
  addresses: group({
    dns: text(''),
    http: text(''),
    https: text(''),
    grpc: text(''),
    grpc_tls: text(''),
  }),
  advertise_addr: text('', { flag: 'advertise', help: 'Sets the advertise address to use.' }),
  advertise_addr_ipv4: text(''),
  advertise_addr_ipv6: text(''),
  advertise_addr_wan: text('', {
    flag: 'advertise-wan',
    help: 'Sets address to advertise on WAN instead of -advertise address.',
  }),
  advertise_addr_wan_ipv4: text(''),
  advertise_addr_wan_ipv6: text(''),
  advertise_reconnect_timeout: duration('0s'),
  tagged_addresses: textMap(),
  serf_lan: text('', { flag: 'serf-lan-bind', help: 'Address to bind Serf LAN listeners to.' }),
  serf_wan: text('', { flag: 'serf-wan-bind', help: 'Address to bind Serf WAN listeners to.' }),
  serf_lan_allowed_cidrs: networks({
    flag: 'serf-lan-allowed-cidrs',
    help: 'Networks (eg: 192.168.1.0/24) allowed for Serf LAN. Can be specified multiple times.',
  }),
  serf_wan_allowed_cidrs: networks({
    flag: 'serf-wan-allowed-cidrs',
    help: 'Networks (eg: 192.168.1.0/24) allowed for Serf WAN (other datacenters). Can be specified multiple times.',
  }),
  translate_wan_addrs: bool(false),
  unix_sockets: group({ user: text(''), group: text(''), mode: text('') }),
  ports: group({
    dns: port(8600, { flag: 'dns-port', help: 'DNS port to use. -1 switches DNS off.' }),
    http: port(8500, { flag: 'http-port', help: 'Sets the HTTP API port to listen on. -1 switches HTTP off.' }),
    https: port(-1, {
      flag: 'https-port',
      help: 'Sets the HTTPS API port to listen on, usually 8501. -1 (the default) switches HTTPS off.',
    }),
    grpc: port(-1, {
      flag: 'grpc-port',
      help: 'Sets the public gRPC API port to listen on. -1 (the default, 8502 with -dev) switches it off.',
    }),
    grpc_tls: optionalPort({
      flag: 'grpc-tls-port',
      help: 'Sets the port of the public gRPC API with TLS. Default: 8503 on servers that have a certificate for it.',
    }),
    serf_lan: port(8301, { flag: 'serf-lan-port', help: 'Sets the Serf LAN port to listen on.' }),
    serf_wan: port(8302, {
      flag: 'serf-wan-port',
      help: 'Sets the Serf WAN port to listen on. -1 switches the WAN pool off.',
    }),
    server: port(8300, { flag: 'server-port', help: 'Sets the port of the gRPC between servers.' }),
    /** Without effect in Consul, too. */
    proxy_min_port: inert(port(20000)),
    proxy_max_port: inert(port(20255)),
    sidecar_min_port: port(21000),
    sidecar_max_port: port(21255),
    expose_min_port: port(21500),
    expose_max_port: port(21755),
  }),

  http_config: group({
    block_endpoints: texts(),
    /** Not in Consul. */
    allowed_hosts: texts(),
    response_headers: textMap(),
    allow_write_http_from: networks({
      flag: 'allow-write-http-from',
      help: 'Only allow write endpoint calls from given network. CIDR format, can be specified multiple times.',
    }),
    use_cache: ignored(bool(true), 'local data is always current, so there is nothing to refresh'),
    max_header_bytes: int(0),
    read_timeout: duration('15m', '1s'),
    read_header_timeout: optionalDuration('1s'),
    write_timeout: optionalDuration('1s'),
    idle_timeout: optionalDuration('10s'),
  }),
  disable_http_unprintable_char_filter: bool(false),
  disable_kv_key_validation: bool(false),
  limits: group({
    http_max_conns_per_client: reloadable(int(200)),
    /** Consul has it since 2.0.3. */
    grpc_max_conns_per_client: reloadable(int(100)),
    https_handshake_timeout: duration('5s'),
    rpc_handshake_timeout: reloadable(duration('5s')),
    rpc_client_timeout: ignored(duration('60s'), OWN_RPC),
    rpc_max_conns_per_client: reloadable(int(100)),
    rpc_rate: reloadable(float(-1)),
    rpc_max_burst: reloadable(int(1000, { min: 0 })),
    /** For bodies that have no limit of their own. */
    http_max_request_body_size: int(1_048_576, { min: 1 }),
    kv_max_value_size: int(524288, { min: 0 }),
    txn_max_req_len: int(524288, { min: 1 }),
    request_limits: reloadable(
      group({
        mode: choice('disabled', ['disabled', 'permissive', 'enforcing', '']),
        read_rate: float(-1),
        write_rate: float(-1),
      }),
    ),
  }),
  default_query_time: duration('300s', '1ms', {
    flag: 'default-query-time',
    help: 'The time a blocking query waits before the agent forces a response. A `wait` query parameter overrides it.',
  }),
  max_query_time: duration('600s', '1ms', {
    flag: 'max-query-time',
    help: 'The longest time a blocking query can ask to wait before the agent forces a response.',
  }),
  discovery_max_stale: duration('0s'),
  enable_central_service_config: bool(true),
  use_streaming_backend: ignored(bool(true), STREAMS),
  rpc: group({ enable_streaming: ignored(bool(true), STREAMS) }),
  session_ttl_min: duration('10s'),
};
