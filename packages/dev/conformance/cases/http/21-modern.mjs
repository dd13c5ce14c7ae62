// What came to agents, services and checks after 1.8: profile dev.
import { scenario } from '../../lib/scenario.mjs';

const F = (e) => encodeURIComponent(e);
const reg = 'PUT /v1/agent/service/register';
const chk = 'PUT /v1/agent/check/register';
const cat = 'PUT /v1/catalog/register';
const gone = (id) => `PUT /v1/agent/service/deregister/${id}`;
const catGone = 'PUT /v1/catalog/deregister';

export const fields = scenario('service-fields', 'dev', (t, f) => {
  t('locality', reg, { body: { Name: 'sf-loc', Port: 1, Locality: { Region: 'eu-1', Zone: 'eu-1a' } } });
  t('locality read', 'GET /v1/agent/service/sf-loc');
  t('locality in the catalog', 'GET /v1/catalog/service/sf-loc', {
    until: (r) => r.json && r.json.length === 1,
    ignore: ['$[].**.ModifyIndex', '$[].ModifyIndex'],
  });
  t('locality in the health answer', 'GET /v1/health/service/sf-loc', {
    until: (r) => r.json && r.json.length === 1,
    ignore: ['$[].**.ModifyIndex'],
  });
  t('zone without region', reg, { body: { Name: 'sf-loc2', Port: 1, Locality: { Zone: 'eu-1a' } } });
  t('socket path', reg, { body: { Name: 'sf-sock', SocketPath: '/var/run/app.sock' } });
  t('socket path read', 'GET /v1/agent/service/sf-sock');
  t('socket path with a port', reg, { body: { Name: 'sf-sock2', Port: 80, SocketPath: '/var/run/app.sock' } });
  t('socket path in snake case', reg, { body: { name: 'sf-sock3', socket_path: '/x.sock' } });
  t('several ports', reg, {
    body: {
      ID: 'sf-mp1',
      Name: 'sf-mp',
      Address: '10.5.1.1',
      Ports: [
        { Name: 'http', Port: 8080, Default: true },
        { Name: 'metrics', Port: 9090 },
      ],
    },
  });
  t('several ports read', 'GET /v1/agent/service/sf-mp1');
  t('several ports in the list', `GET /v1/agent/services?filter=${F('Service == "sf-mp"')}`);
  t('several ports in the catalog', 'GET /v1/catalog/service/sf-mp', {
    until: (r) => r.json && r.json.length === 1,
    ignore: ['$[].ModifyIndex'],
  });
  t('several ports in the health answer', 'GET /v1/health/service/sf-mp', {
    until: (r) => r.json && r.json.length === 1,
    ignore: ['$[].**.ModifyIndex'],
  });
  t('ports and port', reg, {
    body: { Name: 'sf-mp2', Port: 80, Ports: [{ Name: 'http', Port: 8080, Default: true }] },
  });
  t('ports without a default', reg, {
    body: {
      Name: 'sf-mp3',
      Ports: [
        { Name: 'a', Port: 1 },
        { Name: 'b', Port: 2 },
      ],
    },
  });
  t('ports without a default read', 'GET /v1/agent/service/sf-mp3');
  t('ports with two defaults', reg, {
    body: {
      Name: 'sf-mp4',
      Ports: [
        { Name: 'a', Port: 1, Default: true },
        { Name: 'b', Port: 2, Default: true },
      ],
    },
  });
  t('ports with the same name', reg, {
    body: {
      Name: 'sf-mp4',
      Ports: [
        { Name: 'a', Port: 1 },
        { Name: 'a', Port: 2 },
      ],
    },
  });
  t('port without a name', reg, { body: { Name: 'sf-mp4', Ports: [{ Port: 1, Default: true }] } });
  t('port of zero', reg, { body: { Name: 'sf-mp4', Ports: [{ Name: 'a', Port: 0, Default: true }] } });
  t('ports with a sidecar', reg, {
    body: { Name: 'sf-mp5', Ports: [{ Name: 'a', Port: 1, Default: true }], Connect: { SidecarService: {} } },
  });
  t('tagged addresses of both families', reg, {
    body: {
      Name: 'sf-ta',
      Port: 80,
      Address: '10.5.1.2',
      TaggedAddresses: {
        lan_ipv4: { Address: '10.5.1.2', Port: 80 },
        lan_ipv6: { Address: '2001:db8::2', Port: 80 },
        wan: { Address: '198.18.0.2', Port: 8080 },
        custom: { Address: 'x.example', Port: 1 },
      },
    },
  });
  t('tagged addresses read', 'GET /v1/agent/service/sf-ta');
  t('weights', reg, { body: { Name: 'sf-w', Port: 1, Weights: { Passing: 10 } } });
  t('weights read', 'GET /v1/agent/service/sf-w');
  t('transparent proxy', reg, {
    body: {
      Kind: 'connect-proxy',
      ID: 'sf-tp',
      Name: 'sf-tp',
      Port: 20000,
      Proxy: {
        DestinationServiceName: 'sf-w',
        Mode: 'transparent',
        TransparentProxy: { OutboundListenerPort: 15001, DialedDirectly: true },
      },
    },
  });
  t('transparent proxy read', 'GET /v1/agent/service/sf-tp');
  t('transparent proxy with an upstream', reg, {
    body: {
      Kind: 'connect-proxy',
      ID: 'sf-tp2',
      Name: 'sf-tp2',
      Port: 20001,
      Proxy: {
        DestinationServiceName: 'sf-w',
        Mode: 'transparent',
        Upstreams: [{ DestinationName: 'a', LocalBindPort: 1 }],
      },
    },
  });
  t('proxy of unknown mode', reg, {
    body: {
      Kind: 'connect-proxy',
      ID: 'sf-px',
      Name: 'sf-px',
      Port: 20002,
      Proxy: { DestinationServiceName: 'sf-w', Mode: 'sideways' },
    },
  });
  t('upstream by peer', reg, {
    body: {
      Kind: 'connect-proxy',
      ID: 'sf-peer',
      Name: 'sf-peer',
      Port: 20003,
      Proxy: {
        DestinationServiceName: 'sf-w',
        Upstreams: [
          { DestinationName: 'a', DestinationPeer: 'east', LocalBindPort: 9191 },
          { DestinationName: 'b', LocalBindSocketPath: '/tmp/b.sock', LocalBindSocketMode: '0600' },
        ],
      },
    },
  });
  t('upstream by peer read', 'GET /v1/agent/service/sf-peer');
  t('upstream with port and socket', reg, {
    body: {
      Kind: 'connect-proxy',
      Name: 'sf-px',
      Port: 20004,
      Proxy: {
        DestinationServiceName: 'sf-w',
        Upstreams: [{ DestinationName: 'a', LocalBindPort: 1, LocalBindSocketPath: '/x' }],
      },
    },
  });
  t('two upstreams on one port', reg, {
    body: {
      Kind: 'connect-proxy',
      Name: 'sf-px',
      Port: 20005,
      Proxy: {
        DestinationServiceName: 'sf-w',
        Upstreams: [
          { DestinationName: 'a', LocalBindPort: 1 },
          { DestinationName: 'b', LocalBindPort: 1 },
        ],
      },
    },
  });
  t('exposed paths, extensions and access logs', reg, {
    body: {
      Kind: 'connect-proxy',
      ID: 'sf-ex',
      Name: 'sf-ex',
      Port: 20006,
      Proxy: {
        DestinationServiceName: 'sf-w',
        LocalServiceSocketPath: '/app.sock',
        Expose: { Paths: [{ Path: '/health', LocalPathPort: 8080, ListenerPort: 21500 }] },
        AccessLogs: { Enabled: true, JSONFormat: '{"a":"b"}' },
        EnvoyExtensions: [
          {
            Name: 'builtin/lua',
            Required: true,
            Arguments: { ProxyType: 'connect-proxy', Listener: 'inbound', Script: 'function envoy_on_request(h) end' },
          },
        ],
      },
    },
  });
  t('exposed paths, extensions and access logs read', 'GET /v1/agent/service/sf-ex', {
    ignore: ['$.Proxy.Expose.Paths[].ListenerPort'],
  });
  t('mutual tls mode is no field here', reg, {
    body: {
      Kind: 'connect-proxy',
      Name: 'sf-px',
      Port: 20010,
      Proxy: { DestinationServiceName: 'sf-w', MutualTLSMode: 'strict' },
    },
  });
  t('unknown extension', reg, {
    body: {
      Kind: 'connect-proxy',
      Name: 'sf-px',
      Port: 20007,
      Proxy: { DestinationServiceName: 'sf-w', EnvoyExtensions: [{ Name: 'builtin/none' }] },
    },
  });
  t('exposed path without slash', reg, {
    body: {
      Kind: 'connect-proxy',
      Name: 'sf-px',
      Port: 20008,
      Proxy: {
        DestinationServiceName: 'sf-w',
        Expose: { Paths: [{ Path: 'health', LocalPathPort: 1, ListenerPort: 2 }] },
      },
    },
  });
  t('snake case proxy', reg, {
    body: {
      kind: 'connect-proxy',
      id: 'sf-sn',
      name: 'sf-sn',
      port: 20009,
      proxy: {
        destination_service_name: 'sf-w',
        local_service_port: 3,
        upstreams: [{ destination_name: 'z', local_bind_port: 4, destination_peer: 'p' }],
      },
    },
  });
  t('snake case proxy read', 'GET /v1/agent/service/sf-sn');
  t('api gateway', reg, { body: { Kind: 'api-gateway', ID: 'sf-ag', Name: 'sf-ag', Port: 8443 } });
  t('api gateway read', 'GET /v1/agent/service/sf-ag');
  t('name too long for dns', reg, { body: { Name: `sf-${'x'.repeat(70)}` } });
  t('partition', reg, { body: { Name: 'sf-px', Partition: 'team' } });
  t('default partition', reg, { body: { Name: 'sf-part', Partition: 'default', Namespace: 'default' } });
  t('namespace', reg, { body: { Name: 'sf-px', Namespace: 'team' } });
  t(
    'service by kind',
    `GET /v1/agent/services?filter=${F('Kind == "connect-proxy" and Proxy.DestinationServiceName == "sf-w"')}`,
    { extract: (r) => Object.keys(r.json).sort(), compare: 'none' },
  );
  for (const n of [
    'sf-loc',
    'sf-loc2',
    'sf-sock',
    'sf-sock2',
    'sf-sock3',
    'sf-mp1',
    'sf-mp2',
    'sf-mp3',
    'sf-mp4',
    'sf-mp5',
    'sf-ta',
    'sf-tp',
    'sf-tp2',
    'sf-px',
    'sf-peer',
    'sf-ex',
    'sf-sn',
    'sf-ag',
    'sf-part',
    'sf-w',
    `sf-${'x'.repeat(70)}`,
  ])
    f(`clean ${n}`, gone(n), { ignore: ['$'] });
});

export const kinds = scenario('check-kinds', 'dev', (t, f) => {
  const one = (id) => `GET /v1/agent/checks?filter=${F(`CheckID == "${id}"`)}`;
  f('service', reg, { body: { Name: 'ck', Port: 1 } });
  t('os service', chk, {
    body: { ID: 'ck-os', Name: 'os', OSService: 'no-such.service', Interval: '500ms' },
    compare: 'none',
  });
  t('os service without interval', chk, { body: { ID: 'ck-os2', Name: 'os', OSService: 'x' } });
  t('udp', chk, { body: { ID: 'ck-udp', Name: 'udp', UDP: '127.0.0.1:9', Interval: '500ms', Timeout: '300ms' } });
  t('udp read', one('ck-udp'), { ignore: ['$.ck-udp.Output', '$.ck-udp.Status'] });
  t('udp without interval', chk, { body: { ID: 'ck-udp2', Name: 'udp', UDP: '127.0.0.1:9' } });
  t('h2 ping', chk, {
    body: { ID: 'ck-h2', Name: 'h2', H2PING: '{{STUB}}', H2PingUseTLS: false, Interval: '500ms', Timeout: '300ms' },
  });
  t('h2 ping of a server without http 2 is critical', one('ck-h2'), {
    until: (r) => r.json['ck-h2'].Output !== '',
    ignore: ['$.ck-h2.Output'],
  });
  t('h2 ping without interval', chk, { body: { ID: 'ck-h22', Name: 'h2', H2PING: '{{STUB}}' } });
  t('grpc', chk, {
    body: { ID: 'ck-grpc', Name: 'grpc', GRPC: '127.0.0.1:1/svc', Interval: '500ms', Timeout: '300ms' },
  });
  t('grpc refused', one('ck-grpc'), { until: (r) => r.json['ck-grpc'].Output !== '', ignore: ['$.ck-grpc.Output'] });
  t('grpc of the own agent', chk, {
    body: {
      ID: 'ck-grpc2',
      Name: 'grpc',
      GRPC: '127.0.0.1:1',
      GRPCUseTLS: true,
      TLSSkipVerify: true,
      TLSServerName: 'x',
      Interval: '1s',
    },
  });
  t('tcp with tls', chk, {
    body: {
      ID: 'ck-tls',
      Name: 'tcp tls',
      TCP: '{{STUB}}',
      TCPUseTLS: true,
      TLSSkipVerify: true,
      Interval: '500ms',
      Timeout: '400ms',
    },
  });
  t('tcp with tls against plain http', one('ck-tls'), {
    until: (r) => r.json['ck-tls'].Output !== '',
    ignore: ['$.ck-tls.Output'],
  });
  t('http without redirects', chk, {
    body: {
      ID: 'ck-red',
      Name: 'redirect',
      HTTP: 'http://{{STUB}}/redirect',
      DisableRedirects: true,
      Interval: '500ms',
    },
  });
  t('http without redirects read', one('ck-red'), { until: (r) => r.json['ck-red'].Output !== '' });
  t('http with redirects', chk, {
    body: { ID: 'ck-red2', Name: 'redirect', HTTP: 'http://{{STUB}}/redirect', Interval: '500ms' },
  });
  t('http with redirects read', one('ck-red2'), { until: (r) => r.json['ck-red2'].Status === 'passing' });
  t('interval and timeout are shown', chk, {
    body: {
      ID: 'ck-int',
      Name: 'int',
      ServiceID: 'ck',
      HTTP: 'http://{{STUB}}/ok',
      Interval: '90s',
      Timeout: '1500ms',
      Status: 'passing',
    },
  });
  t('interval and timeout read', one('ck-int'), { ignore: ['$.ck-int.Output'] });
  t('interval and timeout in the catalog', 'GET /v1/health/checks/ck', {
    until: (r) => r.json && r.json.length > 0,
    ignore: ['$[].ModifyIndex', '$[].Output'],
  });
  t('failures before critical', chk, {
    body: {
      ID: 'ck-fbc',
      Name: 'fbc',
      HTTP: 'http://{{STUB}}/fail',
      Interval: '400ms',
      Status: 'passing',
      FailuresBeforeWarning: 1,
      FailuresBeforeCritical: 3,
    },
  });
  t('failures before critical warns first', one('ck-fbc'), { until: (r) => r.json['ck-fbc'].Status === 'warning' });
  t('failures before critical then fails', one('ck-fbc'), { until: (r) => r.json['ck-fbc'].Status === 'critical' });
  t('more failures to warn than to fail', chk, {
    body: {
      ID: 'ck-bad',
      Name: 'bad',
      HTTP: 'http://{{STUB}}/ok',
      Interval: '1s',
      FailuresBeforeWarning: 5,
      FailuresBeforeCritical: 3,
    },
  });
  t('success before passing of a ttl', chk, {
    body: { ID: 'ck-ttl', Name: 'ttl', TTL: '60m', SuccessBeforePassing: 2 },
  });
  t('output size', chk, { body: { ID: 'ck-out', Name: 'out', TTL: '60m', OutputMaxSize: 10 } });
  f('long output', 'PUT /v1/agent/check/pass/ck-out?note=0123456789abcdef');
  t('output was cut to its size', one('ck-out'));
  t('negative output size', chk, { body: { ID: 'ck-bad', Name: 'bad', TTL: '60m', OutputMaxSize: -1 } });
  t('alias with ttl', chk, { body: { ID: 'ck-bad', Name: 'bad', AliasService: 'ck', TTL: '60m' } });
  t('snake case options', chk, {
    body: {
      id: 'ck-sn',
      name: 'sn',
      tcp: '{{STUB}}',
      tcp_use_tls: false,
      interval: '60s',
      tls_skip_verify: true,
      success_before_passing: 1,
      failures_before_critical: 2,
    },
  });
  t('checks at registration of a service', reg, {
    body: {
      Name: 'ck2',
      Port: 1,
      Checks: [
        { UDP: '127.0.0.1:9', Interval: '60s' },
        { Name: 'two', H2PING: '{{STUB}}', Interval: '60s', H2PingUseTLS: false },
      ],
    },
  });
  t('their names and types', `GET /v1/agent/checks?filter=${F('ServiceID == "ck2"')}`, {
    ignore: ['$.*.Output', '$.*.Status'],
  });
  for (const n of [
    'ck-os',
    'ck-os2',
    'ck-udp',
    'ck-udp2',
    'ck-h2',
    'ck-h22',
    'ck-grpc',
    'ck-grpc2',
    'ck-tls',
    'ck-red',
    'ck-red2',
    'ck-int',
    'ck-fbc',
    'ck-bad',
    'ck-ttl',
    'ck-out',
    'ck-sn',
  ])
    f(`clean ${n}`, `PUT /v1/agent/check/deregister/${n}`, { ignore: ['$'] });
  for (const n of ['ck', 'ck2']) f(`clean service ${n}`, gone(n));
});

export const central = scenario('central-config', 'dev', (t, f) => {
  f('defaults', 'PUT /v1/config', {
    body: {
      Kind: 'proxy-defaults',
      Name: 'global',
      Config: { protocol: 'http', envoy_x: 1 },
      MeshGateway: { Mode: 'local' },
      AccessLogs: { Enabled: true },
    },
  });
  f('service defaults', 'PUT /v1/config', {
    body: {
      Kind: 'service-defaults',
      Name: 'cc',
      Protocol: 'http',
      Mode: 'transparent',
      MaxInboundConnections: 7,
      UpstreamConfig: {
        Defaults: { ConnectTimeoutMs: 500 },
        Overrides: [{ Name: 'db', Protocol: 'grpc', Limits: { MaxConnections: 3 } }],
      },
    },
  });
  f('node', cat, { body: { Node: 'ccn', Address: '10.9.0.1', Service: { ID: 'cc1', Service: 'cc', Port: 80 } } });
  f('proxy', cat, {
    body: {
      Node: 'ccn',
      Address: '10.9.0.1',
      Service: {
        Kind: 'connect-proxy',
        ID: 'ccp',
        Service: 'cc-proxy',
        Port: 20000,
        Proxy: {
          DestinationServiceName: 'cc',
          Config: { own: true },
          Upstreams: [{ DestinationName: 'db', LocalBindPort: 9191 }],
        },
      },
    },
  });
  for (const m of ['', '?merge-central-config', '?merge-central-config=false']) {
    t(`health connect${m}`, `GET /v1/health/connect/cc${m}`);
    t(`health service of the proxy${m}`, `GET /v1/health/service/cc-proxy${m}`);
    t(`catalog connect${m}`, `GET /v1/catalog/connect/cc${m}`);
    t(`catalog service of the proxy${m}`, `GET /v1/catalog/service/cc-proxy${m}`);
    t(`node services as a list${m}`, `GET /v1/catalog/node-services/ccn${m}`);
  }
  t('plain service with merge', 'GET /v1/health/service/cc?merge-central-config');
  t('bad merge value', 'GET /v1/health/service/cc?merge-central-config=maybe');
  f('local service', reg, {
    body: {
      Name: 'cc',
      ID: 'cc-local',
      Port: 81,
      Connect: {
        SidecarService: { Port: 20100, Proxy: { Upstreams: [{ DestinationName: 'db', LocalBindPort: 9192 }] } },
      },
    },
  });
  t('the agent shows merged configuration', 'GET /v1/agent/service/cc-local-sidecar-proxy', {
    until: (r) => r.json && r.json.Proxy.Config && r.json.Proxy.Config.envoy_x === 1,
    untilMs: 4000,
  });
  f('clean sidecar', gone('cc-local'));
  f('clean node', catGone, { body: { Node: 'ccn' } });
  f('clean service defaults', 'DELETE /v1/config/service-defaults/cc');
  f('clean proxy defaults', 'DELETE /v1/config/proxy-defaults/global');
});

export default [fields, kinds, central];
