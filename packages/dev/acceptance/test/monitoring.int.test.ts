import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AgentProcess } from '@tribune/testkit';

const FOLDER = join(__dirname, '../../../../deploy/monitoring');

/** Names of metrics; a histogram's series count as the histogram. */
const namesIn = (text: string): string[] =>
  [...new Set(text.match(/\btribune_\w+/g))].map((name) => name.replace(/_(bucket|sum|count)$/, ''));

/** What dashboards, alerts and manuals for Consul read from a server, with `metrics_prefix` and without the host. */
const CONSUL_NAMES = {
  gauge: `autopilot_healthy autopilot_failure_tolerance server_isLeader raft_peers raft_last_index raft_applied_index
    raft_fsm_lastRestoreDuration session_ttl_active mesh_active_root_ca_expiry mesh_active_signing_ca_expiry state_nodes
    state_services state_service_instances state_billable_service_instances state_connect_instances state_config_entries
    state_kv_entries state_peerings members_servers members_clients version rpc_queries_blocking xds_server_streams
    memberlist_health_score memberlist_node_instances runtime_alloc_bytes runtime_sys_bytes runtime_num_goroutines
    runtime_total_gc_pause_ns runtime_total_gc_runs raft_leader_oldestLogAge`,
  counter: `raft_apply raft_state_leader raft_state_candidate raft_state_follower raft_transition_heartbeat_timeout
    raft_verify_leader rpc_accept_conn rpc_request rpc_request_error acl_token_cache_hit acl_token_cache_miss
    acl_blocked_service_registration acl_blocked_check_registration serf_member_join client_rpc client_rpc_failed`,
  summary: `raft_commitTime raft_leader_dispatchLog raft_leader_lastContact raft_rpc_appendEntries raft_rpc_installSnapshot
    raft_fsm_apply raft_snapshot_create raft_snapshot_persist raft_thread_main_saturation raft_thread_fsm_saturation
    leader_reconcile leader_reconcileMember kvs_apply txn_apply session_apply catalog_register catalog_deregister
    prepared_query_apply config_entry_apply intention_apply acl_token_upsert acl_ResolveToken rpc_consistentRead api_http
    dns_domain_query dns_ptr_query runtime_gc_pause_ns`,
};

describe('alert rules and dashboard', () => {
  let agent: AgentProcess;
  let types: Map<string, string>;
  let exposed: Set<string>;

  beforeAll(async () => {
    agent = await AgentProcess.create('metrics', {
      ...{ server: true, bootstrap_expect: 1 },
      telemetry: { disable_hostname: true },
    });
    await agent.start().ready();
    const { text } = await agent.http.send('GET', '/metrics');
    types = new Map(Array.from(text.matchAll(/^# TYPE (\S+) (\S+)/gm), ([, name, type]) => [name!, type!]));
    exposed = new Set([...types.keys()].map((name) => name.replace(/_count$/, '')));
  });
  afterAll(() => agent.dispose());

  it.each(['alerts.yaml', 'alerts.test.yaml', 'dashboard.json'])(
    '%s uses only metrics that a server exposes',
    (file) => {
      const used = namesIn(readFileSync(join(FOLDER, file), 'utf8'));
      expect(used.length).toBeGreaterThan(5);
      expect(used.filter((name) => !exposed.has(name))).toEqual([]);
    },
  );

  it('each alert names a machine, and links to its own row in the guide', () => {
    const rules = readFileSync(join(FOLDER, 'alerts.yaml'), 'utf8').split('- alert: ').slice(1);
    const names = rules.map((rule) => rule.split('\n')[0]);
    const guide = readFileSync(join(FOLDER, '../../docs/guides/monitor.md'), 'utf8');
    const rows = Array.from(guide.matchAll(/^\| <a id="(\w+)"><\/a>`(\w+)`/gm), ([, id, name]) => `${name} ${id}`);
    const links = rules.map(
      (rule, at) => `${names[at]} ${/runbook_url: docs\/guides\/monitor\.md#(\w+)/.exec(rule)?.[1]}`,
    );
    expect(rows.sort()).toEqual(links.sort());
    const summaries = rules.map((rule) => /summary:([^]*?)description:/.exec(rule)[1]);
    expect(summaries.filter((summary) => !/\$labels\.(instance|node|server)/.test(summary))).toEqual([]);
  });

  it('has the standard process metrics, with plausible values', async () => {
    const { text } = await agent.http.send('GET', '/metrics');
    const valueOf = (name) => Number(new RegExp(`^process_${name} (.+)$`, 'm').exec(text)?.[1]);
    for (const name of ['cpu_seconds_total', 'resident_memory_bytes', 'virtual_memory_bytes', 'open_fds'])
      expect(valueOf(name)).toBeGreaterThan(0);
    expect(valueOf('max_fds')).toBeGreaterThan(valueOf('open_fds'));
    expect(Date.now() / 1000 - valueOf('start_time_seconds')).toBeLessThan(3600);
  });

  it.each(Object.entries(CONSUL_NAMES))('a %s has the name that it has in Consul', (type, names) => {
    const missing = names.split(/\s+/).filter((name) => types.get(`consul_${name}`) !== type);
    expect(missing).toEqual([]);
  });
});
