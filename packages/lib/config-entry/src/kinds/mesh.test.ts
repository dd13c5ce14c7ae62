import { accepted, problemOf } from '../testing/problem';

const mesh = (more: object): Record<string, unknown> => ({ Kind: 'mesh', ...more });
const normalization = (more: object): object => mesh({ HTTP: { Incoming: { RequestNormalization: more } } });

test('the only entry has a name that is not printed', () => {
  const result = accepted(mesh({ Peering: { PeerThroughMeshGateways: true } }));
  if (typeof result === 'string') throw new Error(result);
  expect(result.entry.Name).toBe('mesh');
  expect(JSON.stringify(result.kind.type.print(result.entry))).toBe(
    '{"Kind":"mesh","TransparentProxy":{"MeshDestinationsOnly":false},"Peering":{"PeerThroughMeshGateways":true}}',
  );
});

test.each([
  [
    mesh({ TLS: { Incoming: { TLSMinVersion: 'TLSv1' } } }),
    'error in incoming TLS configuration: no matching TLS version found for TLSv1, please specify one of [TLS_AUTO, TLSv1_0, TLSv1_1, TLSv1_2, TLSv1_3]',
  ],
  [
    mesh({ TLS: { Outgoing: { TLSMinVersion: 'TLSv1_3', TLSMaxVersion: 'TLSv1_2' } } }),
    'error in outgoing TLS configuration: configuring max version TLSv1_2 less than the configured min version TLSv1_3 is invalid',
  ],
  [
    mesh({ TLS: { Incoming: { TLSMinVersion: 'TLSv1_3', CipherSuites: ['x'] } } }),
    'error in incoming TLS configuration: configuring CipherSuites is only applicable to connections negotiated with TLS 1.2 or earlier, TLSMinVersion is set to TLSv1_3',
  ],
  [
    mesh({ TLS: { Incoming: { CipherSuites: ['x', 'TLS_RSA_WITH_AES_128_CBC_SHA', 'y'] } } }),
    'error in incoming TLS configuration: no matching Envoy TLS cipher suite found for x,y',
  ],
  [mesh({ TLS: { Incoming: { TLSMinVersion: 'TLS_AUTO', TLSMaxVersion: 'TLSv1_2' } } }), undefined],
  [normalization({ HeadersWithUnderscoresAction: 'DROP_HEADER' }), undefined],
  [
    normalization({ HeadersWithUnderscoresAction: 'drop' }),
    'error in HTTP incoming request normalization configuration: no matching HeadersWithUnderscoresAction value found for drop, please specify one of [ALLOW, REJECT_REQUEST, DROP_HEADER]',
  ],
  [mesh({ Name: 'mesh' }), 'Request decoding failed: 1 error occurred:\n\t* invalid config key "Name"\n\n'],
])('%j: %s', (entry, problem) => expect(problemOf(entry as Record<string, unknown>)).toBe(problem));
