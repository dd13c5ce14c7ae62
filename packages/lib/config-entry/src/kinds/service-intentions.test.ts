import { accepted, problemOf } from '../testing/problem';

const intentions = (source: object, Name = 'db', more: object = {}): Record<string, unknown> => ({
  Kind: 'service-intentions',
  Name,
  Sources: [{ Name: 'web', ...source }],
  ...more,
});
const permission = (more: object): object => ({
  Permissions: [{ Action: 'allow', HTTP: { PathPrefix: '/' }, ...more }],
});

test.each([
  ['db', 'web', 9],
  ['db', '*', 8],
  ['*', 'web', 6],
  ['*', '*', 5],
])('to %s from %s has precedence %d', (to, from, Precedence) => {
  const entry = intentions({ Name: from, Action: 'allow' }, to);
  expect(accepted(entry)).toMatchObject({ entry: { Sources: [{ Precedence, Type: 'consul' }] } });
});

test.each([
  [intentions({ Action: 'allow' }, ''), 'Name is required'],
  [intentions({ Action: 'allow' }, 'd*'), "Name: wildcard character '*' cannot be used with partial values"],
  [intentions({ Action: 'allow', Peer: '*' }), "Sources[0].Peer: cannot use wildcard '*' in peer"],
  [
    intentions({ Action: 'allow', SamenessGroup: 'all' }),
    'Sources[0].SamenessGroup: Sameness groups are a Consul Enterprise feature. ',
  ],
  [intentions({ Action: 'allow', Type: 'spiffe' }), "Sources[0].Type must be set to 'consul'"],
  [intentions({ Action: 'allow', LegacyMeta: { a: 'b' } }), 'Sources[0].LegacyMeta must be omitted'],
  [intentions({ Action: 'allow', Description: 'x'.repeat(513) }), 'Sources[0].Description exceeds maximum length 512'],
  [
    intentions(permission({}), '*'),
    'Sources[0].Permissions cannot be specified on intentions with wildcarded destinations',
  ],
  [intentions(permission({ HTTP: null })), 'Sources[0].Permissions[0].HTTP is required'],
  [intentions(permission({ HTTP: { Methods: ['get'] } })), undefined],
  [
    intentions(permission({ HTTP: { Methods: ['GET', 'get'] } })),
    'Sources[0].Permissions[0].HTTP.Methods contains "GET" more than once',
  ],
  [
    intentions(permission({ HTTP: { Header: [{ Name: 'a', Regex: 'b', IgnoreCase: true }] } })),
    'Sources[0].Permissions[0].HTTP.Header[0] should set one of Exact, Prefix, Suffix, or Contains when using IgnoreCase',
  ],
  [intentions(permission({ JWT: { Providers: [{}] } })), '1 error occurred:\n\t* JWT provider name is required\n\n'],
  [
    intentions({ Action: 'allow' }, 'db', { JWT: { Providers: [{ Name: 'okta' }, {}] } }),
    '1 error occurred:\n\t* JWT provider name is required\n\n',
  ],
])('%j: %s', (entry, problem) => expect(problemOf(entry)).toBe(problem));
