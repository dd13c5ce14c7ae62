import { extensionProblems } from './envoy-extensions';
import { envoyExtension } from './proxy-settings';

const problemOf = (Name: string, Arguments: object, more: object = {}): string | undefined =>
  extensionProblems([{ ...envoyExtension.zero, Name, Arguments: Arguments as Record<string, unknown>, ...more }])[0];

const lua = { Script: 'x', Listener: 'inbound' };
const collector = { Target: { URI: '127.0.0.1:4317' } };
const wasm = { Protocol: 'http', ListenerType: 'inbound' };
const code = (more: object): object => ({ ...wasm, PluginConfig: { VmConfig: { Code: more } } });
const patch = (more: object, ResourceFilter: object = {}): object => ({
  Patches: [
    {
      ResourceFilter: { ResourceType: 'cluster', TrafficDirection: 'outbound', ...ResourceFilter },
      Op: 'add',
      Path: '/connect_timeout/seconds',
      Value: 5,
      ...more,
    },
  ],
});

test.each([
  ['builtin/lua', lua],
  ['builtin/aws/lambda', { ARN: 'arn:aws:lambda:us-east-1:1:function:f' }],
  ['builtin/ext-authz', { Config: { GrpcService: { Target: { Service: { Name: 'authz' }, Timeout: '2s' } } } }],
  ['builtin/ext-authz', { Config: { HttpService: { Target: { URI: 'http://localhost:9191' } }, StatusOnError: 503 } }],
  ['builtin/otel-access-logging', { ListenerType: 'outbound', Config: { GrpcService: collector } }],
  ['builtin/wasm', code({ Local: { Filename: '/plugin.wasm' } })],
  ['builtin/wasm', code({ Remote: { HttpURI: { Service: { Name: 'files' }, URI: 'http://files/x' }, SHA256: 'ab' } })],
  ['builtin/property-override', patch({})],
  ['builtin/property-override', patch({ Path: '/outlier_detection', Value: { max_ejection_percent: 5 } })],
  ['builtin/property-override', patch({ Op: 'remove', Path: '/lb_policy', Value: undefined })],
  ['builtin/property-override', patch({ Path: '/lb_policy', Value: 'RANDOM' })],
])('%s accepts %j', (name, given) => expect(problemOf(name, given)).toBeUndefined());

const errors = (...problems: readonly string[]): string =>
  `${problems.length} error${problems.length === 1 ? '' : 's'} occurred:${problems.map((one) => `\n\t* ${one}`).join('')}\n\n`;

test.each([
  ['builtin/lua', {}, errors('missing Script value', 'unexpected Listener ""')],
  [
    'builtin/lua',
    { ...lua, Script: 1 },
    "error decoding extension arguments: decoding failed due to the following error(s):\n\n'Script' expected type 'string', got unconvertible type 'float64'",
  ],
  ['builtin/aws/lambda', {}, errors('ARN is required')],
  ['builtin/ext-authz', {}, errors('exactly one of GrpcService or HttpService must be set')],
  [
    'builtin/ext-authz',
    { Config: { GrpcService: {}, StatusOnError: 1 } },
    errors(
      `failed to validate Config.GrpcService: ${errors('GrpcService.Target must be set')}`,
      'failed to validate Config.StatusOnError:status code 1 is not supported by Envoy, please refer to the Envoy documentation for supported status codes',
    ),
  ],
  ['builtin/otel-access-logging', {}, errors('missing GrpcService')],
  [
    'builtin/otel-access-logging',
    { Config: { GrpcService: { Target: { URI: 'example.com:1', Timeout: 'soon' } } } },
    errors(
      `failed to validate Config.GrpcService: ${errors(
        'invalid host for Target.URI "example.com:1": expected "localhost", "127.0.0.1", or "::1"',
        'failed to parse Target.Timeout "soon" as a duration: time: invalid duration "soon"',
      )}`,
    ),
  ],
  [
    'builtin/wasm',
    code({ Local: { Filename: 'a' }, Remote: { HttpURI: { URI: 'b' } } }),
    errors('VmConfig.Code must provide exactly one of Local or Remote data source'),
  ],
  ['builtin/property-override', {}, 'at least one patch is required'],
  [
    'builtin/property-override',
    patch({}, { ResourceType: 'socket' }),
    errors(
      `invalid Patches[0]: invalid ResourceType '"socket"'; supported values: cluster, cluster-load-assignment, listener, route`,
    ),
  ],
  [
    'builtin/property-override',
    patch({ Path: '/name/x' }),
    errors(
      "invalid Patches[0]: path contains member of non-message field 'name' (type 'string'); this type does not support child fields",
    ),
  ],
  [
    'builtin/property-override',
    patch({ Path: '/upstream_connection_options/tcp_keepalive/probes' }),
    errors(
      "invalid Patches[0]: no match for field 'probes'!\navailable envoy.config.core.v3.TcpKeepalive fields:\nkeepalive_probes\nkeepalive_time\nkeepalive_interval\n",
    ),
  ],
  [
    'builtin/property-override',
    patch({ Path: '/lb_policy', Value: 1 }),
    errors("invalid Patches[0]: patch value type float64 could not be applied to target field type 'enum'"),
  ],
  [
    'builtin/property-override',
    patch({ Path: '/connect_timeout', Value: 'x' }),
    errors("invalid Patches[0]: unsupported target field type 'google.protobuf.Duration'"),
  ],
])('%s refuses %j', (name, given, problem) => {
  expect(problemOf(name, given)).toBe(`invalid EnvoyExtensions[0][${name}]: ${problem}`);
});

test.each([
  ['>= 1.16.0, < 2', undefined],
  ['~> 1.2.3-beta1+x', undefined],
  ['1.2 or so', 'invalid EnvoyExtensions[0].ConsulVersion: Malformed constraint: 1.2 or so'],
])('a constraint on the version: %s', (ConsulVersion, problem) => {
  expect(problemOf('builtin/lua', lua, { ConsulVersion })).toBe(problem);
});
