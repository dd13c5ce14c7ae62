import { addressOf, parseAddress, withoutTenant } from './address';

const parse = (path: string, search = '') => parseAddress(path, search, '/ui/', 'dc1');

test.each([
  ['/ui/', 'dc1', 'overview', []],
  ['/ui/dc2', 'dc2', 'overview', []],
  ['/ui/dc1/services/web/instances', 'dc1', 'services', ['web', 'instances']],
  ['/ui/dc1/kv/a/b/edit', 'dc1', 'kv', ['a', 'b', 'edit']],
  ['/ui/dc1/kv/a/', 'dc1', 'kv', ['a', '']],
  ['/ui/dc1/nodes/n/lock-sessions', 'dc1', 'nodes', ['n', 'lock-sessions']],
  ['/ui/dc1/acls/tokens', 'dc1', 'access', ['tokens']],
  ['/ui/oidc/callback', 'dc1', 'sign-in', ['callback']],
  ['/ui/dc1/routing-config/web', 'dc1', 'services', ['web', 'routing']],
  ['/ui/_default/~default/dc1/nodes', 'dc1', 'nodes', []],
  ['/ui/dc1/services/a%2Fb%20%C3%A7%2520', 'dc1', 'services', ['a/b ç%20']],
  ['/ui/dc1/kv/_rexec/~a', 'dc1', 'kv', ['_rexec', '~a']],
  ['/ui/dc1/services/100%', 'dc1', 'services', ['100%']],
])('%s', (path, datacenter, place, rest) => {
  expect(parse(path)).toMatchObject({ datacenter, place, path: rest });
});

test('names survive the way through an address', () => {
  const name = 'a/b ç%20?#&';
  const address = addressOf('/ui/', ['dc1', 'services', name], { filter: 'tag:x&y', empty: '' });
  const { pathname, search } = new URL(address, 'http://agent');
  expect(parse(pathname, search)).toMatchObject({ place: 'services', path: [name] });
  expect(search).toBe('?filter=tag%3Ax%26y');
});

test.each([
  ['/ui/dc1/kv/~a', '', '', '/ui/dc1/kv/~a'],
  ['/ui/~Shop/dc1/kv/a/', '', 'shop', '/ui/dc1/kv/a/'],
  ['/ui/_eu/~shop', 'eu', 'shop', '/ui/'],
])('%s names the partition %j and the namespace %j', (path, partition, namespace, rest) => {
  expect(parse(path)).toMatchObject({ partition, namespace, datacenter: 'dc1' });
  expect(withoutTenant(path, '/ui/')).toBe(rest);
});
