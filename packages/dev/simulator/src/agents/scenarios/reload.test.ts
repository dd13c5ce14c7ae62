import type * as Dgram from 'node:dgram';
import type * as Http from 'node:http';
import type * as Net from 'node:net';
import type * as Tls from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import { LEVEL, OLDEST_PEER } from '@tribune/model';
import { agentTokenOf, tlsPathsIn, type Layout } from '@tribune/testkit';
import * as dns from 'dns-packet';
import { agentFields, leavesOf } from '../../../../../lib/config/src/schema/agent-fields';
import type { SimAgent } from '../agent';
import type { Cluster, ClusterOptions } from '../cluster';
import { NAMESPACE, provision, REPLICATION_TOKEN, TOKENS, withCluster, withFederation } from '../outside-jest';
import { APPLICATIONS_ADDRESS, PORTS } from '../settings';

/** While the oldest peer has the level of this build, no valid setting holds the cluster below it. */
const CAN_HOLD_LEVEL = LEVEL > OLDEST_PEER.level;

type Version = 'before' | 'after';

interface Scene {
  readonly cluster: Cluster;
  /** What all agents have logged since their last start or reload. */
  readonly log: string[];
}

/** Two values of a key, and a behaviour that tells them apart. A value can be a function of the agent. */
interface Probe {
  /** Without it, the key keeps its value in the usual cluster. */
  readonly before?: unknown;
  readonly after: unknown;
  /** @default both */
  readonly at?: 'server' | 'client';
  /** Keys that only act together share one function, which runs once. */
  readonly observe: (scene: Scene, agent: SimAgent) => Promise<unknown>;
}
type Probes = Readonly<Record<string, Probe>>;
type Observe = Probe['observe'];

const IN_SHOP = { namespace: NAMESPACE, token: TOKENS.application };
const [RECURSOR_PORTS, HANDLER_PORT, SERVER_PORT, GRPC_TLS_PORT] = [[5301, 5302], 8081, 8300, 8503];
const CONNECTIONS_MAX = 30;
/** Only a running `health-runner` can tell that this is wrong, when the other components have already prepared. */
const MISTAKE = { check: { name: 'typo', service_id: 'unknown', ttl: '1h' } };

const distinct = <T>(values: readonly T[]): T[] =>
  [...new Set(values)].sort((a, b) => String(a).localeCompare(String(b)));
const serviceName = (name: string): string => `${name}.service.${NAMESPACE}.ns.consul`;

async function repeat<T>(count: number, act: (at: number) => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  for (let at = 0; at < count; at++) results.push(await act(at));
  return results;
}

type DnsResponse = dns.DecodedPacket & { readonly rcode: string; readonly bytes: number };

function dig({ cluster }: Scene, agent: SimAgent, name: string, type = 'A', hasEdns = true): Promise<DnsResponse> {
  const socket = cluster.applications.require<typeof Dgram>('node:dgram').createSocket('udp4');
  const additionals = hasEdns ? [{ type: 'OPT', name: '.', udpPayloadSize: 4_096 }] : [];
  const query = { id: 1, flags: dns.RECURSION_DESIRED, questions: [{ name, type }], additionals } as dns.Packet;
  return new Promise((resolve) => {
    socket.on('message', (packet) => {
      socket.close();
      resolve({ ...dns.decode(packet), bytes: packet.length } as DnsResponse);
    });
    socket.send(dns.encode(query), PORTS.dns, (agent.gateway ?? agent).address);
  });
}

const answer =
  (name: string, read: (response: DnsResponse) => unknown, type?: string, hasEdns?: boolean): Observe =>
  async (scene, agent) =>
    read(await dig(scene, agent, name, type, hasEdns));
const [count, ttl, code] = [
  ({ answers }) => answers.length,
  ({ answers }) => answers[0].ttl,
  ({ rcode }) => rcode,
] satisfies ((response: DnsResponse) => unknown)[];
const soa = (field: string): Observe => answer('consul', ({ answers }) => answers[0].data[field], 'SOA');

/** Returns the addresses that come first in many responses. */
const firstAddresses =
  (nameOf: (at: number) => string): Observe =>
  async (scene, agent) =>
    distinct(await repeat(20, async (at) => (await dig(scene, agent, nameOf(at))).answers[0]?.data));

const status =
  (path: string, token: string = TOKENS.operator): Observe =>
  async ({ cluster }, agent) =>
    (await cluster.clients.http(agent, { path, token, isOutsideApi: true })).status;

const isInCatalog =
  (kind: 'service' | 'check', name: string, namespace = NAMESPACE): Observe =>
  async ({ cluster }, agent) => {
    const path = kind === 'service' ? 'catalog/node-services' : 'health/node';
    return (await cluster.ask(agent, `GET /${path}/${agent.name}?ns=${namespace}`)).text.includes(`"${name}"`);
  };

const nodeOf = async ({ cluster }: Scene, agent: SimAgent) =>
  (await cluster.json<{ Node }>(agent, `GET /catalog/node/${agent.name}`)).Node;

async function metricsOf({ cluster }: Scene, agent: SimAgent): Promise<string> {
  return (await cluster.clients.http(agent, { path: '/metrics', token: TOKENS.operator, isOutsideApi: true })).text;
}

async function leadersMetric(scene: Scene, name: string): Promise<number> {
  const text = await metricsOf(scene, await scene.cluster.leader());
  return Number(new RegExp(`^${name}\\S* (\\S+)$`, 'm').exec(text)?.[1]);
}

/** Returns the names of the gauges that match. */
const gauges =
  (pattern: RegExp): Observe =>
  async ({ cluster }, agent) => {
    const { Gauges } = await cluster.json<{ Gauges: { Name: string }[] }>(agent, 'GET /agent/metrics');
    return distinct(Gauges.flatMap(({ Name }) => pattern.exec(Name)?.[0] ?? []));
  };

const allocationGauge = gauges(/.*runtime\.alloc_bytes/);

const logged =
  (pattern: RegExp): Observe =>
  async ({ log }, { name }) =>
    distinct(log.filter((line) => line.includes(` ${name}`)).flatMap((line) => pattern.exec(line)?.[0] ?? []));
const expiryWarnings = logged(/\[(WARN|ERROR)\](?=.*expires soon)/);

/** Returns whether a listener closes some of more connections than the new limit allows. */
const limitsConnections =
  (port: number): Observe =>
  async ({ cluster }, agent) => {
    const host = port === SERVER_PORT ? agent.machine.address : (agent.apiAddress ?? agent.address);
    const { connect } = cluster.applications.require<typeof Net>('node:net');
    const sockets = Array.from({ length: CONNECTIONS_MAX + 10 }, () => connect({ host, port }));
    for (const socket of sockets) socket.on('error', () => undefined).resume();
    await cluster.timeline.sleep(2_000);
    const isLimited = sockets.some(({ destroyed }) => destroyed);
    for (const socket of sockets) socket.destroy();
    await cluster.timeline.sleep(1_000);
    return isLimited;
  };

/** Returns the statuses of a burst of requests, and waits until the budgets are full again. */
const flood =
  (method: string, size: number): Observe =>
  async ({ cluster }, agent) => {
    const statuses = await repeat(size, async () => (await cluster.ask(agent, `${method} /kv/flood`)).status);
    await cluster.timeline.sleep(10_000);
    return distinct(statuses);
  };
const [readFlood, clientFlood] = [flood('GET', 150), flood('DELETE', 40)];

const compaction: Observe = async (scene) => {
  const { cluster } = scene;
  const [leader, startMs] = [await cluster.leader(), cluster.timeline.nowMs];
  const snapshot = async () =>
    (await cluster.json<{ Stats }>(leader, 'GET /agent/self')).Stats.raft.last_snapshot_index;
  const former = await snapshot();
  await repeat(80, async () => [await cluster.json(leader, 'PUT /kv/entry', 'x'), await cluster.timeline.sleep(250)]);
  const oldestMs = 1_000 * (await leadersMetric(scene, 'tribune_raft_oldest_log_age_seconds'));
  return { hasSnapshot: (await snapshot()) !== former, isCompacted: oldestMs < cluster.timeline.nowMs - startMs };
};

const watchedBy: Observe = async ({ cluster }, agent) => {
  const paths: string[] = [];
  const server = cluster.applications.require<typeof Http>('node:http').createServer({});
  server.on('request', ({ url }, response) => response.setHeader('Connection', 'close').end(void paths.push(url!)));
  server.listen({ port: HANDLER_PORT });
  await cluster.json(agent, `PUT /kv/watched/${agent.name}`, String(cluster.timeline.nowMs));
  await cluster.timeline.sleep(3_000);
  server.close();
  return paths;
};

const watchFor = (path: string) => (agent: SimAgent) => [
  {
    ...{ type: 'key', key: `watched/${agent.name}`, token: TOKENS.operator, handler_type: 'http' },
    http_handler_config: { path: `http://${APPLICATIONS_ADDRESS}:${HANDLER_PORT}${path}` },
  },
];

const checkOutput: Observe = async ({ cluster }, agent) => {
  const check = { Name: 'talks', TTL: '1h', Status: 'critical' };
  await cluster.json(agent, 'PUT /agent/check/register', check);
  await cluster.json(agent, 'PUT /agent/check/pass/talks?note=spoken');
  await cluster.timeline.sleep(3_000);
  const checks = await cluster.json<{ Name: string; Output: string }[]>(agent, `GET /health/node/${agent.name}`);
  await cluster.json(agent, 'PUT /agent/check/deregister/talks');
  return checks.find(({ Name }) => Name === 'talks')!.Output;
};

const servesIssued: Observe = ({ cluster }, agent) =>
  new Promise((resolve) => {
    const target = { host: agent.apiAddress ?? agent.address, port: GRPC_TLS_PORT, rejectUnauthorized: false };
    const socket = cluster.applications.require<typeof Tls>('node:tls').connect({ ...target, ALPNProtocols: ['h2'] });
    socket.on('error', ({ message }) => resolve(message));
    socket.on('secureConnect', () => {
      resolve(socket.getPeerX509Certificate()?.subjectAltName?.includes('spiffe:'));
      socket.destroy();
    });
  });

const dropsSilence: Observe = async ({ cluster }, { machine }) => {
  const socket = cluster.applications
    .require<typeof Net>('node:net')
    .connect({ host: machine.address, port: SERVER_PORT });
  socket.on('error', () => undefined).resume();
  await cluster.timeline.sleep(7_000);
  const { destroyed } = socket;
  socket.destroy();
  return destroyed;
};

const ofClient = (value: unknown) => (agent: SimAgent) => (agent.isServer ? undefined : value);
const FILES = tlsPathsIn('/tmp');
const UNTOKENED = { name: 'untokened' };

const PROBES: Probes = {
  node_meta: {
    before: { rack: 'a', row: '1' },
    after: { rack: 'b' },
    at: 'client',
    observe: async (scene, agent) => (await nodeOf(scene, agent)).Meta,
  },
  log_level: { after: 'debug', observe: logged(/\[DEBUG\]/) },
  ...(CAN_HOLD_LEVEL && {
    max_cluster_level: {
      before: LEVEL - 1,
      after: LEVEL,
      at: 'server',
      observe: (scene) => leadersMetric(scene, 'tribune_raft_core_cluster_level'),
    },
  }),
  raft_snapshot_threshold: { before: 16_384, after: 16, at: 'server', observe: compaction },
  raft_trailing_logs: { before: 10_240, after: 4, at: 'server', observe: compaction },
  'config_entries.bootstrap': {
    after: [{ Kind: 'service-defaults', Name: 'seeded', Protocol: 'http' }],
    observe: status('/v1/config/service-defaults/seeded'),
  },

  service: {
    before: { name: 'removed', ...IN_SHOP },
    after: { name: 'renamed', ...IN_SHOP },
    observe: isInCatalog('service', 'removed'),
  },
  services: {
    before: [UNTOKENED],
    after: [UNTOKENED, { name: 'added', ...IN_SHOP }],
    observe: isInCatalog('service', 'added'),
  },
  check: {
    before: { name: 'removed', ttl: '1h', token: TOKENS.operator },
    after: { name: 'renamed', ttl: '1h', token: TOKENS.operator },
    observe: isInCatalog('check', 'removed', 'default'),
  },
  checks: {
    after: [{ name: 'of-added', service_id: 'added', ttl: '1h', ...IN_SHOP }],
    observe: isInCatalog('check', 'of-added'),
  },
  discard_check_output: { after: true, observe: checkOutput },
  watches: { before: watchFor('/former'), after: watchFor('/present'), observe: watchedBy },

  // A client agent needs this token for its certificate. A server begins with one that may not write its node's metadata.
  'acl.tokens.agent': {
    before: (agent: SimAgent, place: number) => (agent.isServer ? TOKENS.stranger : agentTokenOf(place)),
    after: (_agent: SimAgent, place: number) => agentTokenOf(place),
    at: 'server',
    observe: async (scene, agent) => (await nodeOf(scene, agent)).Meta?.rack,
  },
  'acl.tokens.default': { after: TOKENS.application, observe: status(`/v1/kv/none?ns=${NAMESPACE}`, '') },
  'acl.tokens.dns': { after: TOKENS.operator, observe: answer('hidden.service.consul', code) },
  'acl.tokens.agent_recovery': { after: 'recovery', observe: status('/v1/agent/self', 'recovery') },
  'acl.tokens.config_file_service_registration': {
    after: TOKENS.operator,
    observe: isInCatalog('service', UNTOKENED.name, 'default'),
  },

  recursors: {
    after: RECURSOR_PORTS.map((port) => `${APPLICATIONS_ADDRESS}:${port}`),
    observe: answer('quick.example', code),
  },
  'dns_config.recursor_strategy': { after: 'random', observe: firstAddresses((at) => `quick-${at}.example`) },
  'dns_config.recursor_timeout': { after: '300ms', observe: answer('slow.example', code) },
  'dns_config.node_ttl': { after: '7s', observe: answer('many-0.node.consul', ttl) },
  'dns_config.service_ttl': { after: { 'ma*': '9s' }, observe: answer(serviceName('many'), ttl) },
  'dns_config.only_passing': { after: true, observe: answer(serviceName('warned'), count) },
  'dns_config.order_by_weight': { after: true, observe: firstAddresses(() => serviceName('weighted')) },
  'dns_config.prefer_locality': { after: true, observe: firstAddresses(() => serviceName('zoned')) },
  'dns_config.prefer_namespace': { after: true, observe: answer(`many.service.${NAMESPACE}.consul`, code) },
  'dns_config.udp_answer_limit': { after: 2, observe: answer(serviceName('many'), count, 'A', false) },
  'dns_config.a_record_limit': { after: 4, observe: answer(serviceName('many'), count) },
  'dns_config.enable_truncate': {
    after: true,
    observe: answer(serviceName('many'), ({ flag_tc }) => flag_tc, 'A', false),
  },
  'dns_config.disable_compression': { after: true, observe: answer('many-1.node.consul', ({ bytes }) => bytes) },
  'dns_config.enable_additional_node_meta_txt': {
    after: false,
    observe: answer('many-0.node.consul', ({ additionals }) => additionals.map(({ type }) => type)),
  },
  'dns_config.soa.refresh': { after: 11, observe: soa('refresh') },
  'dns_config.soa.retry': { after: 12, observe: soa('retry') },
  'dns_config.soa.expire': { after: 13, observe: soa('expire') },
  'dns_config.soa.min_ttl': { after: 14, observe: soa('minimum') },

  'telemetry.metrics_prefix': { after: 'own', observe: allocationGauge },
  'telemetry.disable_hostname': { after: true, observe: allocationGauge },
  'telemetry.filter_default': { after: false, observe: gauges(/runtime\.sys_bytes/) },
  'telemetry.prefix_filter': { after: ['+own.runtime.alloc_bytes'], observe: allocationGauge },
  'telemetry.prometheus_retention_time': {
    after: '1h',
    observe: async ({ cluster }, agent) =>
      (await cluster.ask(agent, 'GET /agent/metrics?format=prometheus')).text !== '',
  },
  'telemetry.disable_per_tenancy_usage_metrics': {
    after: true,
    at: 'server',
    observe: async (scene, agent) => /^tribune_\w+_usage\{.*namespace=/m.test(await metricsOf(scene, agent)),
  },
  // The certificates last for five years, so servers log errors, and the client agent logs warnings.
  'telemetry.certificate.enabled': { before: false, after: true, observe: expiryWarnings },
  'telemetry.certificate.warning_threshold_days': { after: 3_000, at: 'client', observe: expiryWarnings },
  'telemetry.certificate.critical_threshold_days': {
    after: (agent: SimAgent) => (agent.isServer ? 2_000 : 7),
    at: 'server',
    observe: expiryWarnings,
  },

  'tls.grpc.cert_file': { before: ofClient(FILES.cert_file), after: ofClient(''), at: 'client', observe: servesIssued },
  'tls.grpc.key_file': { before: ofClient(FILES.key_file), after: ofClient(''), at: 'client', observe: servesIssued },
  'tls.grpc.use_auto_cert': { after: ofClient(true), at: 'client', observe: servesIssued },

  'limits.rpc_handshake_timeout': { after: '20s', at: 'server', observe: dropsSilence },
  'limits.http_max_conns_per_client': { after: CONNECTIONS_MAX, observe: limitsConnections(PORTS.http) },
  'limits.grpc_max_conns_per_client': { after: CONNECTIONS_MAX, observe: limitsConnections(PORTS.grpc) },
  'limits.rpc_max_conns_per_client': { after: CONNECTIONS_MAX, at: 'server', observe: limitsConnections(SERVER_PORT) },
  'limits.rpc_rate': { after: 10, at: 'client', observe: clientFlood },
  'limits.rpc_max_burst': { after: 20, at: 'client', observe: clientFlood },
  'limits.request_limits.mode': { after: 'enforcing', at: 'server', observe: readFlood },
  'limits.request_limits.read_rate': { after: 10, at: 'server', observe: readFlood },
  'limits.request_limits.write_rate': { after: 10, at: 'server', observe: flood('DELETE', 150) },
};

/** With ACLs, operators can always record profiles. */
const WITHOUT_ACLS: Probes = { enable_debug: { after: true, observe: status('/debug/pprof/cmdline') } };

const OF_SECONDARY: Probes = {
  'acl.tokens.replication': {
    after: REPLICATION_TOKEN,
    at: 'server',
    async observe({ cluster }, agent) {
      // Replication pauses after its failures with the former token.
      await cluster.timeline.sleep(40_000);
      return /"LastSuccess": ?"/.test((await cluster.ask(agent, 'GET /internal/replication')).text);
    },
  },
};

const reachesServer = status('/v1/catalog/nodes?consistent');

/** The server refuses plain text. */
const OF_PLAIN_CLIENT: Probes = {
  'tls.internal_rpc.verify_outgoing': { before: ofClient(false), after: true, at: 'client', observe: reachesServer },
};

/** The client agent expects another name than the server's certificate has. */
const OF_STRICT_CLIENT: Probes = {
  'tls.internal_rpc.verify_server_hostname': {
    before: ofClient(true),
    after: false,
    at: 'client',
    observe: reachesServer,
  },
};

const withValue = (tree: object = {}, [key, ...rest]: readonly string[], value: unknown): object => ({
  ...tree,
  [key]: rest.length === 0 ? value : withValue(tree[key], rest, value),
});

function settingsOf({ agents }: Cluster, agent: SimAgent, probes: Probes, version: Version): object {
  return Object.entries(probes).reduce((settings, [key, { [version]: given }]) => {
    const value = typeof given === 'function' ? given(agent, agents.indexOf(agent)) : given;
    return value === undefined ? settings : withValue(settings, key.split('.'), value);
  }, agent.settings);
}

/** Registers the instances that the probes of DNS look up, and starts two recursors. */
async function furnish(cluster: Cluster): Promise<void> {
  const register = async (Service: string, at: number, own: object = {}, more: object = {}): Promise<void> => {
    const node = { Node: `${Service}-${at}`, Address: `10.1.0.${at + 1}` };
    const body = { ...node, Service: { Service, Namespace: NAMESPACE, ...own }, ...more };
    await cluster.insist({ method: 'PUT', path: '/catalog/register', token: TOKENS.operator, body });
  };
  await repeat(6, (at) => register('many', at, {}, at === 0 ? { NodeMeta: { rack: 'a' } } : {}));
  await repeat(2, (at) => register('weighted', at, { Weights: { Passing: at === 0 ? 65_535 : 1, Warning: 1 } }));
  await repeat(2, (at) => register('zoned', at, { Locality: { Region: 'north', Zone: at === 0 ? 'near' : 'far' } }));
  await register('hidden', 0, { Namespace: 'default' });
  await register('warned', 0, {}, { Check: { Name: 'warns', Status: 'warning' } });
  for (const [at, port] of RECURSOR_PORTS.entries()) {
    const socket = cluster.applications.require<typeof Dgram>('node:dgram').createSocket('udp4');
    socket.bind({ port, address: APPLICATIONS_ADDRESS });
    socket.on('message', (packet, from) => {
      const { id, questions } = dns.decode(packet);
      const { name } = questions![0];
      const response = dns.encode({
        id,
        type: 'response',
        questions,
        answers: [{ type: 'A', name, data: `10.2.0.${at}` }],
      });
      cluster.applications.after(name.startsWith('slow') ? 1_000 : 0, () =>
        socket.send(response, from.port, from.address),
      );
    });
  }
}

type Start = <T>(options: ClusterOptions, version: Version, use: (cluster: Cluster) => Promise<T>) => Promise<T>;

/** A sync that came just before the service's token existed is only made up for by the next full one. */
async function awaitService(cluster: Cluster, name: string): Promise<void> {
  for (const agent of [cluster.servers[0], cluster.clientAgents[0]]) {
    const isSynced = async () => Boolean(await isInCatalog('service', name)({ cluster, log: [] }, agent));
    await cluster.until(`${agent.name} has synced ${name}`, isSynced, 130_000);
  }
}

const startWith =
  (probes: Probes, own: Partial<ClusterOptions>): Start =>
  (options, version, use) =>
    withCluster({ ...options, ...own, isUnstarted: true }, async (cluster) => {
      for (const agent of cluster.agents) {
        agent.settings = settingsOf(cluster, agent, probes, version);
        agent.start();
      }
      if (cluster.hasAcls) await provision(cluster).then(() => furnish(cluster));
      if (probes.service) await awaitService(cluster, version === 'after' ? 'renamed' : 'removed');
      return use(cluster);
    });

const startSecondary: Start = (options, version, use) => {
  const replicationToken = version === 'after' ? REPLICATION_TOKEN : '';
  const shape = { servers: 1, clientAgents: 0, hasPeer: false, replicatesTokens: false };
  return withFederation({ ...options, ...shape, replicationToken }, ({ secondary }) => use(secondary));
};

/** Returns what the probes observe at one server and one client agent, by key and role. */
async function behaviourOf(scene: Scene, probes: Probes): Promise<Record<string, unknown>> {
  const { servers, clientAgents, timeline } = scene.cluster;
  const behaviour: Record<string, unknown> = {};
  await timeline.sleep(12_000);
  for (const [role, agent] of Object.entries({ server: servers[0], client: clientAgents[0] })) {
    const seen = new Map<Observe, unknown>();
    for (const [key, { at = role, observe }] of Object.entries(probes)) {
      if (at !== role || !agent) continue;
      if (!seen.has(observe)) seen.set(observe, await observe(scene, agent));
      behaviour[`${key} at a ${role}`] = seen.get(observe);
      await timeline.sleep(200);
    }
  }
  return behaviour;
}

/** Gives all agents the new values, and returns the statuses of their reloads. */
async function reload({ cluster, log }: Scene, probes: Probes, mistake?: object): Promise<number[]> {
  const statuses: number[] = [];
  log.length = 0;
  for (const agent of cluster.agents) {
    agent.configure(settingsOf(cluster, agent, probes, 'after'));
    if (mistake) agent.misconfigure(mistake);
    statuses.push((await cluster.ask(agent, 'PUT /agent/reload')).status);
  }
  return distinct(statuses);
}

const PLACED = {
  clientAgents: 1,
  settings: { locality: { region: 'north', zone: 'near' }, ports: { grpc: PORTS.grpc, grpc_tls: GRPC_TLS_PORT } },
};
const pair = (more: object = {}): Partial<ClusterOptions> => ({
  ...{ servers: 1, clientAgents: 1, hasAcls: false },
  settings: {
    retry_interval: '1s',
    auto_encrypt: {},
    tls: { internal_rpc: { ...FILES, verify_incoming: true, verify_outgoing: true } },
    ...more,
  },
});
const GROUPS: readonly (readonly [string, Probes, Start])[] = [
  ['in production shape', PROBES, startWith(PROBES, PLACED)],
  ['without ACLs', WITHOUT_ACLS, startWith(WITHOUT_ACLS, { hasAcls: false, servers: 1, clientAgents: 0 })],
  ['with a client agent that sends plain text', OF_PLAIN_CLIENT, startWith(OF_PLAIN_CLIENT, pair())],
  ['with a certificate for another domain', OF_STRICT_CLIENT, startWith(OF_STRICT_CLIENT, pair({ domain: 'other' }))],
  ['in a secondary datacenter', OF_SECONDARY, startSecondary],
];

/** The simulator has no OpenSSL, so `launcher/test/reload-tls.slow.int.test.ts` probes these keys with real handshakes. */
const OF_HANDSHAKES = [
  'ca_file',
  'ca_path',
  'verify_incoming',
  'tls_min_version',
  'tls_cipher_suites',
  'tls_ecdh_curves',
].map((name) => `tls.*.${name}`);

/** These take effect in an outage, so `dns-staleness.test.ts` reloads them. */
const OF_OUTAGES = ['dns_config.allow_stale', 'dns_config.max_stale'];

test('every reloadable key has a probe', () => {
  const namesOf = (keys: readonly string[]): string[] => distinct(keys.map((key) => key.replace(/^tls\.\w+/, 'tls.*')));
  const rows = leavesOf(agentFields).filter(({ leaf }) => leaf.isReloadable && leaf.support.kind === 'served');
  const probed = [...GROUPS.flatMap(([, probes]) => Object.keys(probes)), ...OF_HANDSHAKES, ...OF_OUTAGES];
  if (!CAN_HOLD_LEVEL) probed.push('max_cluster_level');
  expect(namesOf(probed)).toEqual(namesOf(rows.map(({ path }) => path.join('.'))));
});

// A divided server costs as much as three combined ones.
describe.each<[Layout, number]>([
  ['combined', 3],
  ['all-apart', 1],
])('with the layout %s', (layout, servers) => {
  test.each(GROUPS)('a failed reload changes nothing, and another acts like a start %s', async (_, probes, start) => {
    const run = <T>(version: Version, use: (scene: Scene) => Promise<T>): Promise<T> => {
      const log: string[] = [];
      return start({ seed: 1, layout, servers, print: (line) => log.push(line) }, version, (cluster) =>
        use({ cluster, log }),
      );
    };
    const fresh = await run('after', (scene) => behaviourOf(scene, probes));
    await run('before', async (scene) => {
      const former = await behaviourOf(scene, probes);
      const blind = Object.entries(fresh).filter(([key, seen]) => isDeepStrictEqual(former[key], seen));
      expect({ blind }).toEqual({ blind: [] });
      expect(await reload(scene, probes, MISTAKE)).toEqual([500]);
      expect(await behaviourOf(scene, probes)).toEqual(former);
      expect(await reload(scene, probes)).toEqual([200]);
      const hint =
        '`reload` in launcher/src/pieces must pass each of these values on, and its component must keep no copy';
      expect({ [hint]: await behaviourOf(scene, probes) }).toEqual({ [hint]: fresh });
      expect(scene.log.filter((line) => line.includes('need a restart'))).toEqual([]);
    });
  });
});

test('a leader that registers its own node again keeps the metadata of the last reload', () =>
  withCluster({ seed: 1, servers: 1, clientAgents: 0, settings: { node_meta: { rack: 'a' } } }, async (cluster) => {
    const [server] = cluster.servers;
    server.configure({ node_meta: { rack: 'b' } });
    await cluster.json(server, 'PUT /agent/reload');
    // With this token, the agent cannot correct what the leader writes.
    await cluster.json(server, 'PUT /agent/token/agent', { Token: TOKENS.stranger });
    await cluster.json(server, 'PUT /catalog/deregister', { Node: server.name });
    const nodes = () => cluster.json<{ Meta: object }[]>(server, 'GET /catalog/nodes');
    await cluster.until('the registration', async () => (await nodes()).length > 0, 120_000);
    expect(await nodes()).toMatchObject([{ Meta: { rack: 'b' } }]);
  }));

test.each([
  ['health-runner', MISTAKE, 'ServiceID "unknown" does not exist'],
  ['dns-gateway', { dns_config: { recursor_timeout: '0s' } }, 'is not positive'],
] as const)('while %s is away, a reload refuses its mistakes, and accepts other changes', (name, mistake, reason) =>
  withCluster({ seed: 1, servers: 1, clientAgents: 0, layout: 'apart' }, async (cluster) => {
    const [server] = cluster.servers;
    const statusWith = async (token: string) =>
      (await cluster.clients.http(server, { path: '/agent/members', token })).status;
    server.component(name).process.kill();
    await cluster.timeline.sleep(1_000);
    server.configure({
      ...withValue(server.settings, ['acl', 'tokens', 'agent_recovery'], 'rotated'),
      service: { name: 'added', ...IN_SHOP },
    });
    server.misconfigure(mistake);
    expect(await cluster.ask(server, 'PUT /agent/reload')).toMatchObject({
      status: 500,
      text: expect.stringContaining(reason),
    });
    expect(await statusWith('rotated')).toBe(403);
    server.configure({});
    await cluster.json(server, 'PUT /agent/reload');
    expect(await statusWith('rotated')).toBe(200);
  }),
);

test.each(['combined', 'all-apart'] as const)(
  'with the layout %s, a server that has restarted without a leader reloads for its stored tokens only',
  (layout) =>
    withCluster(
      {
        seed: 1,
        servers: 2,
        clientAgents: 0,
        layout,
      },
      async (cluster) => {
        const [server] = cluster.servers;
        const statusOf = async (method: string, path: string, token: string) =>
          (await cluster.clients.http(server, { method, path, token })).status;
        await cluster.timeline.sleep(15_000);
        for (const one of cluster.servers) await one.stop('SIGQUIT');
        server.start();
        await cluster.timeline.sleep(10_000);
        expect(await statusOf('PUT', '/agent/reload', TOKENS.operator)).toBe(200);
        for (const token of [TOKENS.application, 'unknown', ''])
          expect(await statusOf('PUT', '/agent/reload', token)).toBe(403);
        expect(await statusOf('PUT', '/agent/maintenance?enable=true', TOKENS.operator)).toBe(500);
      },
    ),
);
