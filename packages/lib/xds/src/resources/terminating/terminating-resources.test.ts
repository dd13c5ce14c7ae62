import { TestMesh } from '@tribune/mesh/testing';
import { letsPass } from '../testing/decision';
import { testResources } from '../testing/test-resources';

const identity = `spiffe://${TestMesh.trustDomain}/ns/default/dc/dc1/svc/web`;

test('the gateway verifies the tokens that the rules of a service ask for', () => {
  const Remote = { URI: 'https://keys.example/jwks' };
  const JWT = { Providers: [{ Name: 'p', VerifyClaims: [{ Path: ['role'], Value: 'admin' }] }] };
  const Permissions = [{ Action: 'allow', HTTP: { PathPrefix: '/admin' }, JWT }];
  const mesh = new TestMesh({ isAllowedByDefault: false })
    .entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' })
    .entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name: 'api' }] })
    .entry({ Kind: 'jwt-provider', Name: 'p', Issuer: 'me', JSONWebKeySet: { Remote } })
    .entry({ Kind: 'service-intentions', Name: 'api', Sources: [{ Name: 'web', Permissions }] })
    .register({ service: 'api', port: 80 })
    .register({ service: 'exit', kind: 'terminating-gateway', port: 8443 });
  const { listeners, clusters } = testResources(mesh, 'exit');
  const listener = listeners.get('default:0.0.0.0:8443')!;
  expect(listener).toMatchObject({
    filterChains: [
      {
        filters: [
          {
            typedConfig: {
              httpFilters: [
                { name: 'envoy.filters.http.jwt_authn' },
                { name: 'envoy.filters.http.rbac' },
                { name: 'envoy.filters.http.router' },
              ],
            },
          },
        ],
      },
      {},
    ],
  });
  expect([...clusters.keys()]).toContain('jwks_cluster_p');
  const lets = (role: string): boolean =>
    letsPass(listener, { identity, path: '/admin', tokens: { p: { iss: 'me', role } } });
  expect([lets('admin'), lets('guest')]).toEqual([true, false]);
});

describe('named ports of a service outside of the mesh', () => {
  const ports = [
    { name: 'main', port: 80, isDefault: true },
    { name: 'Admin', port: 81, isDefault: false },
  ];
  const nameOf = (service: string): string => `${service}.default.dc1.internal.${TestMesh.trustDomain}`;
  const linking = (...Services: object[]): TestMesh =>
    new TestMesh()
      .entry({ Kind: 'terminating-gateway', Name: 'exit', Services })
      .register({ service: 'api', port: 80, ports })
      .register({ service: 'api', id: 'without', port: 90 })
      .register({ service: 'exit', kind: 'terminating-gateway', port: 8443 });
  const chainsOf = (mesh: TestMesh) =>
    testResources(mesh, 'exit').listeners.get('default:0.0.0.0:8443')!['filterChains'] as Record<string, unknown>[];
  const matchOf = (port: string) => ({
    // The last chain passes on what names a cluster, and asks for no certificate.
    serverNames: [nameOf('api'), nameOf(`api:${port}`)],
    applicationProtocols: [`port~${port}`],
  });

  it('each leads to the instances that have it, with the certificate of the service', () => {
    const mesh = linking({ Name: 'api' });
    const chains = chainsOf(mesh);
    expect(chains.map((chain) => chain['filterChainMatch'])).toEqual([
      { serverNames: [nameOf('api')] },
      matchOf('admin'),
      matchOf('main'),
      undefined,
    ]);
    expect(JSON.stringify(chains[1])).toContain('"leaf~api"');
    expect(testResources(mesh, 'exit').endpoints.get(nameOf('api:admin'))).toMatchObject({
      endpoints: [{ lbEndpoints: [{ endpoint: { address: { socketAddress: { portValue: 81 } } } }] }],
    });
  });

  it('one of them can be linked alone, in any spelling', () => {
    const chains = chainsOf(linking({ Name: 'api:admin' }, { Name: 'api:ADMIN' }));
    expect(chains.map((chain) => chain['filterChainMatch'])).toEqual([matchOf('admin'), undefined]);
  });

  it('the link of a port comes before that of its service', () => {
    const { clusters } = testResources(linking({ Name: 'api' }, { Name: 'api:admin', CAFile: '/ca.pem' }), 'exit');
    const hasTls = (name: string): boolean => clusters.get(nameOf(name))!['transportSocket'] !== undefined;
    expect(['api', 'api:main', 'api:admin'].map(hasTls)).toEqual([false, false, true]);
  });

  it('a service with a colon in its name is no port', () => {
    const mesh = linking({ Name: 'api:admin' }).register({ service: 'api:admin', port: 70 });
    expect(chainsOf(mesh)[0]!['filterChainMatch']).toEqual({ serverNames: [nameOf('api:admin')] });
  });
});
