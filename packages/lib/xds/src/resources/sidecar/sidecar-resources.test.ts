import { TestMesh } from '@tribune/mesh/testing';
import { testResources } from '../testing/test-resources';

const TARGET = `api.default.dc1.internal.${TestMesh.trustDomain}`;

const web = { Upstreams: [{ DestinationName: 'api', LocalBindPort: 9191 }] };

test('an upstream is a listener on the loopback address, and a cluster of instances that must prove their name', () => {
  const { secrets, clusters, endpoints, listeners } = testResources(
    new TestMesh().sidecar('web', web).sidecar('api'),
    'web-sidecar-proxy',
  );
  expect([...clusters.keys()]).toEqual(['local_app', TARGET]);
  expect(secrets.get(`roots~${TestMesh.trustDomain}`)).toMatchObject({
    validationContext: { trustedCa: { inlineString: '<roots>\n' } },
  });
  expect([...endpoints.keys()]).toEqual([TARGET]);
  expect([...listeners.keys()]).toEqual(['public_listener:0.0.0.0:21000', 'api:127.0.0.1:9191']);
  expect(clusters.get(TARGET)).toMatchObject({
    type: 'EDS',
    connectTimeout: '5s',
    transportSocket: {
      typedConfig: {
        sni: TARGET,
        commonTlsContext: {
          combinedValidationContext: {
            defaultValidationContext: {
              matchTypedSubjectAltNames: [
                { sanType: 'URI', matcher: { exact: `spiffe://${TestMesh.trustDomain}/ns/default/dc/dc1/svc/api` } },
              ],
            },
            validationContextSdsSecretConfig: { name: `roots~${TestMesh.trustDomain}` },
          },
        },
      },
    },
  });
});

test('a caller is refused before its bytes reach the service', () => {
  const deny = { Kind: 'service-intentions', Name: 'web', Sources: [{ Name: 'api', Action: 'deny' }] };
  const { listeners } = testResources(new TestMesh().sidecar('web').entry(deny), 'web-sidecar-proxy');
  const regex = `^spiffe://${TestMesh.trustDomain.replace('.', '\\.')}/ns/default/dc/[^/;,]+/svc/api$`;
  expect(listeners.get('public_listener:0.0.0.0:21000')).toMatchObject({
    filterChains: [
      {
        filters: [
          {
            name: 'envoy.filters.network.rbac',
            typedConfig: {
              rules: {
                action: 'DENY',
                policies: {
                  'consul-intentions-layer4': {
                    principals: [{ authenticated: { principalName: { safeRegex: { regex } } } }],
                  },
                },
              },
            },
          },
          { name: 'envoy.filters.network.tcp_proxy', typedConfig: { cluster: 'local_app' } },
        ],
      },
    ],
  });
});

test('requests have limits for single paths and one for all others; in a dry run they are only counted', () => {
  const limited = (more: object) => {
    const InstanceLevel = {
      RequestsPerSecond: 10,
      Routes: [{ PathExact: '/a', RequestsPerSecond: 1, RequestsMaxBurst: 3 }],
    };
    const RateLimits = { InstanceLevel: { ...InstanceLevel, ...more } };
    const entry = { Kind: 'service-defaults', Name: 'web', Protocol: 'http', RateLimits };
    const { listeners } = testResources(new TestMesh().entry(entry).sidecar('web'), 'web-sidecar-proxy');
    const { filters } = (listeners.get('public_listener:0.0.0.0:21000') as any).filterChains[0];
    return filters.at(-1).typedConfig;
  };
  const manager = limited({});
  expect(manager.httpFilters.map(({ name }: any) => name)).toContain('envoy.filters.http.local_ratelimit');
  const limitOf = (route: any) => Object.values<any>(route.typedPerFilterConfig)[0];
  const { routes } = manager.routeConfig.virtualHosts[0];
  expect(routes.map(({ match }: any) => match)).toEqual([{ path: '/a' }, { prefix: '/' }]);
  expect(routes.map(limitOf)).toMatchObject([
    { tokenBucket: { maxTokens: 3, tokensPerFill: 1 }, filterEnforced: { defaultValue: { numerator: 100 } } },
    { tokenBucket: { maxTokens: 10, tokensPerFill: 10 } },
  ]);
  const dry = limited({ DryRun: true }).routeConfig.virtualHosts[0].routes;
  expect(limitOf(dry[1])).toMatchObject({
    filterEnabled: { defaultValue: { numerator: 100 } },
    filterEnforced: { defaultValue: { numerator: 0 } },
  });
});

test('a change of one instance makes new endpoints for its upstream, and nothing else', () => {
  const Upstreams = ['api', 'db'].map((DestinationName, place) => ({ DestinationName, LocalBindPort: 9191 + place }));
  const mesh = new TestMesh().sidecar('web', { Upstreams }).sidecar('api').sidecar('db');
  const before = testResources(mesh, 'web-sidecar-proxy');
  const after = testResources(mesh.sidecar('api', {}, 'critical'), 'web-sidecar-proxy');
  const isSame = (kind: keyof typeof before, name: string): boolean => before[kind].get(name) === after[kind].get(name);
  expect(after).not.toEqual(before);
  expect({ ...after, endpoints: before.endpoints }).toEqual(before);
  const others = [...after.listeners.keys()].filter((name) => !name.startsWith('api'));
  expect(others.every((name) => isSame('listeners', name))).toBe(true);
  expect(isSame('clusters', TARGET.replace('api', 'db'))).toBe(true);
});

test('on a machine with an IPv6 address, proxies listen on IPv6 and find their service there', () => {
  const upstream = { DestinationName: 'api', LocalBindPort: 9191 };
  const mesh = new TestMesh()
    .sidecar('api')
    .sidecar('web', { Mode: 'transparent', Upstreams: [upstream] })
    .register({ service: 'gateway', kind: 'mesh-gateway', port: 8443 }, [], { node: 'n1', address: 'fd00::1' });
  const { clusters, listeners } = testResources(mesh, 'web-sidecar-proxy');
  expect([...listeners.keys()].sort()).toEqual([
    'api:[::1]:9191',
    'outbound_listener:[::1]:15001',
    'public_listener:[::]:21000',
  ]);
  expect(JSON.stringify(clusters.get('local_app'))).toContain('"address":"::1"');
  // Their virtual addresses are IPv4 addresses.
  expect(listeners.get('outbound_listener:[::1]:15001')!.additionalAddresses).toMatchObject([
    { address: { socketAddress: { address: '127.0.0.1', portValue: 15001 } } },
  ]);
  expect([...testResources(mesh, 'gateway').listeners.keys()]).toEqual(['default:[::]:8443']);
});

describe('with PrioritizeByLocality', () => {
  const at = (zone, region = 'eu') => ({ locality: { region, zone } });
  const instance = (address, place, status = 'passing') => [
    { service: 'api', id: address, address, port: 21000, connectNative: true, ...place },
    [{ status }],
  ];
  const mesh = () =>
    new TestMesh()
      .sidecar('web', web)
      .register({ service: 'web-sidecar-proxy', kind: 'connect-proxy', port: 21000, proxy: proxyOf('web'), ...at('a') })
      .register(...instance('10.0.0.1', at('a')))
      .register(...instance('10.0.0.2', at('a'), 'critical'))
      .register(...instance('10.0.0.3', at('b')))
      .register(...instance('10.0.0.4', at('a', 'us')));
  const proxyOf = (service) => ({ DestinationServiceName: service, DestinationServiceID: service, ...web });
  const levels = (one) =>
    testResources(one, 'web-sidecar-proxy')
      .endpoints.get(TARGET)
      .endpoints.map(({ priority, lbEndpoints }) => [
        priority,
        ...lbEndpoints.map(({ endpoint }) => endpoint.address.socketAddress.address),
      ]);
  const all = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4'];

  test('the instances of the own zone come first, then those of the region', () => {
    const entry = { Kind: 'service-resolver', Name: 'api', PrioritizeByLocality: { Mode: 'failover' } };
    expect(levels(mesh().entry(entry))).toEqual([
      [0, '10.0.0.1', '10.0.0.2'],
      [1, '10.0.0.3'],
      [2, '10.0.0.4'],
    ]);
  });

  test('the entry of a service counts more than that of all proxies', () => {
    const proxies = { Kind: 'proxy-defaults', Name: 'global', PrioritizeByLocality: { Mode: 'failover' } };
    const own = { Kind: 'service-resolver', Name: 'api', PrioritizeByLocality: { Mode: 'none' } };
    expect(levels(mesh().entry(proxies))).toHaveLength(3);
    expect(levels(mesh().entry(proxies).entry(own))).toEqual([[undefined, ...all]]);
    expect(levels(mesh())).toEqual([[undefined, ...all]]);
  });
});

describe('a named port', () => {
  const intentions = (Name, Action) => ({ Kind: 'service-intentions', Name, Sources: [{ Name: 'web', Action }] });
  const mesh = new TestMesh()
    .sidecar('web', { Upstreams: [{ DestinationName: 'api', DestinationPort: 'Admin', LocalBindPort: 9191 }] })
    .sidecar('api', {
      LocalServicePorts: [
        { Name: 'main', Port: 8080, Default: true },
        { Name: 'Admin', Port: 9000 },
      ],
    })
    .sidecar('other')
    .entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' })
    .entry({ Kind: 'service-defaults', Name: 'api:admin', Protocol: 'tcp' })
    .entry(intentions('api', 'allow'))
    .entry(intentions('api:admin', 'deny'));

  test('is named in the handshake with the service', () => {
    const { clusters, endpoints } = testResources(mesh, 'web-sidecar-proxy');
    const name = `api:Admin.default.dc1.internal.${TestMesh.trustDomain}`;
    const { sni, commonTlsContext } = clusters.get(name).transportSocket.typedConfig;
    expect([sni, commonTlsContext.alpnProtocols]).toEqual([TARGET, ['port~admin']]);
    expect(JSON.stringify(commonTlsContext)).toContain('/svc/api"');
    expect(endpoints.get(name).endpoints[0].lbEndpoints).toHaveLength(1);
  });

  test('has its own protocol and intentions', () => {
    const { clusters, listeners } = testResources(mesh, 'api-sidecar-proxy');
    const [port, main] = listeners.get('public_listener:0.0.0.0:21000').filterChains;
    expect(port.filterChainMatch).toEqual({ applicationProtocols: ['port~admin'] });
    expect(port.filters.map(({ name }) => name)).toEqual([
      'envoy.filters.network.rbac',
      'envoy.filters.network.tcp_proxy',
    ]);
    expect(port.filters[0].typedConfig.rules.policies).toBeDefined();
    expect(main.filters.map(({ name }) => name)).toEqual(['envoy.filters.network.http_connection_manager']);
    expect(main.filterChainMatch).toBeUndefined();
    expect(JSON.stringify(clusters.get('local_app_admin'))).toContain('"portValue":9000');
  });

  test('of a service without it has no instances', () => {
    const one = { Upstreams: [{ DestinationName: 'other', DestinationPort: 'admin', LocalBindPort: 9191 }] };
    const { endpoints } = testResources(new TestMesh().sidecar('web', one).sidecar('other'), 'web-sidecar-proxy');
    expect([...endpoints.values()].flatMap((each) => each.endpoints[0].lbEndpoints)).toEqual([]);
  });
});

test('an exact path is rewritten to the root, too', () => {
  const Routes = [{ Match: { HTTP: { PathExact: '/old' } }, Destination: { PrefixRewrite: '/' } }];
  const mesh = new TestMesh()
    .entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' })
    .entry({ Kind: 'service-router', Name: 'api', Routes })
    .sidecar('web', web)
    .sidecar('api');
  expect(testResources(mesh, 'web-sidecar-proxy').routes.get('api')).toMatchObject({
    virtualHosts: [{ routes: [{ match: { path: '/old' }, route: { prefixRewrite: '/' } }, {}] }],
  });
});
