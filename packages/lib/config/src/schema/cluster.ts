import { LEVEL, OLDEST_PEER } from '@tribune/model';
import {
  bool,
  duration,
  int,
  objects,
  opaque,
  optionalBool,
  optionalDuration,
  secret,
  size,
  text,
  texts,
} from './kinds';
import { group, ignored, inert, reloadable, retired } from './field';
import { byMember, united } from './unite';

const OWN_LOG = 'the log of the servers has a format of its own';

/** How agents find one another and how servers agree. */
export const clusterFields = {
  server: bool(false, { flag: 'server', help: 'Switches agent to server mode.' }),
  bootstrap: bool(false, { flag: 'bootstrap', help: 'Sets server to bootstrap mode.' }),
  bootstrap_expect: int(0, { min: 0 }, { flag: 'bootstrap-expect', help: 'Sets server to expect bootstrap mode.' }),
  read_replica: bool(false, {
    flag: 'read-replica',
    help: 'Runs a server that serves requests from its own replica and never votes.',
  }),
  non_voting_server: retired(
    bool(false, { flag: 'non-voting-server', help: 'An older name of -read-replica.' }),
    'read_replica',
  ),
  rejoin_after_leave: bool(false, {
    flag: 'rejoin',
    help: 'Ignores a previous leave and attempts to rejoin the cluster.',
  }),
  leave_on_terminate: optionalBool(),
  skip_leave_on_interrupt: optionalBool(),
  server_rejoin_age_max: optionalDuration('6h'),
  max_cluster_level: reloadable(
    int(LEVEL, { min: OLDEST_PEER.level, remedy: 'remove it, and reload the server before you upgrade it' }),
  ),
  reconnect_timeout: duration('72h'),
  reconnect_timeout_wan: duration('72h'),

  start_join: retired(texts({ flag: 'join', help: 'An older name of -retry-join.' }), 'retry_join'),
  start_join_wan: retired(texts({ flag: 'join-wan', help: 'An older name of -retry-join-wan.' }), 'retry_join_wan'),
  retry_join: texts({
    flag: 'retry-join',
    help: 'Address of an agent to join at start time with retries enabled, or a query such as "provider=aws …" (see "tribune discover"). Can be specified multiple times.',
  }),
  retry_join_wan: texts({
    flag: 'retry-join-wan',
    help: 'Address of an agent to join -wan at start time with retries enabled. Can be specified multiple times.',
  }),
  retry_interval: duration('30s', '0s', { flag: 'retry-interval', help: 'Time to wait between join attempts.' }),
  retry_interval_wan: duration('30s', '0s', {
    flag: 'retry-interval-wan',
    help: 'Time to wait between join -wan attempts.',
  }),
  retry_max: int(
    0,
    {},
    { flag: 'retry-max', help: 'Maximum number of join attempts. Defaults to 0, which will retry indefinitely.' },
  ),
  retry_max_wan: int(
    0,
    {},
    {
      flag: 'retry-max-wan',
      help: 'Maximum number of join -wan attempts. Defaults to 0, which will retry indefinitely.',
    },
  ),

  peering: group({
    enabled: bool(true),
    allow_unencrypted: bool(false),
    test_allow_peer_registrations: inert(bool(false)),
  }),

  /** Not in Consul, where the edition decides. */
  tenancy: group({ enabled: bool(false) }),

  feature_gates: group({ bootstrap: united(byMember) }),

  /** Not in Consul, whose users run consul-replicate. */
  kv_replication: objects(),

  /** Not in Consul, which keeps no history. */
  journal: group({
    enabled: bool(true),
    retention: duration('168h', '1m'),
    max_size: size('1GiB', '16MiB'),
    max_versions: int(50, { min: 1, max: 1_000_000 }),
    exclude_prefixes: {
      ...texts({}, (prefix) =>
        /^$|^\/|\*$/.test(prefix)
          ? 'must be the beginning of keys, such as "vault/", without a leading slash or a wildcard'
          : undefined,
      ),
      default: ['vault/'],
    },
  }),

  encrypt: secret({ flag: 'encrypt', help: 'Provides the gossip encryption key.' }, gossipKey),
  encrypt_verify_incoming: bool(true),
  encrypt_verify_outgoing: bool(true),
  disable_keyring_file: bool(false, {
    flag: 'disable-keyring-file',
    help: 'Disables the backing up of the keyring to a file.',
  }),
  disable_coordinates: ignored(bool(false), 'network coordinates cannot be switched off'),
  gossip_lan: gossip({ nodes: 3, interval: '200ms', probeInterval: '1s', probeTimeout: '500ms', suspicionMult: 4 }),
  gossip_wan: gossip({ nodes: 3, interval: '500ms', probeInterval: '5s', probeTimeout: '3s', suspicionMult: 6 }),

  raft_protocol: ignored(
    int(3, { min: 2, max: 3 }, { flag: 'raft-protocol', help: 'Sets the Raft protocol version. Defaults to latest.' }),
    'version 3 is used',
  ),
  raft_snapshot_threshold: reloadable(int(16_384, { min: 0 })),
  raft_snapshot_interval: ignored(duration('30s'), 'a snapshot is taken as soon as raft_snapshot_threshold is reached'),
  raft_trailing_logs: reloadable(int(10_240, { min: 0 })),
  raft_prevote_disabled: ignored(bool(false), 'elections always begin with a pre-vote'),
  raft_logstore: ignored(opaque(), OWN_LOG),
  raft_boltdb: ignored(opaque(), OWN_LOG),
  performance: group({
    raft_multiplier: int(1, { min: 1, max: 10 }),
    read_leases: bool(false),
    leave_drain_time: duration('5s'),
    rpc_hold_timeout: duration('7s'),
    grpc_keepalive_interval: duration('30s', '1s'),
    grpc_keepalive_timeout: duration('20s', '1s'),
    enable_xds_load_balancing: bool(true),
  }),
  autopilot: group({
    cleanup_dead_servers: bool(true),
    last_contact_threshold: duration('200ms'),
    max_trailing_logs: int(250, { min: 0 }),
    min_quorum: int(0, { min: 0 }),
    server_stabilization_time: duration('10s'),
    disable_upgrade_migration: bool(false),
    redundancy_zone_tag: text(''),
    upgrade_version_tag: text(''),
  }),
};

interface GossipDefaults {
  readonly nodes: number;
  readonly interval: string;
  readonly probeInterval: string;
  readonly probeTimeout: string;
  readonly suspicionMult: number;
}

function gossip(given: GossipDefaults) {
  return group({
    gossip_nodes: int(given.nodes, { min: 1 }),
    gossip_interval: duration(given.interval, '1ms'),
    probe_interval: duration(given.probeInterval, '1ms'),
    probe_timeout: duration(given.probeTimeout, '1ms'),
    suspicion_mult: int(given.suspicionMult, { min: 1 }),
    retransmit_mult: int(4, { min: 1 }),
  });
}

/** memberlist's keys choose AES-128, AES-192 or AES-256 by their length. */
function gossipKey(given: string): string | undefined {
  if (given === '') return undefined;
  const bytes = Buffer.from(given, 'base64');
  const isBase64 = bytes.toString('base64') === given;
  return isBase64 && [16, 24, 32].includes(bytes.length)
    ? undefined
    : 'must be 16, 24 or 32 bytes in base64 (see `tribune keygen`)';
}
