import type { Need, OperationName } from '@tribune/http-api';
import { keyOperation } from '../fixture/objects';
import { needsOf, ROUTES, type Route, type Sample } from './routes';

const KEY: readonly Need[] = ['key:read'];
const SERVICE: readonly Need[] = ['service:read'];
const INSTANCE: readonly Need[] = ['node:read', 'service:read'];
const OPERATOR: readonly Need[] = ['operator:read'];
/** A large snapshot comes in several events, and only the last one has this end. */
const WHOLE_SNAPSHOT = /event: snapshot[^]*"More":false\}\n\n/;
const PAIR = 'source=caller&destination=$';

const ENTRIES: readonly (readonly [kind: string, name: string, needs: readonly Need[]])[] = [
  ['service-defaults', '$', SERVICE],
  ['service-router', '$', SERVICE],
  ['service-resolver', '$', SERVICE],
  ['service-intentions', '$', ['intention:read']],
  ['ingress-gateway', '$-in', SERVICE],
  ['terminating-gateway', '$-out', SERVICE],
  ['key-rules', '$', OPERATOR],
];
const entries = ENTRIES.map(([kind, name, needs]) => ({ parts: { kind, name }, needs }));

const queries = (...all: readonly string[]): readonly Sample[] => all.map((query) => ({ query }));

/** A GET route without a row here is read once, with the subject's name in its path. Other methods with a row here are reads too. */
const SAMPLES: Partial<Record<OperationName, readonly Sample[]>> = {
  'GET /v1/kv/{key}': [
    ...queries('', 'raw', 'recurse', 'recurse&missing-permission', 'keys', 'history', 'at=0s&recurse'),
    { parts: { key: '$/missing' }, status: 404 },
    { parts: { key: '$/canary' } },
    { parts: { key: '$/old' }, query: 'history' },
    { parts: { key: '' }, query: 'recurse' },
    { query: 'watchers=local' },
    { query: ({ ids }) => `revision=${ids.revision}&recurse`, label: 'revision&recurse' },
    { parts: { key: '$/old' }, query: ({ ids }) => `revision=${ids.revision}`, label: 'revision' },
  ],
  'PUT /v1/kv/{key}': [{ query: ({ ids }) => `restore=${ids.revision}&recurse&dry-run`, label: 'restore&dry-run' }],
  'GET /v1/key-change/nodes/{key}': [{ parts: { key: '$/canary' } }],
  'GET /v1/key-rules/{key}': [{ parts: { key: '$/ruled' } }],
  'PUT /v1/txn': [{ body: (subject) => keyOperation(subject, 'get-tree'), needs: KEY }],
  'GET /v1/health/service/{service}': queries('', 'explain', 'missing-permission'),
  'GET /v1/health/services': queries('', 'service=$&since=1-0'),
  'GET /v1/health/state/{state}': [{ parts: { state: 'any' } }],
  'GET /v1/catalog/gateway-services/{gateway}': [{ parts: { gateway: '$-in' } }, { parts: { gateway: '$-out' } }],
  'GET /v1/config/{kind}': entries,
  'GET /v1/config/{kind}/{name}': [...entries, { ...entries[1], query: 'history' }],
  'POST /v1/discovery-chain/{service}': [{ body: () => ({ OverrideConnectTimeout: '7s' }) }],
  'GET /v1/connect/intentions/match': queries('by=destination&name=$', 'by=source&name=$'),
  'GET /v1/connect/intentions/check': queries(PAIR),
  'GET /v1/connect/intentions/exact': queries(PAIR),
  'POST /v1/agent/connect/authorize': [
    { body: ({ name }) => ({ Target: name, ClientCertURI: 'spiffe://x.consul/ns/default/dc/dc1/svc/caller' }) },
  ],
  'GET /v1/events': [
    { query: 'limit=1000&kind=kv', needs: KEY },
    { query: 'limit=1000', needs: [...KEY, ...INSTANCE] },
    { query: 'subject=service/$', needs: INSTANCE },
    { query: 'subject=node/$', needs: INSTANCE },
  ],
  'GET /v1/search': [{ query: 'q=0$0&limit=200', needs: [...KEY, ...INSTANCE] }],
  'GET /v1/watch': [
    { query: 'topic=kv:$', needs: KEY, until: WHOLE_SNAPSHOT },
    ...['service:$', 'node:$', 'services'].map((topic) => ({
      query: `topic=${topic}`,
      needs: INSTANCE,
      until: WHOLE_SNAPSHOT,
    })),
    { query: 'topic=nodes', needs: ['node:read'], until: WHOLE_SNAPSHOT },
  ],
  'GET /v1/acl/token/{accessor}': queries('', 'expanded'),
  'GET /v1/acl/explain': queries('resource=key&permission=read'),
  'GET /v1/acl/templated-policy/name/{name}': [{ parts: { name: 'builtin/service' } }],
  'POST /v1/acl/templated-policy/preview/{name}': [
    { parts: { name: 'builtin/service' }, body: ({ name }) => ({ Name: name }) },
  ],
  'POST /v1/internal/acl/authorize': [{ body: ({ name }) => [{ Resource: 'key', Segment: name, Access: 'read' }] }],
  'POST /v1/internal/acl/denials': [{ body: () => [] }],
  'POST /v1/internal/acl/compare': [{ body: ({ name }) => [{ Kind: 'acl-policy', ID: name, Version: '' }] }],
  'OPTIONS /v1/query/{id}': [{}],
  'GET /v1/namespaces': [{ needs: [] }],
  'GET /v1/namespace-usage': [{ needs: [] }],
  'GET /v1/namespace/{name}': [{ parts: { name: ({ tenant }) => tenant.namespace }, needs: KEY }],
  'GET /v1/partitions': [{ needs: [] }],
  'GET /v1/partition/{name}': [{ parts: { name: 'default' }, needs: [] }],
  'GET /v1/operator/feature/{name}': [{ parts: { name: 'localized-dns' } }],
  'GET /v1/operator/autopilot/health': [{ whenBusy: 429 }],
  'GET /readyz': [{ whenBusy: 503 }],
  'GET /v1/operator/utilization': [{ status: 404 }],
  'GET /v1/internal/federation-state/{datacenter}': [{ parts: { datacenter: 'dc1' } }],
  'GET /v1/internal/federation-states/mesh-gateways': [{ needs: INSTANCE }],
  'GET /v1/internal/ui/service-topology/{service}': queries('kind='),
  'GET /v1/internal/ui/gateway-services-nodes/{gateway}': [{ parts: { gateway: '$-in' } }],
  'GET /v1/internal/ui/gateway-intentions/{gateway}': [{ parts: { gateway: '$-in' } }],
  'GET /v1/internal/ui/exported-services': queries('peer=$'),
  'GET /v1/internal/ui/metrics-proxy/{path}': [{ status: 404, needs: [] }],
  'GET /v1/agent/monitor': [{ until: /^/ }],
  'GET /v1/agent/metrics/stream': [{ until: /^/ }],
  'GET /debug/pprof/{profile}': [{ parts: { profile: 'cmdline' } }],
};

export interface HttpRead {
  /** The route, and what distinguishes the sample: `GET /v1/kv/{key}?raw`. */
  readonly name: string;
  readonly route: Route;
  readonly sample: Sample;
  readonly needs: readonly Need[];
}

function nameOf({ name }: Route, { parts = {}, query, label }: Sample): string {
  const path = name.replace(/\{(\w+)\}/g, (braced, part: string) =>
    typeof parts[part] === 'string' ? parts[part] : braced,
  );
  return query ? `${path}?${label ?? String(query)}` : path;
}

export const HTTP_READS: readonly HttpRead[] = ROUTES.flatMap((route) =>
  (SAMPLES[route.name] ?? (route.method === 'GET' ? [{}] : [])).map((sample) => ({
    name: nameOf(route, sample),
    route,
    sample,
    needs: needsOf(route, sample),
  })),
);
