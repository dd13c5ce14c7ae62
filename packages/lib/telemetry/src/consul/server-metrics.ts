import type { ConsulMetric, Labels } from '../series';
import { counter, DATACENTER, gauge, of, sample } from './row';

const RAFT: readonly ConsulMetric[] = [
  counter('raft.apply', 'tribune_raft_proposals_total', 'Commands proposed on this server'),
  sample(
    'raft.commitTime',
    'tribune_raft_commit_seconds',
    'From the proposal of a command until it is applied, on the leader',
  ),
  sample('raft.leader.dispatchLog', 'tribune_raft_dispatch_seconds', 'Time of the leader to write a batch to its disk'),
  sample('raft.rpc.appendEntries', 'tribune_raft_append_seconds', 'Time of a follower to write a batch to its disk'),
  sample('raft.fsm.apply', 'tribune_raft_apply_seconds', 'Time to apply a batch of commands'),
  sample(
    'raft.leader.lastContact',
    'tribune_raft_last_contact_seconds',
    'Time since the leader has heard from each follower',
  ),
  sample('raft.snapshot.create', 'tribune_raft_snapshot_seconds', 'Time to write a snapshot to disk'),
  sample('raft.snapshot.persist', 'tribune_raft_snapshot_seconds', 'Time to write a snapshot to disk'),
  sample('raft.rpc.installSnapshot', 'tribune_raft_install_seconds', 'Time to install a snapshot of the leader'),
  sample(
    'raft.thread.main.saturation',
    'tribune_process_event_loop_use',
    'Share of the time that the event loop is busy',
    { scale: 1 },
  ),
  sample('raft.thread.fsm.saturation', 'tribune_raft_apply_use', 'Share of the time that commands are applied', {
    scale: 1,
  }),
  counter(
    'raft.state.leader',
    'tribune_raft_roles_total',
    'Times this server became the leader',
    of({ role: 'leader' }),
  ),
  counter(
    'raft.state.candidate',
    'tribune_raft_roles_total',
    'Elections started by this server',
    of({ role: 'candidate' }),
  ),
  counter(
    'raft.state.follower',
    'tribune_raft_roles_total',
    'Times this server became a follower',
    of({ role: 'follower' }),
  ),
  counter(
    'raft.transition.heartbeat_timeout',
    'tribune_raft_roles_total',
    'Times the leader was not heard of',
    of({ role: 'preCandidate' }),
  ),
  counter(
    'raft.verify_leader',
    'tribune_raft_core_read_fences_total',
    'Times a quorum was asked whether it follows the leader',
  ),
  gauge('raft.peers', 'tribune_raft_core_peers', 'Servers in the Raft configuration'),
  gauge('raft.last_index', 'tribune_raft_last_index', 'Index of the last entry in the log'),
  gauge(
    'raft.leader.oldestLogAge',
    'tribune_raft_oldest_log_age_seconds',
    'Age of the oldest log entry, on the leader',
    { scale: 1000 },
  ),
  gauge('raft.applied_index', 'tribune_raft_applied_index', 'Index of the last entry that was applied'),
  gauge(
    'raft.fsm.lastRestoreDuration',
    'tribune_raft_recovery_seconds',
    'Time to read the log and the state at the start',
    { scale: 1000 },
  ),
  gauge('server.isLeader', 'tribune_raft_is_leader', '1 while this server leads'),
];

const LEADER: readonly ConsulMetric[] = [
  gauge(
    'autopilot.healthy',
    'tribune_raft_core_healthy',
    '1 on the leader if all servers are healthy; 0 on every server while no leader commits',
  ),
  gauge(
    'autopilot.failure_tolerance',
    'tribune_raft_core_failure_tolerance',
    'Servers that may fail, on the leader; 0 on every server while no leader commits',
  ),
  sample('leader.reconcile', 'tribune_raft_core_reconcile_seconds', 'Time to compare all members with the catalog'),
  sample(
    'leader.reconcileMember',
    'tribune_raft_core_reconcile_member_seconds',
    'Time to write a member to the catalog',
  ),
  gauge('session_ttl.active', 'tribune_raft_core_session_ttls', 'Sessions with a TTL'),
  gauge(
    'mesh.active-root-ca.expiry',
    'tribune_raft_core_authority_expiry_timestamp_seconds',
    'Seconds until the root certificate of the mesh expires',
    { isDeadline: true },
  ),
  gauge(
    'mesh.active-signing-ca.expiry',
    'tribune_raft_core_authority_expiry_timestamp_seconds',
    'Seconds until the certificate expires that signs those of the mesh',
    { isDeadline: true },
  ),
];

const COMMAND = 'tribune_raft_core_command_seconds';
/** Consul's names of writes, and ours. */
const COMMANDS: Readonly<Record<string, string>> = {
  'kvs.apply': 'kv',
  'txn.apply': 'txn',
  'session.apply': 'session',
  'catalog.register': 'register',
  'catalog.deregister': 'deregister',
  'prepared-query.apply': 'prepared-query',
  'config_entry.apply': 'config-entry',
  'intention.apply': 'intention',
  'acl.token.upsert': 'acl-token',
  'acl.policy.upsert': 'acl-policy',
  'acl.role.upsert': 'acl-role',
  'acl.bindingrule.upsert': 'acl-binding-rule',
  'acl.authmethod.upsert': 'acl-auth-method',
  'acl.token.delete': 'acl-token-delete',
  'acl.policy.delete': 'acl-policy-delete',
  'acl.role.delete': 'acl-role-delete',
  'acl.bindingrule.delete': 'acl-binding-rule-delete',
  'acl.authmethod.delete': 'acl-auth-method-delete',
};
const WRITES = Object.entries(COMMANDS).map(([name, command]) =>
  sample(name, COMMAND, 'From the arrival of such a write at the leader to its result', of({ command })),
);

const RENEWALS = sample(
  'session.renew',
  'tribune_raft_core_session_renewal_seconds',
  'Latency of a session renewal at the leader',
);

const HTTP = 'tribune_catalog_api_requests_total';
/** What servers do for a request, and its route. */
const REQUESTS: Readonly<Record<string, Labels>> = {
  'prepared-query.execute': { route: '/v1/query/', method: 'GET' },
  'discovery_chain.get': { route: '/v1/discovery-chain/' },
  'config_entry.get': { route: '/v1/config/', method: 'GET' },
  'acl.login': { route: '/v1/acl/login' },
  'acl.logout': { route: '/v1/acl/logout' },
  'peering.list': { route: '/v1/peerings' },
  'peering.read': { route: '/v1/peering/', method: 'GET' },
  'peering.delete': { route: '/v1/peering/', method: 'DELETE' },
  'peering.generate_token': { route: '/v1/peering/token' },
  'peering.establish': { route: '/v1/peering/establish' },
};
const OPERATIONS = Object.entries(REQUESTS).map(([name, where]) =>
  sample(name, 'tribune_catalog_api_request_seconds', 'Latency of such a request', {
    ...{ where, countedBy: { from: HTTP, where } },
    onServers: true,
  }),
);

const STATE: readonly ConsulMetric[] = [
  gauge('state.nodes', 'tribune_raft_core_objects', 'Nodes in the catalog', of({ type: 'nodes' }, DATACENTER)),
  gauge(
    'state.services',
    'tribune_raft_core_objects',
    'Names of services in the catalog',
    of({ type: 'services' }, DATACENTER),
  ),
  gauge(
    'state.service_instances',
    'tribune_raft_core_objects',
    'Instances of services in the catalog',
    of({ type: 'service_instances' }, DATACENTER),
  ),
  gauge(
    'state.billable_service_instances',
    'tribune_raft_core_objects',
    'Instances without proxies, gateways and the servers',
    of({ type: 'billable_service_instances' }, DATACENTER),
  ),
  gauge('state.kv_entries', 'tribune_raft_core_objects', 'Keys', of({ type: 'kv_entries' }, DATACENTER)),
  gauge('state.peerings', 'tribune_raft_core_objects', 'Peered clusters', of({ type: 'peerings' }, DATACENTER)),
  gauge('state.connect_instances', 'tribune_raft_core_mesh_instances', 'Instances that belong to the service mesh', {
    ...DATACENTER,
    labels: { kind: 'kind' },
  }),
  gauge('state.config_entries', 'tribune_raft_core_config_entries', 'Configuration entries', {
    ...DATACENTER,
    labels: { kind: 'kind' },
  }),
  gauge('members.servers', 'tribune_raft_core_members', 'Servers that are alive', of({ role: 'server' }, DATACENTER)),
  gauge(
    'members.clients',
    'tribune_raft_core_members',
    'Client agents that are alive',
    of({ role: 'client' }, DATACENTER),
  ),
  gauge('version', 'tribune_info', 'The compatible version of Consul', {
    labels: { version: 'version', pre_release: 'pre_release' },
  }),
];

const TOKENS = 'tribune_raft_core_tokens_total';
const ACCESS: readonly ConsulMetric[] = [
  sample(
    'acl.ResolveToken',
    'tribune_raft_core_token_seconds',
    'Time to find out what a token may do; one of 64 is timed',
    { countedBy: { from: TOKENS } },
  ),
  counter('acl.token.cache_hit', TOKENS, 'Tokens whose rights were known', of({ result: 'known' })),
  counter('acl.token.cache_miss', TOKENS, 'Tokens whose rights had to be found', of({ result: 'found' })),
];

const RPC: readonly ConsulMetric[] = [
  counter('client.rpc', HTTP, 'API requests that this server has answered', { onServers: true }),
  counter(
    'client.rpc.failed',
    HTTP,
    'API requests that failed on this server',
    of({ status: '500' }, { onServers: true }),
  ),
  counter('rpc.accept_conn', 'tribune_raft_core_connections_total', 'Connections of other agents'),
  counter('rpc.request', 'tribune_raft_core_requests_total', 'Commands and read fences that other agents have sent'),
  counter(
    'rpc.request_error',
    'tribune_raft_core_proposals_total',
    'Commands that were rejected',
    of({ result: 'refused' }),
  ),
  counter('rpc.rate_limit.exceeded', 'tribune_raft_core_limited_total', 'Requests above the limit', {
    labels: { op: 'op', mode: 'mode' },
  }),
  sample(
    'rpc.consistentRead',
    'tribune_raft_core_fence_seconds',
    'Time to ask a quorum whether this server may answer reads',
  ),
];

/** What only servers have. */
export const SERVER_METRICS: readonly ConsulMetric[] = [
  ...RAFT,
  ...LEADER,
  ...WRITES,
  RENEWALS,
  ...OPERATIONS,
  ...STATE,
  ...ACCESS,
  ...RPC,
];
