import { TestMesh } from '@tribune/mesh/testing';
import type { Message } from '../message';
import { testResources } from '../testing/test-resources';

/** All connection managers for HTTP in a listener. */
function managersIn(value: unknown): readonly Message[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('httpFilters' in value) return [value];
  return Object.values(value).flatMap(managersIn);
}

const managersOf = (mesh: TestMesh, id: string): readonly Message[] =>
  [...testResources(mesh, id).listeners.values()].flatMap(managersIn);

const OWN_LISTENER = JSON.stringify({
  name: 'own',
  filter_chains: [
    {
      filters: [
        {
          name: 'envoy.filters.network.http_connection_manager',
          typed_config: {
            '@type': 'HttpConnectionManager',
            normalize_path: false,
            common_http_protocol_options: { max_headers_count: 9 },
          },
        },
      ],
    },
  ],
});

const PROXIES: Readonly<Record<string, (mesh: TestMesh) => TestMesh>> = {
  'api-sidecar-proxy': (mesh) => mesh.sidecar('api'),
  'own-sidecar-proxy': (mesh) =>
    mesh
      .entry({ Kind: 'service-defaults', Name: 'own', Protocol: 'http' })
      .sidecar('own', { Config: { envoy_public_listener_json: OWN_LISTENER } }),
  'terminating-gateway': (mesh) =>
    mesh
      .register({ service: 'api', port: 80 })
      .entry({ Kind: 'terminating-gateway', Name: 'terminating-gateway', Services: [{ Name: 'api' }] }),
  'ingress-gateway': (mesh) =>
    mesh.entry({
      Kind: 'ingress-gateway',
      Name: 'ingress-gateway',
      Listeners: [{ Port: 80, Protocol: 'http', Services: [{ Name: 'api', Hosts: ['api.example'] }] }],
    }),
  'api-gateway': (mesh) =>
    mesh
      .entry({ Kind: 'api-gateway', Name: 'api-gateway', Listeners: [{ Name: 'main', Port: 80, Protocol: 'http' }] })
      .entry({
        Kind: 'http-route',
        Name: 'r',
        Parents: [{ Name: 'api-gateway' }],
        Rules: [{ Matches: [{ Path: { Match: 'prefix', Value: '/public' } }], Services: [{ Name: 'api' }] }],
      })
      .bindRoutes(),
  'mesh-gateway': (mesh) =>
    mesh
      .entry({ Kind: 'exported-services', Name: 'default', Services: [{ Name: 'api', Consumers: [{ Peer: 'west' }] }] })
      .peer('west')
      .sidecar('api'),
};

function meshWith(id: string): TestMesh {
  const mesh = new TestMesh().entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
  if (id.endsWith('-gateway')) mesh.register({ service: id, kind: id, port: 8443 });
  return PROXIES[id]!(mesh);
}

describe.each(Object.keys(PROXIES))('%s: another spelling of a path is the same path', (id) => {
  test('by default', () => {
    const managers = managersOf(meshWith(id), id);
    expect(managers.length).toBeGreaterThan(0);
    for (const one of managers) expect(one).toMatchObject({ normalizePath: true });
  });

  test.each([
    [{ PathPrefix: '/' }, {}, false],
    [{ PathPrefix: '/admin' }, {}, true],
    [{ PathPrefix: '/admin' }, { InsecureDisablePathNormalization: true }, false],
  ])('also with other slashes, if access depends on the path: %j %j', (HTTP, RequestNormalization, isChanged) => {
    const mesh = meshWith(id).entry({ Kind: 'mesh', HTTP: { Incoming: { RequestNormalization } } });
    const Sources = [{ Name: 'web', Permissions: [{ Action: 'deny', HTTP }] }];
    mesh.entry({ Kind: 'service-intentions', Name: id.startsWith('own') ? 'own' : 'api', Sources });
    // The routes of the API gateway have a path. The other gateways leave the decision to sidecars.
    const isStrict =
      id === 'api-gateway'
        ? !RequestNormalization.InsecureDisablePathNormalization
        : isChanged && !/^(mesh|ingress)/.test(id);
    for (const { mergeSlashes, pathWithEscapedSlashesAction } of managersOf(mesh, id))
      expect([mergeSlashes, pathWithEscapedSlashesAction]).toEqual(
        isStrict ? [true, 'UNESCAPE_AND_FORWARD'] : [undefined, undefined],
      );
  });

  test('as the entry of the mesh says', () => {
    const RequestNormalization = {
      MergeSlashes: true,
      PathWithEscapedSlashesAction: 'UNESCAPE_AND_FORWARD',
      HeadersWithUnderscoresAction: 'REJECT_REQUEST',
    };
    const mesh = meshWith(id).entry({ Kind: 'mesh', HTTP: { Incoming: { RequestNormalization } } });
    for (const one of managersOf(mesh, id))
      expect(one).toMatchObject({
        normalizePath: true,
        mergeSlashes: true,
        pathWithEscapedSlashesAction: 'UNESCAPE_AND_FORWARD',
        commonHttpProtocolOptions: { headersWithUnderscoresAction: 'REJECT_REQUEST' },
      });
  });
});

test('what a user wrote stays, apart from what evades rules', () => {
  const RequestNormalization = { HeadersWithUnderscoresAction: 'DROP_HEADER' };
  const mesh = meshWith('own-sidecar-proxy').entry({ Kind: 'mesh', HTTP: { Incoming: { RequestNormalization } } });
  expect(managersOf(mesh, 'own-sidecar-proxy')).toMatchObject([
    { commonHttpProtocolOptions: { maxHeadersCount: 9, headersWithUnderscoresAction: 'DROP_HEADER' } },
  ]);
});
