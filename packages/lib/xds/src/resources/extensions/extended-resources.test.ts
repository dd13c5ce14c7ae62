import { TestMesh } from '@tribune/mesh/testing';
import { ResourceEncoder } from '../../codec/resource-encoder';
import type { Message } from '../message';
import type { Resources } from '../resources';
import { testResources } from '../testing/test-resources';

const PUBLIC = 'public_listener:0.0.0.0:21000';
const OUTBOUND = 'api:127.0.0.1:9191';
const API = `api.default.dc1.internal.${TestMesh.trustDomain}`;

/** The sidecar of `web`, which has the upstream `api`. All that it gets must be what Envoy understands. */
function extended(name: string, given: object, more: object = {}, protocol = 'http'): Resources {
  const extension = { Name: `builtin/${name}`, Arguments: given, ...more };
  const mesh = new TestMesh()
    .entry({ Kind: 'proxy-defaults', Name: 'global', Config: { protocol } })
    .entry({ Kind: 'service-defaults', Name: 'web', Protocol: protocol, EnvoyExtensions: [extension] })
    .sidecar('web', { Upstreams: [{ DestinationName: 'api', LocalBindPort: 9191 }] })
    .sidecar('api');
  const resources = testResources(mesh, 'web-sidecar-proxy');
  expect(new ResourceEncoder().encode(resources).problems).toEqual([]);
  return resources;
}

const filters = ({ listeners }: Resources, name: string): readonly Message[] =>
  (listeners.get(name) as { filterChains: { filters: Message[] }[] }).filterChains[0]!.filters;

const manager = (resources: Resources, name: string): Message => filters(resources, name)[0]!.typedConfig as Message;

const names = (all: unknown): readonly unknown[] => (all as readonly Message[]).map(({ name }) => name);

test.each([
  ['inbound', PUBLIC, OUTBOUND],
  ['outbound', OUTBOUND, PUBLIC],
])('a script sees %s requests only, after they have been authorized', (Listener, changed, unchanged) => {
  const resources = extended('lua', { Listener, Script: '-- nothing' });
  expect(names(manager(resources, changed).httpFilters).slice(-2)).toEqual([
    'envoy.filters.http.lua',
    'envoy.filters.http.router',
  ]);
  expect(names(manager(resources, unchanged).httpFilters)).not.toContain('envoy.filters.http.lua');
});

test('an upstream can authorize requests, and no request passes without it if it is required', () => {
  const config = { GrpcService: { Target: { Service: { Name: 'api' }, Timeout: '1500ms' } } };
  const place = { Location: 'First' };
  const resources = extended('ext-authz', { Config: config, InsertOptions: place }, { Required: true });
  const [filter] = manager(resources, PUBLIC).httpFilters as readonly Message[];
  expect(filter!.typedConfig).toMatchObject({
    grpcService: { envoyGrpc: { clusterName: API }, timeout: '1.500s' },
    failureModeAllow: false,
  });
  expect([...resources.clusters.keys()]).toEqual(['local_app', API]);
});

test('a process beside the proxy authorizes requests over HTTP', () => {
  const config = {
    HttpService: {
      Target: { URI: 'localhost:9191' },
      AuthorizationRequest: { AllowedHeaders: [{ Prefix: 'x-' }], HeadersToAdd: [{ Key: 'a', Value: 'b' }] },
      AuthorizationResponse: { AllowedClientHeaders: [{ SafeRegex: '^x' }] },
    },
    WithRequestBody: { MaxRequestBytes: 100 },
    StatusOnError: 503,
  };
  const resources = extended('ext-authz', { Config: config });
  const filter = (manager(resources, PUBLIC).httpFilters as readonly Message[]).at(-2);
  expect(filter!.typedConfig).toMatchObject({
    httpService: {
      serverUri: { cluster: 'local_ext_authz', timeout: '0.2s' },
      authorizationRequest: { headersToAdd: [{ key: 'a', value: 'b' }] },
      authorizationResponse: { allowedClientHeaders: { patterns: [{ safeRegex: { regex: '^x' } }] } },
    },
    allowedHeaders: { patterns: [{ prefix: 'x-' }] },
    failureModeAllow: true,
  });
  expect(resources.clusters.get('local_ext_authz')).toMatchObject({ type: 'STRICT_DNS' });
});

test('connections are authorized before they reach the service', () => {
  const config = { GrpcService: { Target: { URI: '127.0.0.1:9191' } } };
  const resources = extended('ext-authz', { Config: config }, {}, 'tcp');
  expect(names(filters(resources, PUBLIC)).slice(-2)).toEqual([
    'envoy.filters.network.ext_authz',
    'envoy.filters.network.tcp_proxy',
  ]);
});

test('a collector gets logs with attributes', () => {
  const config = {
    GrpcService: { Target: { URI: '127.0.0.1:4317' } },
    Body: '%REQ(:path)%',
    Attributes: { shop: 'a', count: 2, ratio: 0.5, isNew: true },
    RetryPolicy: { NumRetries: 3, RetryBackOff: {} },
  };
  const resources = extended('otel-access-logging', { ListenerType: 'outbound', Config: config });
  const [log] = manager(resources, OUTBOUND).accessLog as readonly Message[];
  expect(log!.typedConfig).toMatchObject({
    logName: 'outbound',
    grpcService: { envoyGrpc: { clusterName: 'local_access_log' }, retryPolicy: { numRetries: 3 } },
    body: { stringValue: '%REQ(:path)%' },
    attributes: {
      values: [
        { key: 'shop', value: { stringValue: 'a' } },
        { key: 'count', value: { intValue: 2 } },
        { key: 'ratio', value: { doubleValue: 0.5 } },
        { key: 'isNew', value: { boolValue: true } },
      ],
    },
  });
});

const remote = { HttpURI: { Service: { Name: 'api' }, URI: 'http://api/a.wasm' }, SHA256: 'abc' };

test.each([
  ['http', { Local: { Filename: '/a.wasm' } }, { local: { filename: '/a.wasm' } }],
  ['http', { Remote: remote }, { remote: { httpUri: { cluster: API, timeout: '1s' }, sha256: 'abc' } }],
])('a WebAssembly module sees %s requests: %j', (Protocol, Code, code) => {
  const VmConfig = { Code, Configuration: 'x', EnvironmentVariables: { KeyValues: { a: 'b' } } };
  const PluginConfig = { Name: 'one', Configuration: '{}', VmConfig };
  const resources = extended('wasm', { Protocol, ListenerType: 'inbound', PluginConfig });
  const filter = (manager(resources, PUBLIC).httpFilters as readonly Message[]).at(-2);
  expect(filter).toMatchObject({
    name: 'envoy.filters.http.wasm',
    typedConfig: { config: { failurePolicy: 'FAIL_OPEN', vmConfig: { runtime: 'envoy.wasm.runtime.v8', code } } },
  });
});

test('a module for another protocol has no effect', () => {
  const PluginConfig = { VmConfig: { Code: { Local: { Filename: '/a.wasm' } } } };
  const resources = extended('wasm', { Protocol: 'tcp', ListenerType: 'inbound', PluginConfig });
  expect(JSON.stringify(resources.listeners.get(PUBLIC))).not.toContain('wasm');
});

const patched = (ResourceType: string, patch: object, filter: object = {}): Resources =>
  extended('property-override', {
    Patches: [{ ResourceFilter: { ResourceType, TrafficDirection: 'outbound', ...filter }, Op: 'add', ...patch }],
  });

test.each([
  ['/connect_timeout/nanos', 500_000_000, { connectTimeout: '5.500s' }],
  ['/connect_timeout', { seconds: 7 }, { connectTimeout: '7s' }],
  ['/per_connection_buffer_limit_bytes/value', 9, { perConnectionBufferLimitBytes: 9 }],
  ['/outlier_detection', { consecutive_5xx: 3 }, { outlierDetection: { consecutive5xx: 3 } }],
  ['/lb_policy', 'RANDOM', { lbPolicy: 'RANDOM' }],
])('the field %s of an upstream becomes %j', (Path, Value, expected) => {
  const { clusters } = patched('cluster', { Path, Value }, { Services: [{ Name: 'api' }] });
  expect(clusters.get(API)).toMatchObject(expected);
});

test('a field can be removed, and other services stay as they are', () => {
  const removal = { Path: '/connect_timeout', Op: 'remove' };
  expect(patched('cluster', removal).clusters.get(API)).toMatchObject({ connectTimeout: undefined });
  const others = patched('cluster', removal, { Services: [{ Name: 'db' }] });
  expect(others.clusters.get(API)).toMatchObject({ connectTimeout: '5s' });
});

test.each([
  ['listener', '/stat_prefix', 'listeners', OUTBOUND, 'statPrefix'],
  ['cluster-load-assignment', '/cluster_name', 'endpoints', 'x', 'clusterName'],
] as const)('a %s can be patched', (type, Path, kind, name, member) => {
  expect(patched(type, { Path, Value: 'x' })[kind].get(name)).toMatchObject({ [member]: 'x' });
});

const LAMBDA = {
  Kind: 'service-defaults',
  Name: 'sum',
  Protocol: 'http',
  EnvoyExtensions: [
    {
      Name: 'builtin/aws/lambda',
      Arguments: { ARN: 'arn:aws:lambda:eu-west-1:1:function:sum', PayloadPassthrough: true },
    },
  ],
};
const SUM = `sum.default.dc1.internal.${TestMesh.trustDomain}`;
const FUNCTION = {
  type: 'LOGICAL_DNS',
  loadAssignment: {
    endpoints: [
      {
        lbEndpoints: [
          { endpoint: { address: { socketAddress: { address: 'lambda.eu-west-1.amazonaws.com', portValue: 443 } } } },
        ],
      },
    ],
  },
};

test('a function is called by the proxy of its caller', () => {
  const upstream = { DestinationName: 'sum', LocalBindPort: 9191 };
  const mesh = new TestMesh().entry(LAMBDA).sidecar('web', { Upstreams: [upstream] });
  const resources = testResources(mesh, 'web-sidecar-proxy');
  expect(resources.clusters.get(SUM)).toMatchObject(FUNCTION);
  const { httpFilters, stripAnyHostPort } = manager(resources, 'sum:127.0.0.1:9191');
  expect([names(httpFilters)[0], stripAnyHostPort]).toEqual(['envoy.filters.http.aws_lambda', true]);
  expect(new ResourceEncoder().encode(resources).problems).toEqual([]);
});

test('a terminating gateway calls the functions that are linked to it', () => {
  const mesh = new TestMesh()
    .entry(LAMBDA)
    .entry({ Kind: 'terminating-gateway', Name: 'out', Services: [{ Name: 'sum' }] })
    .register({ service: 'sum', port: 443 })
    .register({ service: 'out', kind: 'terminating-gateway', port: 8443 })
    .sidecar('web', { Upstreams: [{ DestinationName: 'sum', LocalBindPort: 9191 }] });
  const resources = testResources(mesh, 'out');
  expect(resources.clusters.get(SUM)).toMatchObject(FUNCTION);
  expect(JSON.stringify([...resources.listeners.values()])).toContain('envoy.filters.http.aws_lambda');
  expect(testResources(mesh, 'web-sidecar-proxy').clusters.get(SUM)).toMatchObject({ type: 'EDS' });
});
