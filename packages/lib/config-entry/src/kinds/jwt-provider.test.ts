import { accepted, problemOf } from '../testing/problem';

const LOCAL = { Local: { JWKS: 'e30=' } };
const provider = (more: object): Record<string, unknown> => ({ Kind: 'jwt-provider', Name: 'okta', ...more });
const remote = (more: object): Record<string, unknown> =>
  provider({ JSONWebKeySet: { Remote: { URI: 'https://example.com/keys', ...more } } });
const location = (more: object): Record<string, unknown> => provider({ JSONWebKeySet: LOCAL, Locations: [more] });

test('clocks may differ by 30 seconds', () => {
  expect(accepted(provider({ JSONWebKeySet: LOCAL }))).toMatchObject({ entry: { ClockSkewSeconds: 30 } });
});

test.each([
  [{ Kind: 'jwt-provider' }, 'Name is required'],
  [provider({}), 'JSONWebKeySet is required'],
  [provider({ JSONWebKeySet: {} }), 'must specify exactly one of Local or Remote JSON Web key set'],
  [provider({ JSONWebKeySet: { Local: {} } }), 'must specify exactly one of String or filename for local keyset'],
  [provider({ JSONWebKeySet: { Local: { JWKS: '{}' } } }), 'JWKS must be valid base64 encoded string'],
  [provider({ JSONWebKeySet: { Local: { Filename: '/keys' } } }), undefined],
  [remote({}), undefined],
  [remote({ URI: '' }), 'Remote JWKS URI is required'],
  [remote({ URI: 'keys' }), 'Remote JWKS URI is invalid: parse "keys": invalid URI for request, uri: keys'],
  [
    remote({ RetryPolicy: { RetryPolicyBackOff: { BaseInterval: '2s', MaxInterval: '1s' } } }),
    "retry policy backoff's MaxInterval should be greater or equal to BaseInterval",
  ],
  [remote({ JWKSCluster: { DiscoveryType: 'DNS' } }), 'unsupported jwks cluster discovery type: "DNS"'],
  [
    remote({ JWKSCluster: { TLSCertificates: {} } }),
    "must specify exactly one of: CaCertificateProviderInstance or TrustedCA for JKWS' TLSCertificates",
  ],
  [
    remote({ JWKSCluster: { TLSCertificates: { TrustedCA: { Filename: 'a', InlineString: 'b' } } } }),
    "must specify exactly one of: Filename, EnvironmentVariable, InlineString or InlineBytes for JWKS' TrustedCA",
  ],
  [location({ Header: { Name: 'Authorization' } }), undefined],
  [location({}), '1 error occurred:\n\t* must set exactly one of: JWT location header, query param or cookie\n\n'],
  [location({ Cookie: {} }), '1 error occurred:\n\t* JWT location cookie name must be specified\n\n'],
  [provider({ JSONWebKeySet: LOCAL, Forwarding: {} }), 'Header name required for forwarding config'],
])('%j: %s', (entry, problem) => expect(problemOf(entry)).toBe(problem));
