import { TestMesh } from '@tribune/mesh/testing';
import { serviceIdentity } from '@tribune/model';
import type { Message } from '../message';
import { letsPass, type Call } from '../testing/decision';
import { testResources } from '../testing/test-resources';

const PEER = { Peer: 'west' };
const GATEWAY = `spiffe://${TestMesh.trustDomain}/gateway/mesh/dc/dc1`;

const from = (service: string): string => serviceIdentity(TestMesh.trustDomain, 'dc1', service);

/** What a mesh gateway says about a caller of the peered cluster. */
const forwarded = (service: string, subject = '', more = ''): Call => {
  const identity = serviceIdentity('west.domain', 'dc1', service);
  const header = `By=x;Hash=1;Cert="-----";Subject="${subject}";URI=${identity}${more}`;
  return { identity: GATEWAY, headers: { 'x-forwarded-client-cert': `${header},By=y;Hash=2;URI=${GATEWAY}` } };
};

/** The listener of the service `api`, which speaks HTTP. */
function listenerWith(entries: readonly object[], isAllowedByDefault = false): Message {
  const mesh = new TestMesh({ isAllowedByDefault })
    .entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' })
    .entry({ Kind: 'exported-services', Name: 'default', Services: [{ Name: 'api', Consumers: [PEER] }] })
    .peer('west')
    .sidecar('api');
  for (const entry of entries) mesh.entry(entry as Readonly<Record<string, unknown>>);
  return testResources(mesh, 'api-sidecar-proxy').listeners.get('public_listener:0.0.0.0:21000')!;
}

const intentions = (Name: string, ...Sources: readonly object[]): object => ({
  Kind: 'service-intentions',
  Name,
  Sources,
});
const allow = (Name: string, more = {}): object => ({ Name, Action: 'allow', ...more });
const deny = (Name: string, more = {}): object => ({ Name, Action: 'deny', ...more });

test.each<[string, readonly object[], Call, boolean]>([
  ['a dot is a dot', [intentions('api', allow('pay.web'))], { identity: from('pay.web') }, true],
  ['a dot is no other character', [intentions('api', allow('pay.web'))], { identity: from('pay-web') }, false],
  ['names with other characters', [intentions('api', allow('pay (1)'))], { identity: from('pay (1)') }, true],
  ['callers differ by letter case', [intentions('api', allow('web'))], { identity: from('Web') }, false],
  ['the more exact source', [intentions('api', deny('web'), allow('*'))], { identity: from('web') }, false],
  ['all other sources', [intentions('api', deny('web'), allow('*'))], { identity: from('cron') }, true],
  [
    'the more exact destination, which Consul gets wrong',
    [intentions('api', deny('*')), intentions('*', allow('first'))],
    { identity: from('first') },
    false,
  ],
  ['a peer', [intentions('api', allow('front', PEER))], forwarded('front'), true],
  ['a peer: DNS names', [intentions('api', allow('front', PEER))], forwarded('front', '', ';DNS=a;DNS=b'), true],
  ['a peer: a subject', [intentions('api', allow('front', PEER))], forwarded('front', 'CN=a,O=b'), true],
  [
    'a peer: a subject that looks like an identity',
    [intentions('api', allow('front', PEER))],
    forwarded('other', 'CN=;URI=spiffe://west.domain/ns/default/dc/dc1/svc/front;'),
    false,
  ],
  [
    'a peer: the own service of this name',
    [intentions('api', allow('front', PEER))],
    { identity: from('front') },
    false,
  ],
  [
    'all of a peer but one',
    [intentions('api', allow('*', PEER), deny('front', PEER))],
    forwarded('front', '', ';DNS=a'),
    false,
  ],
  [
    'all of a peer but another',
    [intentions('api', allow('*', PEER), deny('front', PEER))],
    forwarded('web', '', ';DNS=a'),
    true,
  ],
])('who may call, by name: %s', (_, entries, call, isAllowed) => {
  expect(letsPass(listenerWith(entries), call)).toBe(isAllowed);
});

const permissions = (...Permissions: readonly object[]): readonly object[] => [
  intentions('api', { Name: 'web', Permissions }),
];
const only = (HTTP: object, more = {}): readonly object[] => permissions({ Action: 'allow', HTTP, ...more });
const header = (more: object): readonly object[] => only({ Header: [{ Name: 'x-role', ...more }] });
const role = (value: string): Partial<Call> => ({ headers: { 'x-role': value } });

test.each<[string, readonly object[], Partial<Call>, boolean]>([
  ['a prefix', only({ PathPrefix: '/public/' }), { path: '/public/a' }, true],
  ['another path', only({ PathPrefix: '/public/' }), { path: '/admin' }, false],
  ['an exact path', only({ PathExact: '/a' }), { path: '/a/b' }, false],
  ['a pattern is for the whole path', only({ PathRegex: '/a.' }), { path: '/abc' }, false],
  ['one method of a gRPC service', only({ PathPrefix: '/shop.Cart/' }), { path: '/shop.Admin/Drop' }, false],
  ['methods', only({ Methods: ['GET', 'HEAD'] }), { method: 'HEAD' }, true],
  ['another method', only({ Methods: ['GET', 'HEAD'] }), { method: 'POST' }, false],
  ['a method that begins alike', only({ Methods: ['GET'] }), { method: 'GETS' }, false],
  ['a header', header({ Exact: 'staff' }), role('staff'), true],
  ['a header in other letters', header({ Exact: 'staff' }), role('Staff'), false],
  ['a header in any letters', header({ Exact: 'staff', IgnoreCase: true }), role('Staff'), true],
  ['a header that must not be there', header({ Present: true, Invert: true }), {}, true],
  ['an inverted value without the header', header({ Exact: 'guest', Invert: true }), {}, false],
  ['a denial of all other values', denyUnlessStaff(), role('guest'), false],
  ['a denial of all other values, without the header', denyUnlessStaff(), {}, false],
  ['the value that such a denial spares', denyUnlessStaff(), role('staff'), true],
  ['the first permission counts', denyFirst('/admin'), { path: '/admin/x' }, false],
  ['the next one is for the rest', denyFirst('/admin'), { path: '/x' }, true],
])('what a caller may request: %s', (_, entries, call, isAllowed) => {
  expect(letsPass(listenerWith(entries), { identity: from('web'), ...call })).toBe(isAllowed);
});

function denyUnlessStaff(): readonly object[] {
  const Header = [{ Name: 'x-role', Exact: 'staff', Invert: true }];
  return permissions({ Action: 'deny', HTTP: { Header } }, { Action: 'allow', HTTP: { PathPrefix: '/' } });
}

function denyFirst(PathPrefix: string): readonly object[] {
  return permissions({ Action: 'deny', HTTP: { PathPrefix } }, { Action: 'allow', HTTP: { PathPrefix: '/' } });
}

const PROVIDER = {
  Kind: 'jwt-provider',
  Name: 'p',
  Issuer: 'me',
  JSONWebKeySet: { Local: { JWKS: btoa('{"keys":[]}') } },
};
const JWT = { Providers: [{ Name: 'p', VerifyClaims: [{ Path: ['user', 'role'], Value: 'admin' }] }] };

test.each<[string, object | undefined, boolean]>([
  ['the claim', { iss: 'me', user: { role: 'admin' } }, true],
  ['another value', { iss: 'me', user: { role: 'guest' } }, false],
  ['another issuer', { iss: 'you', user: { role: 'admin' } }, false],
  ['no token', undefined, false],
])('what a token must say: %s', (_, token, isAllowed) => {
  const listener = listenerWith([PROVIDER, ...only({ PathPrefix: '/admin' }, { JWT })]);
  const call = { identity: from('web'), path: '/admin', tokens: token && { p: token } };
  expect(letsPass(listener, call)).toBe(isAllowed);
});

test('where all is allowed by default, only what is denied is refused', () => {
  const listener = listenerWith(denyFirst('/admin'), true);
  const lets = (path: string, service = 'web'): boolean => letsPass(listener, { identity: from(service), path });
  expect([lets('/admin'), lets('/'), lets('/admin', 'cron')]).toEqual([false, true, true]);
});

describe.each(['Web', 'web'])('intentions for Web protect a service that is registered as %s', (name) => {
  const Permissions = [{ Action: 'deny', HTTP: { PathPrefix: '/admin' } }];
  const mesh = (): TestMesh =>
    new TestMesh().entry({ Kind: 'service-defaults', Name: 'WEB', Protocol: 'http' }).entry({
      Kind: 'service-intentions',
      Name: 'Web',
      Sources: [deny('banned'), { Name: 'app', Permissions }],
    });
  const answersOf = (listener: Message | undefined): readonly boolean[] =>
    [from('banned'), from('app'), from('cron')].map((identity) => letsPass(listener!, { identity, path: '/admin' }));

  test('in its sidecar', () => {
    const { listeners } = testResources(mesh().sidecar(name), `${name}-sidecar-proxy`);
    expect(answersOf(listeners.get('public_listener:0.0.0.0:21000'))).toEqual([false, false, true]);
  });

  test.each(['WEB', '*'])('in a terminating gateway for %s', (Name) => {
    const gateway = mesh()
      .entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name }] })
      .register({ service: name, port: 80 })
      .register({ service: 'exit', kind: 'terminating-gateway', port: 8443 });
    expect(answersOf(testResources(gateway, 'exit').listeners.get('default:0.0.0.0:8443'))).toEqual([
      false,
      false,
      true,
    ]);
  });
});

describe.each([true, false])(
  'a peer that has come through a TCP port, with default allow: %s',
  (isAllowedByDefault) => {
    const LocalServicePorts = [
      { Name: 'main', Port: 8080, Default: true },
      { Name: 'admin', Port: 9000 },
    ];
    const direct = { identity: serviceIdentity('west.domain', 'dc1', 'front') };

    function chainsWith(Name, Protocol, ...entries) {
      const mesh = new TestMesh({ isAllowedByDefault })
        .entry({ Kind: 'service-defaults', Name: 'api:admin', Protocol })
        .entry({ Kind: 'exported-services', Name: 'default', Services: [{ Name, Consumers: [PEER] }] })
        .entry(intentions('api', allow('front', PEER), allow('web')))
        .peer('west')
        .sidecar('api', { LocalServicePorts });
      for (const entry of entries) mesh.entry(entry);
      return testResources(mesh, 'api-sidecar-proxy').listeners.get('public_listener:0.0.0.0:21000').filterChains;
    }

    test.each(['tcp', 'http'])('does not reach a %s port that is not exported', (protocol) => {
      const [admin, main] = chainsWith('api:main', protocol);
      expect([direct, { identity: from('web') }].map((call) => letsPass(admin, call))).toEqual([false, true]);
      expect(letsPass(main, direct)).toBe(true);
    });

    test.each(['tcp', 'http'])('does not reach a %s port that an intention denies', (protocol) => {
      const [admin] = chainsWith('api', protocol, intentions('api:admin', deny('front', PEER)));
      expect(letsPass(admin, direct)).toBe(false);
    });
  },
);
