import { isIdentityOf, uriOf } from './spiffe';

test.each([
  ['URI:spiffe://td/ns/default/dc/dc1/svc/web', 'spiffe://td/ns/default/dc/dc1/svc/web'],
  ['DNS:a.example, IP Address:10.0.0.1, URI:spiffe://td/a, URI:spiffe://td/b', 'spiffe://td/a'],
  ['DNS:"a, URI:spiffe://td/false", URI:spiffe://td/true', 'spiffe://td/true'],
  ['DNS:"a, URI:spiffe://td/false"', undefined],
  [undefined, undefined],
])('%s names %s', (subjectAltName, uri) => {
  expect(uriOf({ subjectAltName })).toBe(uri);
});

const expected = { service: 'web', datacenter: 'dc1' };
test.each([
  ['spiffe://td/ns/default/dc/dc1/svc/web', true],
  ['spiffe://other/ns/default/dc/dc1/svc/WEB', true],
  ['spiffe://td/ns/default/dc/dc2/svc/web', false],
  ['spiffe://td/ns/default/dc/dc1/svc/web2', false],
  ['spiffe://td/x/ns/default/dc/dc1/svc/web', false],
  ['spiffe://td/ns/team/dc/dc1/svc/web', false],
  ['spiffe://td/ap/eu/ns/default/dc/dc1/svc/web', false],
  ['', false],
])('%s is an instance of web in dc1: %s', (uri, isSo) => {
  expect(isIdentityOf(uri, expected)).toBe(isSo);
});

test('an instance in a tenant has the identity of that tenant', () => {
  const paths = ['ap/eu/ns/team', 'ns/team', 'ns/default'];
  const wanted = { ...expected, Partition: 'eu', Namespace: 'team' };
  expect(paths.map((path) => isIdentityOf(`spiffe://td/${path}/dc/dc1/svc/web`, wanted))).toEqual([true, false, false]);
});
