import type { ConsulMetric } from '../series';
import { counter, gauge, NODE, of, sample, type Extra } from './row';

const CLIENT: readonly ConsulMetric[] = [
  gauge('rpc.queries_blocking', 'tribune_catalog_api_blocking_queries', 'Blocking queries that wait'),
  counter('client.rpc', 'tribune_catalog_api_server_requests_total', 'Requests of this client agent to servers'),
  counter(
    'client.rpc.failed',
    'tribune_catalog_api_server_requests_failed_total',
    'Requests of this client agent to which no server responded',
  ),
  counter(
    'client.rpc.exceeded',
    'tribune_catalog_api_server_requests_refused_total',
    'Requests of this client agent that were not sent because of rpc_rate',
  ),
];

const HTTP = 'tribune_catalog_api_requests_total';
const DNS = 'tribune_dns_gateway_queries_total';
/** What Consul counts by name, and its route. */
const ENDPOINTS: Readonly<Record<string, string>> = {
  catalog_register: '/v1/catalog/register',
  catalog_deregister: '/v1/catalog/deregister',
  catalog_datacenters: '/v1/catalog/datacenters',
  catalog_nodes: '/v1/catalog/nodes',
  catalog_services: '/v1/catalog/services',
  catalog_service_nodes: '/v1/catalog/service/',
  catalog_node_services: '/v1/catalog/node/',
  catalog_node_service_list: '/v1/catalog/node-services/',
  catalog_gateway_services: '/v1/catalog/gateway-services/',
  operator_usage: '/v1/operator/usage',
  service_virtual_ips: '/v1/internal/service-virtual-ip',
};
const FRONT: readonly ConsulMetric[] = [
  sample('api.http', 'tribune_catalog_api_request_seconds', 'Request latency', {
    labels: { method: 'method', route: 'path' },
    countedBy: { from: HTTP },
    spelled: (value) => value.replace(/^\//, '').replaceAll('/', '_'),
  }),
  ...Object.entries(ENDPOINTS).flatMap(([name, route]) => [
    counter(`client.api.${name}`, HTTP, 'Requests to this agent', of({ route }, NODE)),
    counter(
      `client.api.success.${name}`,
      HTTP,
      'Requests to this agent that succeeded',
      of({ route, status: '200' }, NODE),
    ),
    counter(
      `client.rpc.error.${name}`,
      HTTP,
      'Requests to this agent that failed',
      of({ route }, { ...NODE, except: { status: '200' } }),
    ),
  ]),
  sample('dns.domain_query', 'tribune_dns_gateway_query_seconds', 'Query latency; one of 8 is timed', {
    ...NODE,
    countedBy: { from: DNS, except: { qtype: 'PTR' } },
  }),
  sample('dns.ptr_query', 'tribune_dns_gateway_query_seconds', 'Latency of reverse queries; as all queries', {
    ...NODE,
    countedBy: { from: DNS, where: { qtype: 'PTR' } },
  }),
  gauge(
    'agent.tls.cert.expiry',
    'tribune_launcher_certificate_expiry_timestamp_seconds',
    'Seconds until the certificate of this agent expires',
    { isDeadline: true },
  ),
  gauge(
    'leaf-certs.cert_expiry',
    'tribune_launcher_leaf_expiry_timestamp_seconds',
    'Seconds until the certificate of a service expires',
    { isDeadline: true, labels: { service: 'service' } },
  ),
  ...(['succeeded', 'failed'] as const).map((outcome) =>
    counter(
      `leaf-certs.${outcome === 'failed' ? 'renewal_failed' : 'renewal_success'}`,
      'tribune_launcher_leaf_renewals_total',
      'Certificates of services that were asked for',
      of({ outcome }),
    ),
  ),
  gauge('xds.server.streams', 'tribune_launcher_proxies', 'Connected Envoy proxies'),
];

const BLOCKED = ['service', 'check', 'node'].flatMap((object) =>
  ['registration', 'deregistration'].flatMap((action) =>
    object === 'node' && action === 'deregistration'
      ? []
      : [
          counter(
            `acl.blocked.${object}.${action}`,
            'tribune_health_runner_blocked_total',
            'Changes of this agent that the servers denied because of its token',
            of({ object, action }),
          ),
        ],
  ),
);

/** Pools of members are networks there. */
const NETWORK: Extra = { labels: { pool: 'network' } };
const POOL_EVENT = 'tribune_gossip_member_events_total';
const GOSSIP: readonly ConsulMetric[] = [
  ...['join', 'leave', 'failed', 'update'].map((event) =>
    counter(
      `serf.member.${event === 'leave' ? 'left' : event}`,
      POOL_EVENT,
      'Changes of members',
      of({ event }, NETWORK),
    ),
  ),
  counter('serf.events', 'tribune_gossip_user_events_total', 'User events', NETWORK),
  gauge(
    'memberlist.health.score',
    'tribune_gossip_health_score',
    'How badly this agent reaches others: 0 is good',
    NETWORK,
  ),
  gauge('memberlist.node.instances', 'tribune_gossip_members_count', 'Members by state', {
    labels: { pool: 'network', status: 'node_state' },
    spelled: stateOf,
  }),
  sample('memberlist.gossip', 'tribune_gossip_round_seconds', 'Time to send broadcasts to random members', NETWORK),
  sample('memberlist.probeNode', 'tribune_gossip_probe_round_trip_seconds', 'Round trip of a probe', NETWORK),
  counter('memberlist.degraded.probe', 'tribune_gossip_probe_failures_total', 'Probes without any response', NETWORK),
  counter('memberlist.msg.suspect', 'tribune_gossip_suspicions_total', 'Members that became suspect', NETWORK),
  ...(['udp', 'tcp'] as const).flatMap((transport) => [
    counter(
      `memberlist.${transport}.sent`,
      'tribune_gossip_sent_bytes_total',
      'Bytes sent',
      of({ transport }, NETWORK),
    ),
  ]),
  counter(
    'memberlist.udp.received',
    'tribune_gossip_received_bytes_total',
    'Bytes received',
    of({ transport: 'udp' }, NETWORK),
  ),
];

function stateOf(status: string): string {
  if (status === 'leaving') return 'alive';
  return status === 'failed' ? 'dead' : status;
}

const GC = 'tribune_process_gc_seconds';
const RUNTIME: readonly ConsulMetric[] = [
  gauge('runtime.alloc_bytes', 'tribune_process_heap_used_bytes', 'Memory of JavaScript objects'),
  gauge('runtime.sys_bytes', 'tribune_process_resident_bytes', 'Memory of the process'),
  gauge(
    'runtime.num_goroutines',
    'tribune_process_active_resources',
    'Sockets, timers and requests that keep the event loop alive',
  ),
  gauge('runtime.total_gc_runs', GC, 'Garbage collections', { part: 'count' }),
  gauge('runtime.total_gc_pause_ns', GC, 'Pauses for garbage collection, in nanoseconds', { part: 'sum', scale: 1e9 }),
  sample('runtime.gc_pause_ns', GC, 'Pauses for garbage collection, in nanoseconds', { scale: 1e9 }),
];

const MEMORY = 'tribune_host_memory';
const DISK = 'tribune_host_disk';
/** With `enable_host_metrics`. */
const HOST: readonly ConsulMetric[] = [
  gauge('host.uptime', 'tribune_host_uptime_seconds', 'Time since the machine was started'),
  ...['total', 'available', 'free', 'used', 'used_percent'].map((kind) =>
    gauge(`host.memory.${kind}`, MEMORY, 'Memory of the machine', of({ kind })),
  ),
  ...['total', 'user', 'system', 'idle'].map((state) =>
    gauge(
      `host.cpu.${state}`,
      'tribune_host_cpu_percent',
      'What each CPU core does',
      of({ state }, { labels: { cpu: 'cpu' } }),
    ),
  ),
  ...['size', 'used', 'available', 'used_percent', 'inodes_percent'].map((kind) =>
    gauge(`host.disk.${kind}`, DISK, 'The disk with the data', of({ kind }, { labels: { path: 'path' } })),
  ),
];

/** What every agent has. */
export const AGENT_METRICS: readonly ConsulMetric[] = [...CLIENT, ...FRONT, ...BLOCKED, ...GOSSIP, ...RUNTIME, ...HOST];
