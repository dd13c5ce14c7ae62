import { TestMesh } from '@tribune/mesh/testing';
import { ResourceEncoder } from '../../codec/resource-encoder';
import type { Message } from '../message';
import type { Resources } from '../resources';
import { testResources } from '../testing/test-resources';

const needs = (...names: readonly string[]) => ({ JWT: { Providers: names.map((Name) => ({ Name })) } });
const provider = (Name: string) => ({
  ...{ Kind: 'jwt-provider', Name, Issuer: `https://${Name}` },
  JSONWebKeySet: { Local: { JWKS: Buffer.from('{"keys":[]}').toString('base64') } },
});

/** A gateway whose listener and whose route ask for tokens. */
function gateway(listener: object, Filters: object): Resources {
  const mesh = new TestMesh()
    .entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' })
    .entry(provider('a'))
    .entry(provider('b'))
    .entry({ Kind: 'api-gateway', Name: 'door', Listeners: [{ Name: 'in', Port: 80, Protocol: 'http', ...listener }] })
    .entry({
      ...{ Kind: 'http-route', Name: 'r', Parents: [{ Name: 'door' }] },
      Rules: [{ Filters, Services: [{ Name: 'api' }] }],
    })
    .register({ service: 'door', kind: 'api-gateway', port: 8888 })
    .bindRoutes();
  const resources = testResources(mesh, 'door');
  expect(new ResourceEncoder().encode(resources).problems).toEqual([]);
  return resources;
}

const inside = (value: unknown, ...path: readonly (string | number)[]): unknown =>
  path.reduce((at, name) => (at as Message | undefined)?.[name], value);

const filtersOf = ({ listeners }: Resources): readonly unknown[] =>
  (
    inside(listeners.get('http:0.0.0.0:80'), 'filterChains', 0, 'filters', 0, 'typedConfig', 'httpFilters') as Message[]
  ).map(({ name }) => name);

const requirementOf = ({ routes }: Resources): unknown =>
  inside(
    routes.get('80'),
    ...['virtualHosts', 0, 'routes', 0, 'typedPerFilterConfig', 'envoy.filters.http.jwt_authn', 'requirementName'],
  );

test('without requirements, nothing reads tokens', () => {
  const resources = gateway({}, {});
  expect(filtersOf(resources)).toEqual(['envoy.filters.http.router']);
  expect(requirementOf(resources)).toBeUndefined();
});

test.each([
  ['its own', {}, needs('a'), 'a'],
  ['one of its own', {}, needs('a', 'b'), 'a or b'],
  ['the default', { Default: needs('b') }, {}, 'b'],
  ['its own, not the default', { Default: needs('b') }, needs('a'), 'a'],
  ['that of the listener, which comes first', { Override: needs('b') }, needs('a'), 'b'],
])('a route asks for a token: %s', (_, listener, filters, expected) => {
  const resources = gateway(listener, filters);
  expect(requirementOf(resources)).toBe(expected);
  expect(filtersOf(resources)).toEqual([
    'envoy.filters.http.jwt_authn',
    'envoy.filters.http.rbac',
    'envoy.filters.http.router',
  ]);
});

test('no request has a token of a provider that does not exist', () => {
  const { routes } = gateway({}, needs('lost'));
  const perFilter = inside(routes.get('80'), 'virtualHosts', 0, 'routes', 0, 'typedPerFilterConfig');
  expect(perFilter).toEqual({
    'envoy.filters.http.rbac': {
      '@type': 'type.googleapis.com/envoy.extensions.filters.http.rbac.v3.RBACPerRoute',
      rbac: { rules: {} },
    },
  });
});
