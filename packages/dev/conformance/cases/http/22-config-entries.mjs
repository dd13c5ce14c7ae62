// Configuration entries of every community kind: profile dev.
import { selfSigned } from '../../lib/cert.mjs';
import { scenario } from '../../lib/scenario.mjs';

const put = 'PUT /v1/config';
const get = (p) => `GET /v1/config/${p}`;
const del = (p) => `DELETE /v1/config/${p}`;
const F = (e) => encodeURIComponent(e);
const entry = (Kind, Name, more = {}) => ({ body: { Kind, Name, ...more } });
const tls = selfSigned('a.example.com');
const other = selfSigned('b.example.com');

export const defaults = scenario('config-defaults', 'dev', (t, f) => {
  const sd = (Name, more) => entry('service-defaults', Name, more);
  t(
    'everything',
    put,
    sd('cd1', {
      Protocol: 'http',
      Mode: 'transparent',
      TransparentProxy: { OutboundListenerPort: 15001, DialedDirectly: true },
      MeshGateway: { Mode: 'local' },
      MaxInboundConnections: 10,
      LocalConnectTimeoutMs: 100,
      LocalRequestTimeoutMs: 200,
      BalanceInboundConnections: 'exact_balance',
      Meta: { a: 'b' },
      UpstreamConfig: {
        Defaults: {
          Protocol: 'http',
          ConnectTimeoutMs: 1000,
          Limits: { MaxConnections: 1, MaxPendingRequests: 2, MaxConcurrentRequests: 3 },
          PassiveHealthCheck: {
            Interval: '10s',
            MaxFailures: 4,
            EnforcingConsecutive5xx: 50,
            MaxEjectionPercent: 10,
            BaseEjectionTime: '30s',
          },
          BalanceOutboundConnections: 'exact_balance',
        },
        Overrides: [{ Name: 'db', Protocol: 'grpc', MeshGateway: { Mode: 'remote' } }],
      },
      EnvoyExtensions: [
        { Name: 'builtin/lua', Arguments: { ProxyType: 'connect-proxy', Listener: 'inbound', Script: 'x' } },
      ],
    }),
  );
  t('everything read', get('service-defaults/cd1'));
  t(
    'destination',
    put,
    sd('cd2', { Protocol: 'tcp', Destination: { Addresses: ['api.example.com', '10.0.0.1'], Port: 443 } }),
  );
  t('destination read', get('service-defaults/cd2'));
  t('destination without port', put, sd('cdx', { Destination: { Addresses: ['a.example'] } }));
  t('destination without addresses', put, sd('cdx', { Destination: { Port: 1 } }));
  t('destination with a wildcard', put, sd('cdx', { Destination: { Addresses: ['*.example'], Port: 1 } }));
  t('override without name', put, sd('cdx', { UpstreamConfig: { Overrides: [{ Protocol: 'http' }] } }));
  t('defaults with a name', put, sd('cdx', { UpstreamConfig: { Defaults: { Name: 'db' } } }));
  t('negative limit', put, sd('cdx', { MaxInboundConnections: -1 }));
  t('unknown protocol', put, sd('cdp', { Protocol: 'carrier-pigeon' }));
  t('unknown balance', put, sd('cdx', { BalanceInboundConnections: 'sometimes' }));
  t('unknown mode', put, sd('cdx', { Mode: 'sideways' }));
  t('unknown extension', put, sd('cdx', { EnvoyExtensions: [{ Name: 'builtin/none' }] }));
  t('extension without arguments', put, sd('cdx', { EnvoyExtensions: [{ Name: 'builtin/lua' }] }));
  t('permissive tls while the mesh forbids it', put, sd('cdx', { MutualTLSMode: 'permissive' }));
  t('rate limits', put, sd('cdx', { RateLimits: { InstanceLevel: { RequestsPerSecond: 10 } } }));
  t('snake case everything', put, {
    body: {
      kind: 'service-defaults',
      name: 'cd3',
      protocol: 'http',
      transparent_proxy: { outbound_listener_port: 3 },
      upstream_config: {
        defaults: { connect_timeout_ms: 3, passive_health_check: { max_failures: 2, interval: '5s' } },
      },
      max_inbound_connections: 3,
      local_connect_timeout_ms: 4,
    },
  });
  t('snake case everything read', get('service-defaults/cd3'));
  t('list by filter', get(`service-defaults?filter=${F('Name == "cd1"')}`));
  t('list by broken filter', get(`service-defaults?filter=${F('Name ==')}`));
  t('meta too long', put, sd('cdx', { Meta: { k: 'v'.repeat(513) } }));
  t(
    'proxy defaults',
    put,
    entry('proxy-defaults', 'global', {
      Config: { protocol: 'http', local_connect_timeout_ms: 1 },
      Mode: 'transparent',
      AccessLogs: { Enabled: true, Type: 'file', Path: '/tmp/a', TextFormat: 'x' },
      EnvoyExtensions: [
        { Name: 'builtin/lua', Arguments: { ProxyType: 'connect-proxy', Listener: 'outbound', Script: 'x' } },
      ],
      Expose: { Checks: true },
    }),
  );
  t('proxy defaults read', get('proxy-defaults/global'));
  t('proxy defaults list', get('proxy-defaults'));
  t(
    'access logs of type file without path',
    put,
    entry('proxy-defaults', 'global', { AccessLogs: { Enabled: true, Type: 'file' } }),
  );
  t(
    'access logs of two formats',
    put,
    entry('proxy-defaults', 'global', { AccessLogs: { Enabled: true, JSONFormat: '{}', TextFormat: 'x' } }),
  );
  t(
    'access logs of broken json',
    put,
    entry('proxy-defaults', 'global', { AccessLogs: { Enabled: true, JSONFormat: '{' } }),
  );
  t('failover policy', put, entry('proxy-defaults', 'global', { FailoverPolicy: { Mode: 'order-by-locality' } }));
  t('prioritize by locality', put, entry('proxy-defaults', 'global', { PrioritizeByLocality: { Mode: 'failover' } }));
  t('delete with a wrong index', del('service-defaults/cd1?cas=1'));
  f('index', get('service-defaults/cd1'), { capture: { CDI: 'ModifyIndex' } });
  t('delete with the right index', del('service-defaults/cd1?cas={{CDI}}'));
  t('delete with a bad index', del('service-defaults/cd1?cas=x'));
  for (const n of ['cd1', 'cd2', 'cd3', 'cdp', 'cdx']) f(`clean ${n}`, del(`service-defaults/${n}`));
  f('clean proxy defaults', del('proxy-defaults/global'));
});

export const gateways = scenario('config-gateways', 'dev', (t, f) => {
  // a route is first refused by a gateway that has not seen it
  const settled = (r) =>
    r.json.Status.Conditions.length > 1 &&
    r.json.Status.Conditions.every((c) => c.Status === 'True' || c.Type !== 'Bound');
  // conditions carry the time of their last change and come in no fixed order
  const noTime = {
    ignore: ['$.**.LastTransitionTime', '$[].**.LastTransitionTime', '$.ModifyIndex', '$[].ModifyIndex'],
    unordered: ['$.Status.Conditions', '$[].Status.Conditions'],
  };
  for (const n of ['gwh', 'gwh2']) f(`defaults ${n}`, put, entry('service-defaults', n, { Protocol: 'http' }));
  t('inline certificate', put, entry('inline-certificate', 'gcert', { Certificate: tls.cert, PrivateKey: tls.key }));
  t('inline certificate read', get('inline-certificate/gcert'));
  t('inline certificate of nonsense', put, entry('inline-certificate', 'gbad', { Certificate: 'x', PrivateKey: 'y' }));
  t(
    'inline certificate with the key of another',
    put,
    entry('inline-certificate', 'gbad', { Certificate: tls.cert, PrivateKey: other.key }),
  );
  t('inline certificate without certificate', put, entry('inline-certificate', 'gbad', { PrivateKey: tls.key }));
  t(
    'file certificate',
    put,
    entry('file-system-certificate', 'gfile', { Certificate: '/tls/cert.pem', PrivateKey: '/tls/key.pem' }),
  );
  t('file certificate read', get('file-system-certificate/gfile'));
  t('file certificate without key', put, entry('file-system-certificate', 'gbad', { Certificate: '/tls/cert.pem' }));
  const listeners = [
    { Name: 'http', Port: 8080, Protocol: 'http', Hostname: '*.example.com' },
    { Name: 'tcp', Port: 9090, Protocol: 'tcp' },
    {
      Name: 'tls',
      Port: 8443,
      Protocol: 'http',
      TLS: { Certificates: [{ Kind: 'inline-certificate', Name: 'gcert' }], MinVersion: 'TLSv1_2' },
    },
  ];
  t('api gateway', put, entry('api-gateway', 'gapi', { Listeners: listeners }));
  t('api gateway read', get('api-gateway/gapi'), { until: settled, untilMs: 5000, ...noTime });
  t('bound gateway was made', get('bound-api-gateway/gapi'), { until: (r) => r.status === 200, ...noTime });
  t('bound gateway by hand', put, entry('bound-api-gateway', 'ghand', { Listeners: [] }));
  t('api gateway without listeners', put, entry('api-gateway', 'gbad', {}));
  t(
    'api gateway with a repeated listener',
    put,
    entry('api-gateway', 'gbad', {
      Listeners: [
        { Name: 'a', Port: 1, Protocol: 'tcp' },
        { Name: 'a', Port: 2, Protocol: 'tcp' },
      ],
    }),
  );
  t(
    'api gateway with an unknown protocol',
    put,
    entry('api-gateway', 'gbad', { Listeners: [{ Name: 'a', Port: 1, Protocol: 'smtp' }] }),
  );
  t(
    'api gateway with a port out of range',
    put,
    entry('api-gateway', 'gbad', { Listeners: [{ Name: 'a', Port: 70000, Protocol: 'tcp' }] }),
  );
  t(
    'http route',
    put,
    entry('http-route', 'ghr', {
      Parents: [{ Kind: 'api-gateway', Name: 'gapi', SectionName: 'http' }],
      Hostnames: ['a.example.com'],
      Rules: [
        {
          Matches: [
            {
              Path: { Match: 'prefix', Value: '/x' },
              Headers: [{ Match: 'exact', Name: 'h', Value: 'v' }],
              Method: 'GET',
              Query: [{ Match: 'present', Name: 'q' }],
            },
          ],
          Filters: {
            Headers: [{ Set: { a: 'b' } }],
            URLRewrite: { Path: '/y' },
            RetryFilter: { NumRetries: 2, RetryOn: ['reset'] },
            TimeoutFilter: { RequestTimeout: '5s' },
          },
          Services: [{ Name: 'gwh', Weight: 3 }, { Name: 'gwh2' }],
        },
      ],
    }),
  );
  t('http route read', get('http-route/ghr'), { until: settled, untilMs: 5000, ...noTime });
  t(
    'http route without slash',
    put,
    entry('http-route', 'gbad', {
      Parents: [{ Name: 'gapi' }],
      Rules: [{ Matches: [{ Path: { Match: 'prefix', Value: 'x' } }], Services: [{ Name: 'gwh' }] }],
    }),
  );
  t(
    'http route with an unknown match',
    put,
    entry('http-route', 'gbad', {
      Parents: [{ Name: 'gapi' }],
      Rules: [{ Matches: [{ Path: { Match: 'smell', Value: '/x' } }], Services: [{ Name: 'gwh' }] }],
    }),
  );
  t(
    'http route with a wrong parent',
    put,
    entry('http-route', 'gbad', { Parents: [{ Kind: 'mesh', Name: 'mesh' }], Rules: [] }),
  );
  t(
    'tcp route',
    put,
    entry('tcp-route', 'gtr', {
      Parents: [{ Kind: 'api-gateway', Name: 'gapi', SectionName: 'tcp' }],
      Services: [{ Name: 'gwt' }],
    }),
  );
  t('tcp route read', get('tcp-route/gtr'), { until: settled, untilMs: 5000, ...noTime });
  t(
    'tcp route to two services',
    put,
    entry('tcp-route', 'gbad', { Parents: [{ Name: 'gapi' }], Services: [{ Name: 'a' }, { Name: 'b' }] }),
  );
  t('api gateway lists its state', get('api-gateway'), {
    until: (r) => r.json[0].Status.Conditions && r.json[0].Status.Conditions.length > 0,
    untilMs: 5000,
    ...noTime,
  });
  t('services of the api gateway', 'GET /v1/catalog/gateway-services/gapi', { unordered: ['$'] });
  t(
    'ingress gateway with tls and headers',
    put,
    entry('ingress-gateway', 'gig', {
      TLS: { Enabled: true, TLSMinVersion: 'TLSv1_2' },
      Defaults: { MaxConnections: 5 },
      Listeners: [
        {
          Port: 8080,
          Protocol: 'http',
          TLS: { Enabled: true },
          Services: [{ Name: 'gwh', Hosts: ['x.example'], RequestHeaders: { Add: { a: 'b' } }, MaxConnections: 7 }],
        },
      ],
    }),
  );
  t('ingress gateway with tls and headers read', get('ingress-gateway/gig'));
  t(
    'ingress gateway with a wildcard and hosts',
    put,
    entry('ingress-gateway', 'gig2', {
      Listeners: [{ Port: 1, Protocol: 'http', Services: [{ Name: '*', Hosts: ['x'] }] }],
    }),
  );
  t(
    'ingress gateway with a wildcard on tcp',
    put,
    entry('ingress-gateway', 'gig2', { Listeners: [{ Port: 1, Protocol: 'tcp', Services: [{ Name: '*' }] }] }),
  );
  t('ingress services', 'GET /v1/catalog/gateway-services/gig', { unordered: ['$'] });
  t(
    'terminating gateway',
    put,
    entry('terminating-gateway', 'gtg', {
      Services: [{ Name: 'gwt', DisableAutoHostRewrite: true, SNI: 'a.example', CAFile: '/ca' }],
    }),
  );
  t('terminating gateway read', get('terminating-gateway/gtg'));
  t('terminating services', 'GET /v1/catalog/gateway-services/gtg');
  t('delete a certificate in use', del('inline-certificate/gcert'));
  for (const p of [
    'http-route/ghr',
    'tcp-route/gtr',
    'api-gateway/gapi',
    'bound-api-gateway/gapi',
    'ingress-gateway/gig',
    'ingress-gateway/gig2',
    'terminating-gateway/gtg',
    'inline-certificate/gcert',
    'file-system-certificate/gfile',
    'service-defaults/gwh',
    'service-defaults/gwh2',
  ])
    f(`clean ${p}`, del(p));
});

export default [defaults, gateways];
