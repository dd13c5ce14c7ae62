import type { Topic } from './topic';

const gossipTuning = (pool: string): Topic['meanings'] => ({
  [`${pool}.gossip_interval`]: 'How often the agent sends pending updates.',
  [`${pool}.gossip_nodes`]: 'How many random members get them each time.',
  [`${pool}.retransmit_mult`]: 'Scales how often each update is repeated.',
  [`${pool}.probe_interval`]:
    'How often the agent probes a member. Shorter intervals detect failures sooner, and cost more.',
  [`${pool}.probe_timeout`]:
    'How long it waits for the response before it asks others to probe. Keep it above the round-trip time.',
  [`${pool}.suspicion_mult`]: 'Scales the time that a suspected member has to respond before it counts as failed.',
});

export const clusterTopics: readonly Topic[] = [
  {
    title: 'Joining',
    meanings: {
      retry_join:
        'Addresses or [auto-join queries](../guides/cloud.md#auto-join) of agents to join. One that responds is enough.',
      retry_interval: 'The pause between attempts to join.',
      retry_max: 'The agent exits after this many failed attempts. 0 never gives up.',
      rejoin_after_leave: 'Rejoins the known members at startup, even after a graceful leave.',
      reconnect_timeout: 'How long a failed node stays a member before it is removed.',
      advertise_reconnect_timeout:
        "Overrides the other agents' `reconnect_timeout` for this client agent, such as a short-lived machine.",
      serf_lan_allowed_cidrs: 'The networks from which agents may join. By default all may.',
      partition:
        'The [admin partition](../guides/namespaces.md#partitions) of a client agent. It cannot be combined with `segment`, and has no effect while tenancy is off.',
      segment: 'The [network segment](../guides/datacenters.md#network-segments) of a client agent.',
      segments: "The servers' network segments, each with these fields:",
      'segments.name': "The segment's name.",
      'segments.port': 'Its gossip port.',
      'segments.bind': 'Overrides `bind_addr` for it.',
      'segments.advertise':
        "Overrides `advertise_addr` for it. Its client agents also reach the server's RPC port there.",
      'segments.rpc_listener':
        'Also opens the RPC port on `bind`, which is needed where that differs from `bind_addr`.',
    },
  },
  {
    title: 'Servers',
    meanings: {
      server: 'Runs a server, which stores the state and takes part in Raft.',
      bootstrap_expect:
        'A new cluster elects its first leader when this many servers have joined. It must be the same on all of them.',
      bootstrap: 'Lets this server found a cluster alone. At most one server may have it; prefer `bootstrap_expect`.',
      'tenancy.enabled':
        'Lets the leader of the primary datacenter enable [namespaces and partitions](../concepts/namespaces.md). `TRIBUNE_TENANCY=1` does the same.',
      read_replica: 'Runs a [server that never votes](../guides/servers.md#standby-servers-and-read-replicas).',
      server_rejoin_age_max:
        'A server that was down for longer does not start, because the cluster may have been replaced. The only voter of a cluster always starts. The default is `168h`, but with `cluster_ca` there is no limit.',
      max_cluster_level:
        'A server holds the cluster at this level, so that an upgrade [can be undone](../guides/upgrade.md#roll-back-an-upgrade).',
      raft_snapshot_threshold:
        'The number of log entries after which a server takes a snapshot and compacts its log. It waits for up to four times as many while the log is small compared with the state.',
      raft_trailing_logs: 'The number of entries kept after compaction, so that a lagging follower needs no snapshot.',
      'performance.raft_multiplier':
        "Multiplies Raft's timeouts, by 1 to 10. Raise it for slow machines or networks, at the price of a slower failover.",
      'performance.read_leases':
        'Lets the leader serve default reads without a quorum round trip during a short lease. Set it on all servers. Linearizability then relies on clock rates that differ by at most 5 %, and a failover always takes the election timeout.',
      'performance.rpc_hold_timeout': 'How long a request waits for a leader before it fails.',
      'performance.leave_drain_time': 'How long a leaving server waits for its removal from Raft, and at least 5 s.',
      'performance.grpc_keepalive_interval': 'How often a silent gRPC connection is pinged.',
      'performance.grpc_keepalive_timeout': 'How long the response may take before the connection is closed.',
    },
  },
  {
    title: 'Autopilot',
    meanings: {
      'autopilot.cleanup_dead_servers':
        'Removes failed servers from Raft [when that is safe](../guides/servers.md#replace-a-server). Like all of these keys, it initialises a new cluster; later, use `tribune operator autopilot set-config`.',
      'autopilot.min_quorum': 'That cleanup never leaves fewer voters than this.',
      'autopilot.last_contact_threshold': 'A server is unhealthy when the leader has not heard from it for longer.',
      'autopilot.max_trailing_logs': 'A server is unhealthy when its log is more entries behind.',
      'autopilot.server_stabilization_time': 'How long a new server must be healthy before it votes.',
      'autopilot.redundancy_zone_tag':
        "The `node_meta` key that names a server's redundancy zone. Each zone has one voter.",
      'autopilot.upgrade_version_tag':
        "The `node_meta` key with a server's version, for an [upgrade with new servers](../guides/upgrade.md#upgrade-with-new-servers).",
      'autopilot.disable_upgrade_migration': 'Keeps newer servers from replacing the voters automatically.',
    },
  },
  { title: 'LAN gossip', meanings: gossipTuning('gossip_lan') },
  { title: 'WAN gossip', meanings: gossipTuning('gossip_wan') },
  {
    title: 'Federation',
    meanings: {
      primary_datacenter:
        "The datacenter that owns ACLs, configuration entries and the root CA. The default is the agent's own.",
      retry_join_wan:
        'Addresses or auto-join queries of servers in [other datacenters](../guides/datacenters.md#wan-federation).',
      retry_interval_wan: 'The pause between attempts to join them.',
      retry_max_wan: 'The server exits after this many failed attempts. 0 never gives up.',
      reconnect_timeout_wan: 'How long a failed server stays in the WAN pool.',
      serf_wan_allowed_cidrs: 'The networks from which servers may join the WAN pool. By default all may.',
      translate_wan_addrs: 'Gives clients the WAN addresses of nodes and services in other datacenters.',
      'connect.enable_mesh_gateway_wan_federation':
        'Connects the servers of all datacenters [through mesh gateways](../guides/datacenters.md#federation-through-mesh-gateways).',
      primary_gateways:
        "Addresses or auto-join queries of the primary's mesh gateways, for the first contact. The default port is 443.",
      primary_gateways_interval: 'The pause between attempts to find them.',
      'peering.enabled': 'Allows [cluster peering](../guides/datacenters.md#cluster-peering).',
      'peering.allow_unencrypted':
        'Lets servers generate and use peering tokens without TLS for other addresses than loopback.',
      kv_replication:
        'Rules that [replicate keys](../guides/datacenters.md#kv-replication) from other datacenters, each with these fields:',
      'kv_replication.source': 'The datacenter to replicate from.',
      'kv_replication.prefix': 'The prefix there; by default all keys.',
      'kv_replication.destination': 'The prefix here; by default the same.',
      'kv_replication.exclude': 'Prefixes below `prefix` to leave out.',
      'kv_replication.both_ways': 'Also replicates changes back to the source.',
      'kv_replication.conflict':
        'Which change wins with `both_ways`: `newest` (the default), `source` or `destination`.',
      'kv_replication.dry_run': 'Only logs what would be written.',
      'kv_replication.token': 'The ACL token for the source; by default `acl.tokens.replication`.',
    },
  },
  {
    title: 'Consul state',
    meanings: {
      follow_consul:
        "Whether a server joins Consul's Raft group during a [migration](../guides/migrate.md#variants). By default it does if `data_dir` has Consul's state. With `false`, one that has already joined no longer waits for [a lost server of Consul](../guides/migrate.md#if-consuls-last-server-fails).",
      import_consul_state:
        "With `false`, a server that finds Consul's state in `data_dir` leaves it alone and does not start.",
      import_partial: "Leaves out the objects of Consul's state that cannot be imported, instead of rejecting it.",
    },
  },
];
