/** Generates the configurations, data and requests with which two versions are compared. All of them are valid in 0.2.0. */
import type { Random } from '@tribune/platform';

export type Request = readonly [method: string, path: string, body?: unknown];

export const MANAGEMENT_TOKEN = '11111111-1111-4111-8111-111111111111';
export const SERVICES = ['web', 'db', 'cache'];
const NODES = ['ext-0', 'ext-1', 'ext-2'];
const NAMESPACES = ['default', 'shop', 'free'];

const pick = <T>(random: Random, values: readonly T[]): T => values[random.integer(values.length)]!;
const times = <T>(count: number, make: (at: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));

interface Choices {
  readonly [key: string]: readonly unknown[] | Choices;
}

const BOTH = [true, false];
const SETTINGS: Choices = {
  alt_domain: ['example.test'],
  check_update_interval: ['0s', '1m'],
  default_query_time: ['1m'],
  max_query_time: ['5m'],
  disable_coordinates: BOTH,
  discard_check_output: BOTH,
  discovery_max_stale: ['0s', '10s'],
  enable_central_service_config: BOTH,
  enable_local_script_checks: BOTH,
  leave_on_terminate: BOTH,
  node_meta: [{ rack: 'a' }],
  session_ttl_min: ['5s', '20s'],
  tagged_addresses: [{ other: '127.0.0.9' }],
  translate_wan_addrs: BOTH,
  dns_config: { allow_stale: BOTH, only_passing: BOTH, node_ttl: ['5s'], service_ttl: [{ '*': '7s' }] },
  gossip_lan: { gossip_nodes: [2, 4], probe_interval: ['2s'], retransmit_mult: [3] },
  http_config: { block_endpoints: [['/v1/catalog/nodes']], response_headers: [{ 'X-Zone': 'a' }] },
  limits: { http_max_conns_per_client: [50, 500], kv_max_value_size: [1_000, 1_000_000], rpc_max_burst: [500] },
  performance: { raft_multiplier: [1, 3], rpc_hold_timeout: ['10s'] },
  telemetry: { disable_hostname: BOTH, metrics_prefix: ['own'], prometheus_retention_time: ['1m'] },
};

/** Sets about two thirds of the keys. */
export const settingsFrom = (random: Random, choices = SETTINGS): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(choices)
      .filter(() => random.integer(3) > 0)
      .map(([key, values]) => [
        key,
        Array.isArray(values) ? pick(random, values) : settingsFrom(random, values as Choices),
      ]),
  );

function registration(random: Random, id: string, namespace: string): Request {
  const node = random.integer(NODES.length);
  const Service = {
    ID: id,
    Service: pick(random, SERVICES),
    Port: 1 + random.integer(9_000),
    Tags: pick(random, [[], ['a'], ['a', 'b']]),
    Meta: pick(random, [{}, { version: '1' }, { version: '2' }]),
    Weights: { Passing: 1 + random.integer(9), Warning: random.integer(3) },
  };
  const Check = { CheckID: id, Name: id, ServiceID: id, Status: pick(random, ['passing', 'warning', 'critical']) };
  return [
    'PUT',
    `/v1/catalog/register?ns=${namespace}`,
    { Node: NODES[node], Address: `127.0.1.${node + 1}`, Service, Check },
  ];
}

/** Keys, instances and sessions in every namespace. Some of them can exceed a quota. */
export const writesFrom = (random: Random, prefix: string, count: number): readonly Request[] =>
  NAMESPACES.flatMap((ns): Request[] => [
    ...times(count, (at) => registration(random, `${prefix}-${at}`, ns)),
    ...times(count, (at): Request => [
      'PUT',
      `/v1/kv/${prefix}/${at}?ns=${ns}`,
      'x'.repeat(pick(random, [0, 20, 60, 3_000])),
    ]),
    ['PUT', `/v1/session/create?ns=${ns}`, { Name: prefix, Node: NODES[0], Checks: [] }],
  ]);

const onNode = (Service: object): Request => [
  'PUT',
  '/v1/catalog/register',
  { Node: NODES[0], Address: '127.0.1.1', Service },
];

/** Each of these writes must succeed. */
export const objectsFrom = (random: Random): readonly Request[] => [
  ['PUT', '/v1/namespace', { Name: 'shop', Quota: { Bytes: 1_500 + random.integer(1_000), Keys: 100 } }],
  ['PUT', '/v1/namespace', { Name: 'free' }],
  ['PUT', '/v1/config', { Kind: 'service-defaults', Name: 'web', Protocol: pick(random, ['tcp', 'http']) }],
  [
    'PUT',
    '/v1/config',
    {
      Kind: 'service-resolver',
      Name: 'web',
      Subsets: { canary: { Filter: '"version" in Service.Meta and Service.Meta.version matches "^2"' } },
    },
  ],
  [
    'PUT',
    '/v1/config',
    { Kind: 'service-intentions', Name: 'db', Sources: [{ Name: 'web', Action: pick(random, ['allow', 'deny']) }] },
  ],
  ['POST', '/v1/query', { Name: 'web', Service: { Service: 'web', OnlyPassing: pick(random, BOTH) } }],
  [
    'PUT',
    '/v1/acl/policy',
    { Name: 'web', Rules: 'service "web" { policy = "write" } service "edge" { policy = "write" }' },
  ],
  ['PUT', '/v1/acl/token', { Policies: [{ Name: 'web' }] }],
  onNode({ Service: 'edge', Kind: 'api-gateway', Port: 1 }),
  onNode({
    Service: 'web-proxy',
    Kind: 'connect-proxy',
    Port: 2,
    Proxy: { DestinationServiceName: 'web', Upstreams: [{ DestinationName: 'db', LocalBindPort: 3 }] },
  }),
];

/** The part of an OpenAPI document that says which reads exist. */
export interface Description {
  readonly paths: Readonly<
    Record<
      string,
      { readonly get?: { readonly parameters?: readonly { readonly name?: string; readonly $ref?: string }[] } }
    >
  >;
}

/** The other routes report on the process, measure time, or stream. */
const OF_STATE =
  /^\/v1\/(catalog|health\/(?!timeline|prometheus)|kv|config|query|session|namespace|partition|discovery-chain|connect\/intentions|acl\/(polic|role|tokens))/;

const PARAMETERS: Readonly<Record<string, readonly string[]>> = {
  tag: ['a', 'b'],
  passing: [''],
  recurse: [''],
  keys: [''],
  separator: ['/'],
  stale: [''],
  'node-meta': ['rack:a'],
  'merge-central-config': [''],
  source: SERVICES,
  destination: SERVICES,
};
const FILTERS = [
  '"version" in Service.Meta and Service.Meta.version matches "^2"',
  'Service.Meta.version == "1"',
  '"a" in Service.Tags',
  'Service.Port != 80',
];
const PLACES: Readonly<Record<string, readonly string[]>> = {
  node: NODES,
  state: ['any', 'warning', 'critical'],
  kind: ['service-defaults', 'service-resolver', 'service-intentions'],
  key: ['old', 'old/1', 'new/1'],
};

/** Returns several reads for each route of the description. */
export function readsFrom(random: Random, { paths }: Description): readonly Request[] {
  const reads = Object.entries(paths).flatMap(([pattern, { get }]) => {
    if (!get || !OF_STATE.test(pattern)) return [];
    const names = (get.parameters ?? []).map(({ name, $ref = '' }) => name ?? $ref.split('/').at(-1)!);
    return times(6, () => {
      const path = pattern.replace(/\{(\w+)\}/g, (_, place: string) =>
        pick(random, PLACES[place] ?? [...SERVICES, 'shop']),
      );
      const query = new URLSearchParams({ ns: pick(random, NAMESPACES) });
      for (const name of names)
        if (PARAMETERS[name] && random.integer(3) === 0) query.set(name, pick(random, PARAMETERS[name]));
      return `${path}?${query.toString()}`;
    });
  });
  const filtered = SERVICES.flatMap((name) =>
    FILTERS.map((one) => `/v1/health/service/${name}?filter=${encodeURIComponent(one)}`),
  );
  return [...new Set([...reads, ...filtered])].map((path) => ['GET', path]);
}
