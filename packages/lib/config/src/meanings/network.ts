import type { Topic } from './topic';

export const networkTopics: readonly Topic[] = [
  {
    title: 'Addresses',
    meanings: {
      bind_addr:
        'The address on which the agent listens for other agents. Every address can be a template, such as `{{ GetInterfaceIP "eth0" }}`.',
      client_addr:
        'The addresses on which HTTP, gRPC and DNS listen, separated by spaces. Here and in `bind_addr`, `0.0.0.0` includes the IPv6 addresses of the machine.',
      'addresses.dns': 'Overrides `client_addr` for DNS.',
      'addresses.http': 'Overrides `client_addr` for HTTP. `unix:///path` is a Unix socket.',
      'addresses.https': 'The same for HTTPS.',
      'addresses.grpc': 'The same for gRPC.',
      'addresses.grpc_tls': 'The same for gRPC with TLS.',
      advertise_addr:
        "The address at which other agents reach this one, for example behind NAT. The default is `bind_addr`, or the machine's private address.",
      advertise_addr_ipv4:
        "The node's IPv4 address on a dual-stack network, published as the tagged address `lan_ipv4`. It replaces `advertise_addr` only if the agent cannot choose an address itself.",
      advertise_addr_ipv6: 'The same for IPv6, as `lan_ipv6`.',
      advertise_addr_wan: 'The address at which other datacenters reach this node. The default is `advertise_addr`.',
      advertise_addr_wan_ipv4: 'The same for IPv4 on a dual-stack network, as `wan_ipv4`.',
      advertise_addr_wan_ipv6: 'The same for IPv6, as `wan_ipv6`.',
      tagged_addresses: 'Further addresses of the node, by name, for the catalog.',
      serf_lan: 'Overrides `bind_addr` for gossip within the datacenter.',
      serf_wan: 'Overrides `bind_addr` for gossip between datacenters.',
      'unix_sockets.user': "The owner of the agent's Unix sockets.",
      'unix_sockets.group': 'Their group.',
      'unix_sockets.mode': 'Their permissions, in octal, such as `"0660"`.',
    },
  },
  {
    title: 'Ports',
    meanings: {
      'ports.http': 'The HTTP API and the web UI. -1 or 0 disables a client port.',
      'ports.https': 'The same with TLS, usually 8501.',
      'ports.grpc': 'The gRPC API, for Envoy, peers and applications; usually 8502, as with `-dev`.',
      'ports.grpc_tls':
        'The same with TLS, usually 8503. It is [off by default](compatibility.md#defaults) on most agents.',
      'ports.dns': 'DNS, over UDP and TCP.',
      'ports.server': 'Raft and requests from other agents, on servers.',
      'ports.serf_lan': 'Gossip within the datacenter, over UDP and TCP.',
      'ports.serf_wan': 'Gossip between the servers of several datacenters. -1 disables WAN federation.',
      'ports.sidecar_min_port': 'The first port that is assigned to a sidecar without its own `port`.',
      'ports.sidecar_max_port': 'The last such port.',
      'ports.expose_min_port': 'The first port that is assigned to a health check that a proxy exposes.',
      'ports.expose_max_port': 'The last such port.',
    },
  },
  {
    title: 'HTTP API',
    meanings: {
      'http_config.block_endpoints': 'Path prefixes that the agent rejects with 403.',
      'http_config.allowed_hosts':
        'Public host names under which [a browser](../concepts/security.md#browsers) may use the API over plain HTTP without a token.',
      'http_config.allow_write_http_from': 'The networks, in CIDR notation, that may send writes. By default all may.',
      'http_config.response_headers': 'Headers that every response gets, for example for CORS.',
      'http_config.max_header_bytes': "The maximum size of a request's headers. 0 means 128 KiB.",
      'http_config.read_header_timeout': "The time within which a request's headers must arrive; 30 s by default.",
      'http_config.read_timeout': 'The time within which a whole request must arrive.',
      'http_config.write_timeout':
        'Closes the connection of a client that reads nothing for this long; 60 s by default.',
      'http_config.idle_timeout': 'Closes a connection without requests after this time. By default it stays open.',
      default_query_time: 'How long a [blocking query](../concepts/consistency.md) without `wait` waits.',
      max_query_time: 'The longest `wait` that a blocking query gets.',
      discovery_max_stale:
        'Above 0, catalog and health reads are stale by default, as long as the data is at most this old.',
      disable_http_unprintable_char_filter:
        'Accepts unprintable characters in paths, for example to delete an old key that has them.',
      disable_kv_key_validation: 'Accepts keys with `..` segments, or with leading or trailing spaces.',
      session_ttl_min: 'The shortest TTL that a session may have.',
    },
  },
  {
    title: 'Limits',
    meanings: {
      'limits.http_max_conns_per_client':
        'The maximum number of HTTP connections from one address. 0 or -1 is unlimited.',
      'limits.grpc_max_conns_per_client': 'The same for each gRPC port.',
      'limits.rpc_max_conns_per_client': "The same for a server's RPC port.",
      'limits.https_handshake_timeout': 'The time within which an HTTPS client must finish its TLS handshake.',
      'limits.rpc_handshake_timeout': "The same on a server's RPC port.",
      'limits.rpc_rate':
        'The requests per second that a client agent may send to its servers. -1 is unlimited. `?stale` reads from its replica do not count.',
      'limits.rpc_max_burst': 'The number of requests that may exceed that rate in a burst.',
      'limits.request_limits.mode':
        'What a server does above the next two rates: `enforcing` rejects requests, `permissive` only logs them, and `disabled` does nothing.',
      'limits.request_limits.read_rate':
        'The reads per second that a server accepts from all clients together. -1 is unlimited.',
      'limits.request_limits.write_rate': 'The same for writes.',
      'limits.http_max_request_body_size':
        'The maximum size of a request body in bytes, except for keys and transactions.',
      'limits.kv_max_value_size': 'The maximum size of a value in bytes, up to 16 MiB.',
      'limits.txn_max_req_len':
        "The maximum size of a transaction's request in bytes, up to 32 MiB. With `?bulk` it can be larger.",
    },
  },
];
